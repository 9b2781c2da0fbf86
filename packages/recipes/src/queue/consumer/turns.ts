/**
 * Decides which consumer acts, so that one free item costs one write however many are idle. Idle
 * consumers rank by their `turn`. If the first ones leave the work for a while, the others skip them.
 * Safety never depends on it.
 */
import type { RealTime } from '@quorate/peer'
import type { Queue } from '@quorate/peer/stateless'
import { Alarm } from './alarm.ts'

const patienceMs = 250

export interface Offer {
  /** About how many items can be claimed, or else 1 for other work. */
  readonly count: number
  /** Identifies the first piece of work, so it changes whenever a consumer acts. */
  readonly first: string
}

export class Turns {
  readonly #patience: Alarm
  /** The idle consumers up to this turn have not used it. */
  #skipped = 0

  constructor(time: RealTime, wake: () => void) {
    this.#patience = new Alarm(time, wake)
  }

  /** This consumer's share of the offer; 0 if it must leave that to others. */
  shareOf(queue: Queue, key: string, isIdle: boolean, offer: Offer): number {
    if (queue.consumers.size === 1 && queue.consumers.has(key)) return offer.count
    const own = queue.consumers.get(key)?.turn ?? Number.POSITIVE_INFINITY
    const isLate = this.#patience.hasRung(offer.first)
    let ahead = 0
    for (const [other, { concurrency, turn }] of queue.consumers) {
      if (other === key || concurrency === 0 || turn <= this.#skipped) continue
      const isOtherIdle = concurrency > (queue.held.get(other)?.size ?? 0)
      const isAhead = isOtherIdle === isIdle ? turn < own : isOtherIdle
      if (!isAhead || ++ahead < offer.count || isLate) continue
      this.#patience.set(offer.first, patienceMs)
      return 0
    }
    if (isLate && isIdle) this.#skipped = Number.isFinite(own) ? own : this.#skipped
    this.stop()
    return Math.ceil(Math.max(1, offer.count - ahead) / this.#sharers(queue, key))
  }

  /** A consumer that has just ended some items is idle whatever its turn, and asks for this many. */
  fairShare(queue: Queue, key: string, count: number): number {
    return Math.ceil(count / this.#sharers(queue, key))
  }

  /** Call it when there is no offer. */
  stop(): void {
    this.#patience.clear()
  }

  #sharers(queue: Queue, key: string): number {
    let sharers = 1
    for (const [other, { concurrency, turn }] of queue.consumers) {
      const isIdle = concurrency > (queue.held.get(other)?.size ?? 0)
      if (other !== key && isIdle && turn > this.#skipped) sharers++
    }
    return sharers
  }
}
