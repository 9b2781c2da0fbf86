/**
 * Tracks whether this peer's disk writes are slow. The result is gossiped in the peer's tags, so
 * that bootstrapping can wait long enough and warnings can name the peer. Every change costs a
 * broadcast, so the value follows the measurements only roughly.
 */
import { type Instant, isDue } from '@quorate/kernel'

/** The reported time stays up this long after it changed, so that uneven writes cause no churn. */
const minHoldMs = 5_000

export class SyncTime {
  readonly #thresholdMs: number
  #slowMs = 0
  /** How long the last write took, in whole milliseconds; 0 if it was not slow. */
  #latestMs = 0
  #changedAt: Instant = Number.NEGATIVE_INFINITY

  /** Writes that take less than `thresholdMs` are not slow. */
  constructor(thresholdMs: number) {
    this.#thresholdMs = thresholdMs
  }

  /** About how long a write takes, in whole milliseconds; 0 if writes are not slow. */
  get slowMs(): number {
    return this.#slowMs
  }

  /** When `update` will lower `slowMs`. An idle peer has no later write that would do so. */
  get deadline(): Instant | undefined {
    return 2 * this.#latestMs < this.#slowMs ? this.#changedAt + minHoldMs : undefined
  }

  /** Records a finished write. Returns true if `slowMs` changed. */
  record(durationMs: number, now: Instant): boolean {
    this.#latestMs = durationMs < this.#thresholdMs ? 0 : Math.ceil(durationMs)
    return this.update(now)
  }

  /** Reports the last write's time if a change is due. Returns true if `slowMs` changed. */
  update(now: Instant): boolean {
    const isSlower = this.#latestMs > 2 * this.#slowMs
    if (!isSlower && !isDue(this.deadline, now)) return false
    this.#slowMs = this.#latestMs
    this.#changedAt = now
    return true
  }
}
