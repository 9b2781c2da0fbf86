/**
 * The holder's ends of lifelines. Only the main thread may own them: the end of any other thread
 * closes its sockets as the end of the process does, while the process lives.
 */
import { randomInt } from 'node:crypto'
import { connect, type Socket } from 'node:net'
import { type Address, type LifelineInput, parseAddress } from '@quorate/kernel'
import { keepAliveMs, lineName, resetLine } from './line.ts'

/** @internal */
export type HeldLinesCommand =
  | { readonly type: 'dial'; readonly token: string; readonly address: Address }
  /** Without a token, it resets every pair. */
  | { readonly type: 'reset'; readonly token?: string }

/** @internal */
export class HeldLines {
  readonly #handle: (input: LifelineInput) => void
  readonly #pairs = new Map<string, readonly Socket[]>()

  constructor(handle: (input: LifelineInput) => void) {
    this.#handle = handle
  }

  perform(command: HeldLinesCommand): void {
    if (command.type === 'dial') return this.#dial(command.token, command.address)
    for (const [token, lines] of this.#pairs) {
      if (token !== (command.token ?? token)) continue
      this.#pairs.delete(token)
      for (const line of lines) resetLine(line)
    }
  }

  #dial(token: string, address: Address): void {
    const target = parseAddress(address)
    if (target === undefined || this.#pairs.has(token)) return
    const names: { drained?: string; unread?: string } = {}
    const report = (input: LifelineInput) => this.#pairs.get(token) === lines && this.#handle(input)
    const lost = () => report({ type: 'lifeline', token, event: 'lost' })
    const open = (role: 'drained' | 'unread'): Socket => {
      let bytesLeft = role === 'drained' ? 2 : 1
      // Returning false stops reading, which leaves the voter's second byte in the kernel.
      const callback = (): boolean => {
        if (--bytesLeft !== 0) return true
        names[role] = lineName(line, 'holder')
        const { drained, unread } = names
        if (drained && unread)
          report({ type: 'lifeline', token, event: 'dialled', drained, unread })
        return role === 'drained'
      }
      // Without `allowHalfOpen`, Node would answer a proxy's FIN on the drained line alone.
      const line = connect({
        ...target,
        allowHalfOpen: true,
        keepAlive: true,
        keepAliveInitialDelay: keepAliveMs,
        onread: { buffer: Buffer.alloc(1), callback },
      })
      resetOnDestroy(line)
      line.unref().on('error', lost).on('end', lost).on('close', lost).write(token)
      return line
    }
    // The order is all that could tell the lines apart.
    const roles = ['drained', 'unread'] as const
    const lines = (randomInt(2) === 0 ? roles : roles.toReversed()).map(open)
    this.#pairs.set(token, lines)
  }
}

/**
 * Other code can get hold of a line, as through the diagnostics channel `net.client.socket`. If it
 * destroyed all sockets in the usual way, this live process would send the signature.
 */
function resetOnDestroy(line: Socket): void {
  const destroy = line.destroy.bind(line)
  line.destroy = () => {
    line.destroy = destroy
    resetLine(line)
    return line
  }
  // A socket that is being shut down cannot be reset, and Node would then never close it.
  line.end = () => line.destroy()
}
