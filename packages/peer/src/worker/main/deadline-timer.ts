/**
 * Ends a lease or session on time in the main thread, even while the worker is stalled, for example
 * by a heap dump or low memory. Otherwise an application that relies on the signal would keep
 * working, with a responsive event loop, after another peer has taken over.
 */
import type { Clock, Instant } from '@quorate/kernel'

export interface DeadlineTimerOptions {
  readonly clock: Pick<Clock, 'now' | 'setTimer'>
  /** Returns the deadline, or undefined if nothing is held. The deadline moves without notice. */
  readonly until: () => Instant | undefined
  /** Called when the deadline has passed without a renewal. */
  readonly passed: () => void
}

export class DeadlineTimer {
  readonly #options: DeadlineTimerOptions
  #cancel: (() => void) | undefined
  #isStopped = false

  constructor(options: DeadlineTimerOptions) {
    this.#options = options
  }

  /** Schedules a check at the deadline, if something is held. */
  watch(): void {
    if (this.#cancel !== undefined || this.#isStopped) return
    const { clock, until } = this.#options
    const end = until()
    if (end === undefined || end <= clock.now() || end === Number.POSITIVE_INFINITY) return
    this.#cancel = clock.setTimer(end, () => this.#check())
  }

  stop(): void {
    this.#isStopped = true
    this.#cancel?.()
  }

  #check(): void {
    this.#cancel = undefined
    const { clock, until, passed } = this.#options
    const end = until()
    if (end === undefined || end <= clock.now()) passed()
    else this.watch()
  }
}
