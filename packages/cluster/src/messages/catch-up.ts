/**
 * Repeats broadcasts for one run of a member that has a handler with `catchUp`.
 *
 * Each broadcast to that run has a serial number. The receiver gives such handlers only the next one,
 * and acknowledges the latest. After a gap, the sender goes back to that number (go-back-N). The other
 * handlers get each first copy that arrives, and no repeat.
 *
 * Only an acknowledgement causes repeats, so a silent member causes no work. One always follows,
 * because a missed broadcast leaves a gap or a skip in the stream.
 */
import type { Instant } from '@quorate/kernel'
import type { KeptBroadcasts } from './kept-broadcasts.ts'
import type { Outflow } from './outflow.ts'

/** A member may be away for 60 s. The rest is for gossip to announce its return. */
const maxAbsenceMs = 70_000

/** Few repeats wait at a time, so that they hold up no request. */
const usualRepeatBytes = 2 ** 20

export class CatchUp {
  readonly #outflow: Outflow
  /** How many broadcasts came before the serial number 1. */
  readonly #start: number
  /** Up to which broadcast the receiver has confirmed all, and will have all if nothing is lost. */
  #confirmed: number
  #queued: number
  #holdsUntil: Instant = Number.POSITIVE_INFINITY

  constructor(outflow: Outflow, start: number) {
    this.#outflow = outflow
    this.#start = this.#confirmed = this.#queued = start
  }

  /** The number of the first broadcast that must be kept for this run. */
  neededFrom(now: Instant): number {
    return this.isHolding(now) ? this.#confirmed + 1 : Number.POSITIVE_INFINITY
  }

  isHolding(now: Instant): boolean {
    return now < this.#holdsUntil
  }

  hold(): void {
    this.#holdsUntil = Number.POSITIVE_INFINITY
  }

  holdForReturn(now: Instant): void {
    this.#holdsUntil = Math.min(this.#holdsUntil, now + maxAbsenceMs)
  }

  release(): void {
    this.#holdsUntil = Number.NEGATIVE_INFINITY
  }

  /** Records that the broadcast with this number is queued. Returns its serial number. */
  onQueued(number: number): number {
    if (number === this.#queued + 1) this.#queued = number
    return number - this.#start
  }

  onAck(serial: number, hasGap: boolean): void {
    const received = this.#start + serial
    this.#confirmed = Math.max(this.#confirmed, received)
    if (hasGap || received > this.#queued) this.#queued = received
  }

  /** Queues the next repeats up to the broadcast `last`, after a notice of those that are not kept. */
  repeat(kept: KeptBroadcasts, last: number, repeatFor: number): void {
    const outflow = this.#outflow
    const givenUp = Math.min(last, Math.max(kept.dropped.count, this.#confirmed))
    if (this.#queued < givenUp) {
      outflow.giveUp({ skippedAt: kept.dropped.at, serial: givenUp - this.#start, repeatFor })
      this.#queued = givenUp
    }
    // The repeats must outrun the first copies that share their queue.
    const maxRepeatBytes = Math.max(usualRepeatBytes, 2 * outflow.broadcastBytes)
    while (this.#queued < last && outflow.repeatBytes < maxRepeatBytes) {
      const number = this.#queued + 1
      outflow.add({ ...kept.get(number), serial: this.onQueued(number), repeatFor })
    }
  }
}
