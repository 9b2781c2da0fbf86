/**
 * The time limit of one connection's handshake, from the first byte to mutual authentication.
 *
 * A handshake takes seven round trips, through code that a new process has not compiled yet. On a
 * host with too few processors it lasts for seconds. With a fixed limit, every attempt would fail
 * in the same way, and no cluster would start. So the handshake gets more time for as long as the
 * other side keeps sending, while a silent connection still ends soon.
 */

import { clearTimeout, setImmediate, setTimeout } from '../time/real-time.ts'

/** The time that is added after a period in which the other side has sent something. */
const extensionMs = 3_000

/** No extension starts later than this, however much the other side sends. */
const maxExtendedMs = 15_000

/** An upper bound on the duration of any handshake. */
export const maxHandshakeMs = maxExtendedMs + extensionMs

export class HandshakeTimer {
  readonly #onTimeout: () => void
  #timer: NodeJS.Timeout | undefined
  #grantedMs = 0
  #hasProgressed = false
  #isExtended = false

  constructor(firstPeriodMs: number, onTimeout: () => void) {
    this.#onTimeout = onTimeout
    this.#grant(firstPeriodMs)
  }

  /** Whether the handshake has lasted longer than its first period. */
  get isExtended(): boolean {
    return this.#isExtended
  }

  /** Records that the other side has sent something. */
  readonly onProgress = (): void => {
    this.#hasProgressed = true
  }

  cancel(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }

  #grant(periodMs: number): void {
    this.#grantedMs += periodMs
    // After this process has stalled, its timers run before it reads what has arrived meanwhile.
    this.#timer = setTimeout(() => setImmediate(() => this.#onPeriodEnd()), periodMs)
  }

  #onPeriodEnd(): void {
    if (this.#timer === undefined) return
    if (!this.#hasProgressed || this.#grantedMs > maxExtendedMs) return this.#onTimeout()
    this.#hasProgressed = false
    this.#isExtended = true
    this.#grant(extensionMs)
  }
}
