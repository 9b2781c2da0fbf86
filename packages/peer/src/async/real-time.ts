import { clearTimeout, dateNow, performanceNow, setTimeout } from '@quorate/runtime'
import { realTimeKey } from './real-time-key.ts'

/** A running timer of `realTime`. */
export interface RealTimer {
  /** Lets the process exit while the timer runs. */
  unref: () => this
}

export interface RealTime {
  /** Like `Date.now()`. */
  readonly dateNow: () => number
  /** Like `performance.now()`: the monotonic clock. */
  readonly performanceNow: () => number
  readonly setTimeout: (callback: () => void, ms: number) => RealTimer
  readonly clearTimeout: (timer: RealTimer | undefined) => void
}

/**
 * The clocks and the timers that a peer runs on, for code built on a peer, such as the recipes.
 * The fake timers of a test framework do not affect them.
 */
export const realTime: RealTime = {
  dateNow,
  performanceNow,
  setTimeout,
  clearTimeout: (timer) => clearTimeout(timer as NodeJS.Timeout | undefined),
}
Object.defineProperty(realTime, realTimeKey, { value: true })
