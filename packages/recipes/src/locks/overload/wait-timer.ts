/**
 * The timer of a call's `waitMs`. It makes a signal only on demand, because a signal costs more than
 * all the rest of a call that gives up before its admission.
 */
import type { RealTime, RealTimer } from '@quorate/peer'
import { type EitherSignal, eitherSignal } from '../../waiting/either-signal.ts'
import { untilSlice } from '../../waiting/time-slices.ts'

export class WaitTimer {
  /** Set once the time is over. */
  error: Error | undefined
  onExpired: (() => void) | undefined
  readonly #time: RealTime
  readonly #timer: RealTimer
  #controller: AbortController | undefined
  #combined: EitherSignal[] | undefined

  constructor(time: RealTime, ms: number, newError: () => Error) {
    const expire = () => {
      this.error = newError()
      this.#controller?.abort(this.error)
      this.onExpired?.()
    }
    this.#time = time
    // All calls of a burst expire together.
    this.#timer = time.setTimeout(() => untilSlice(time)?.then(expire) ?? expire(), ms)
  }

  /** Returns a signal that aborts with `signal`, or when the time is over. It lasts until `release`. */
  with(signal: AbortSignal | undefined): AbortSignal {
    this.#controller ??= new AbortController()
    if (this.error !== undefined) this.#controller.abort(this.error)
    const either = eitherSignal(signal, this.#controller.signal)
    this.#combined ??= []
    this.#combined.push(either)
    return either.signal
  }

  stop(): void {
    this.#time.clearTimeout(this.#timer)
  }

  release(): void {
    this.stop()
    for (const either of this.#combined?.splice(0) ?? []) either.release()
  }
}
