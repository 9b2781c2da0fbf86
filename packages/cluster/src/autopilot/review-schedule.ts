/** When the leader of one term reviews the voter set: regularly, and sooner while a peer waits. */
import { earliest, type Instant, isDue, type Timing } from '@quorate/kernel'
import type { VoterPlannerView } from './voter-view.ts'

/** The least time between two extra reviews, in heartbeats. A busy leader takes many more steps. */
const extraReviewHeartbeats = 0.1

export class ReviewSchedule {
  readonly #timing: Timing
  /** The next regular review; undefined unless this peer is the leader. */
  deadline: Instant | undefined
  /** The commit index one review ago. */
  committedBefore: number | undefined
  /** The commit index at the last review. */
  #commitIndex: number | undefined
  /** A change waits until the peers it depends on acknowledge a heartbeat sent at this time or later. */
  asksSince: Instant | undefined
  /** Whether the last change depends on a retiring voter, which may be killed before it is removed. */
  isUrgent = false
  isSole = false
  /** The extra reviews that `hurry` asked for. `index` is the commit index at the first of them. */
  #hurry: { until: Instant; nextAt: Instant; index: number | undefined } | undefined
  /** Whether the latest review is an extra one, or continues one. */
  isExtra = false

  constructor(timing: Timing) {
    this.#timing = timing
  }

  get #reviewMs(): number {
    return 4 * this.#timing.heartbeatMs
  }

  /**
   * Adds reviews until the next regular one, because a peer waits for a change of the voters to
   * become ready or to stop. They skip premature changes, and continue while they find others.
   */
  hurry(now: Instant): void {
    const index = this.isHurried(now) ? this.#hurry?.index : undefined
    this.#hurry = { until: now + this.#reviewMs, nextAt: now, index }
  }

  /**
   * Whether a review at `now` began to wait for acknowledgements, and should not wait long. A sole
   * voter waits for learners, which may get no heartbeat otherwise.
   */
  needsHeartbeat(now: Instant): boolean {
    return this.asksSince === now && (this.isSole || this.isHurried(now))
  }

  isHurried(now: Instant): boolean {
    return this.#hurry !== undefined && now < this.#hurry.until
  }

  /** The earliest time at which `isDue` can hold. */
  dueAt(now: Instant): Instant | undefined {
    if (this.isUrgent || this.asksSince !== undefined) return now
    return earliest(this.deadline, this.isHurried(now) ? this.#hurry?.nextAt : undefined)
  }

  /** Whether a review is due. `isFree`: whether the voter set may be changed right now. */
  isDue(now: Instant, isFree: boolean): boolean {
    if (this.deadline === undefined) return false
    return now >= this.deadline || (isFree && isDue(this.dueAt(now), now))
  }

  /** Schedules the next review without reviewing now. */
  postpone(now: Instant): void {
    this.deadline = now + this.#reviewMs
  }

  /** Starts a review. Returns the log index that a learner must have stored to count as keeping up. */
  start(view: VoterPlannerView, now: Instant): number | undefined {
    const hurry = this.isHurried(now) ? this.#hurry : undefined
    const isEarly = now < (this.deadline ?? now)
    const isAnswer = isEarly && this.asksSince !== undefined
    // An extra review must not call `#begin`. It would move the index that learners have to reach
    // on every step, so a busy leader would never find one that keeps up.
    if (!isAnswer) this.isExtra = isEarly && hurry !== undefined && !this.isUrgent
    this.isSole = view.voters.length === 1
    if (hurry !== undefined) {
      hurry.nextAt = now + extraReviewHeartbeats * this.#timing.heartbeatMs
      hurry.index ??= view.commitIndex
    }
    if (!isAnswer && !this.isExtra) this.#begin(view.commitIndex, now)
    return this.committedBefore ?? hurry?.index
  }

  #begin(commitIndex: number, now: Instant): void {
    this.postpone(now)
    // A peer that takes longer is not present. A sole voter asks learners, which get two heartbeats per lease.
    const { heartbeatMs, leaseMs } = this.#timing
    const answerMs = (this.isSole ? leaseMs / 2 : heartbeatMs) + leaseMs
    const isWaiting = now - (this.asksSince ?? Number.NEGATIVE_INFINITY) <= answerMs
    if (!isWaiting) this.asksSince = now
    // When urgent, the previous change was just committed by the voters that the next one depends
    // on, and learners have not received it yet.
    if (!this.isUrgent) this.committedBefore = undefined
    else if (!this.isSole) this.asksSince = Number.NEGATIVE_INFINITY
    this.committedBefore ??= this.#commitIndex
    this.isUrgent = false
    this.#commitIndex = commitIndex
  }
}
