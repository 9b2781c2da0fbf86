/**
 * The holder's ends of lifelines. Only the main thread may own them: the end of any other thread
 * closes its sockets as the end of the process does, while the process lives.
 */
import { randomInt } from 'node:crypto'
import { connect, type Socket } from 'node:net'
import { type LifelineAction, type LifelineInput, parseAddress } from '@quorate/kernel'
import { areTogether, connectTogether } from './descriptors.ts'
import { DialTimer } from './dial-timer.ts'
import { keepAliveMs, lineName, resetLine } from './line.ts'

type Cause = Extract<LifelineInput, { event: 'lost' }>['cause']
type Role = 'drained' | 'unread' | 'trial'
type Target = NonNullable<ReturnType<typeof parseAddress>>

interface Pair {
  readonly lines: Socket[]
  readonly timer: DialTimer
}

/** @internal */
export type HeldLinesCommand =
  | Extract<LifelineAction, { type: 'dial' }>
  /** Without a token, it resets every pair. */
  | { readonly type: 'reset'; readonly token?: string }

/** @internal */
export class HeldLines {
  readonly #handle: (input: LifelineInput) => void
  readonly #pairs = new Map<string, Pair>()

  constructor(handle: (input: LifelineInput) => void) {
    this.#handle = handle
  }

  perform(command: HeldLinesCommand): void {
    if (command.type === 'dial') return this.#dial(command)
    for (const [token, { lines, timer }] of this.#pairs) {
      if (token !== (command.token ?? token)) continue
      this.#pairs.delete(token)
      timer.stop()
      for (const line of lines) resetLine(line)
    }
  }

  #dial({ token, address, trialToken }: Extract<HeldLinesCommand, { type: 'dial' }>): void {
    if (this.#pairs.has(token)) return
    const target = parseAddress(address)
    if (target === undefined) return this.#handle({ type: 'lifeline', token, event: 'lost' })
    const pair: Pair = { lines: [], timer: new DialTimer(() => lost('unreachable')) }
    const report = (input: LifelineInput) => this.#pairs.get(token) === pair && this.#handle(input)
    const lost = (cause?: Cause) => {
      const wasStalled = pair.timer.stop()
      const isOwn = wasStalled && cause !== 'descriptors'
      report({ type: 'lifeline', token, event: 'lost', cause: isOwn ? 'busy' : cause })
    }
    const names: Partial<Record<Role, string>> = {}
    const open = (role: Role, text = token): Socket => {
      const line = openLine(target, text, role === 'unread' ? 1 : 2, () => {
        names[role] = lineName(line, 'holder')
        if (role === 'trial') resetLine(line)
        const { drained, unread, trial } = names
        if (!drained || !unread || (trialToken && !trial)) return
        if (!areTogether(both)) return void lost('descriptors')
        pair.timer.stop()
        report({ type: 'lifeline', token, event: 'dialled', drained, unread })
      })
      const onEnd = () => (role === 'trial' && names.trial) || lost()
      pair.lines.push(line)
      return line.on('error', onEnd).on('end', onEnd).on('close', onEnd)
    }
    this.#pairs.set(token, pair)
    // The order is all that could tell the lines apart.
    const roles = ['drained', 'unread'] as const
    const order = randomInt(2) === 0 ? roles : roles.toReversed()
    const both = connectTogether(() => order.map((role) => open(role)))
    if (trialToken) open('trial', trialToken)
  }
}

/** Sends the token, and calls `onOpen` once it has read `bytes` of the voter's two. */
function openLine(target: Target, token: string, bytes: 1 | 2, onOpen: () => void): Socket {
  let bytesLeft: number = bytes
  // Returning false stops reading, which leaves the voter's second byte in the kernel.
  const callback = (): boolean => {
    if (--bytesLeft !== 0) return true
    onOpen()
    return bytes === 2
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
  line.unref().write(token)
  return line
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
