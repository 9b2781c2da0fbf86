/** Limits the time in which a pair must open, and notices whether this thread stalls meanwhile. */
import { clearInterval, performanceNow, setInterval } from '../time/real-time.ts'

/** A pair needs three turns of the event loop, and the voter waits 30 s for it. */
const timeoutMs = 20_000
const checkMs = 200
/** A longer gap between two checks means that this process has stalled. */
const stallMs = 1_000

export class DialTimer {
  #timer: NodeJS.Timeout | undefined
  #checkedAt = performanceNow()
  #hasStalled = false

  constructor(onTimeout: () => void) {
    const until = this.#checkedAt + timeoutMs
    this.#timer = setInterval(() => this.#check() < until || onTimeout(), checkMs).unref()
  }

  /** Returns whether the thread has stalled since the start; false if the timer was stopped before. */
  stop(): boolean {
    if (this.#timer === undefined) return false
    clearInterval(this.#timer)
    this.#timer = undefined
    this.#check()
    return this.#hasStalled
  }

  #check(): number {
    const now = performanceNow()
    this.#hasStalled ||= now - this.#checkedAt >= stallMs
    this.#checkedAt = now
    return now
  }
}
