/**
 * Limits the full views sent per period, across all requesters. A view is expensive to send and
 * cheap to request, so one frame full of requests could otherwise block the event loop for as long
 * as a lease. A requester that gets no reply asks again.
 */
import type { Instant } from '@quorate/kernel'

export class PushPullLimit {
  #periodMs: number
  readonly #perPeriod: number
  #endsAt: Instant = Number.NEGATIVE_INFINITY
  #left = 0

  constructor(periodMs: number, perPeriod: number) {
    this.#periodMs = periodMs
    this.#perPeriod = perPeriod
  }

  retime(periodMs: number): void {
    this.#periodMs = periodMs
  }

  /** Uses one unit of the quota. Returns false if none is left. */
  take(now: Instant): boolean {
    if (now >= this.#endsAt) {
      this.#endsAt = now + this.#periodMs
      this.#left = this.#perPeriod
    }
    if (this.#left === 0) return false
    this.#left--
    return true
  }
}
