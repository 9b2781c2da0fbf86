import type { RealTime } from '../async/real-time.ts'

/** The clock by which the recipes stamp and check due times. */
export interface DueClock {
  /** The time that this clock corrects. */
  readonly time: RealTime
  /** Whether this peer's wall clock differed from the majority's at the last comparison. */
  readonly isOwnWrong: boolean
  /** Like `Date.now()`. It ignores a jump of this peer's clock until the voters have been asked. */
  readonly now: () => number
  /** Returns a function that gives the time of this call, as later comparisons correct it. */
  readonly stamp: () => () => number
  /**
   * Compares the clocks, if that has never been done or this peer's clock has jumped since. Await it
   * before computing how long to wait. It waits for a quorum, and never rejects. Returns undefined
   * if there is nothing to wait for.
   */
  readonly settle: () => Promise<void> | undefined
  /** Like `settle`, but also repeats an old comparison. Await it before acting on the time. */
  readonly confirm: () => Promise<void> | undefined
}
