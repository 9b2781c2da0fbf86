/** Tells from the number of members without a session whether many are joining at once. */
import {
  type Instant,
  isLargeGroup,
  type PeriodTiming,
  retryFactorOf,
  safetyPeriodOf,
} from '@quorate/kernel'

/** Members may keep arriving, so a wave lasts at most this many safety periods. */
const maxPeriods = 10

export class JoinWave {
  readonly #timing: PeriodTiming
  #waiting = 0
  #until: Instant = Number.NEGATIVE_INFINITY
  #begunAt: Instant = Number.NEGATIVE_INFINITY

  /** When the first and the latest member of this wave got a session, and how many have since the first. */
  #admitted: { readonly from: Instant; readonly to: Instant; readonly count: number } | undefined

  constructor(timing: PeriodTiming) {
    this.#timing = timing
  }

  /** How long the leader has needed for each member of the latest wave; 0 if that is unknown. */
  get msPerJoin(): number {
    const { from = 0, to = 0, count = 0 } = this.#admitted ?? {}
    return (to - from) / Math.max(1, count)
  }

  /**
   * `waiting` counts the live members without a session. A wave ends when all have one, or when a
   * leader has given none for half a safety period: some members may never be admitted. Many joiners
   * slow each other, so they get longer.
   */
  isRunning(waiting: number, now: Instant, hasLeader = true): boolean {
    // The joiners and their leader are a large group by themselves.
    const areMany = isLargeGroup(waiting + 1)
    const hasBegun = areMany && !(hasLeader && isLargeGroup(this.#waiting + 1))
    const hasAdvanced = waiting < this.#waiting && (now < this.#until || areMany)
    const periodMs = safetyPeriodOf(this.#timing)
    if (now >= this.#until && (hasLeader || !isLargeGroup(this.#waiting + 1))) this.#begunAt = now
    if ((hasBegun || hasAdvanced) && now >= this.#until) this.#admitted = undefined
    if (hasAdvanced) {
      const count = this.#admitted ? this.#admitted.count + this.#waiting - waiting : 0
      this.#admitted = { from: this.#admitted?.from ?? now, to: now, count }
    }
    if (hasBegun || hasAdvanced) this.#until = now + (periodMs / 2) * retryFactorOf(waiting)
    if (waiting === 0) this.#until = now
    this.#waiting = waiting
    return now < Math.min(this.#until, this.#begunAt + maxPeriods * periodMs)
  }
}
