import { type Peer, QuorateError } from '@quorate/peer'
import { groupOf } from './groups.ts'

/** An unknown option only warns, because applications bring along those of the Redis adapter. */
export function checkArguments(peer: Peer, options: object | undefined, known: string[]): void {
  const { key, onLoss }: { key?: string; onLoss?: unknown } = options ?? {}
  requireRule(
    'peer',
    typeof peer?.messages?.send === 'function',
    'the result of `await createPeer()`',
  )
  requireRule('options', typeof options !== 'string', 'an object, such as { key }')
  requireRule('key', typeof (key ?? '') === 'string', 'a string')
  requireRule('onLoss', !onLoss || typeof onLoss === 'function', 'a function')
  const unknown = Object.keys(options ?? {}).filter((name) => !known.includes(name))
  if (unknown.length > 0)
    groupOf(peer, key).warn(
      `ignores the unknown options ${unknown.join(', ')}; use only ${known.join(' and ')}`,
    )
}

export function requireRule(option: string, isMet: boolean, rule: string): void {
  if (!isMet)
    throw new QuorateError('ERR_QUORATE_OPTION', `${option} must be ${rule}`, { option, rule })
}
