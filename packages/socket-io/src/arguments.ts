import { type Peer, QuorateError } from '@quorate/peer'
import { checkPeer } from '@quorate/peer/stateless'

/** An unknown option throws. Ignoring a `channelPrefix` would let two applications share events. */
export function checkArguments(peer: Peer, options: object | undefined, known: string[]): void {
  const { key, onLoss }: { key?: string; onLoss?: unknown } = options ?? {}
  checkPeer(peer)
  requireRule('options', typeof options !== 'string', 'an object, such as { key }')
  requireRule('key', typeof (key ?? '') === 'string', 'a string')
  requireRule('onLoss', !onLoss || typeof onLoss === 'function', 'a function')
  const rule = `left out (no such option; the options are ${known.join(', ')})`
  for (const name of Object.keys(options ?? {})) requireRule(name, known.includes(name), rule)
}

export function requireRule(option: string, isMet: boolean, rule: string): void {
  if (!isMet)
    throw new QuorateError('ERR_QUORATE_OPTION', `${option} must be ${rule}`, { option, rule })
}
