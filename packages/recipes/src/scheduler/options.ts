/** The options of a scheduler, and their checks. */

import { maxTimerMs, requireFields, requireRule } from '@quorate/peer/stateless'
import { requireWhole } from '../arguments.ts'
import { policies } from '../jobs/policy.ts'
import type { CatchUp, Schedule } from '../queue/schedules/occurrences.ts'
import { ruleOf, type ScheduleRule } from '../queue/schedules/rule.ts'

/** One run of the scheduled job. */
export interface Occurrence {
  /** When it was due, or when `trigger()` asked for it. */
  readonly at: Date
  /** Counts from 1, up to the option `attempts`. */
  readonly attempt: number
  /** The fencing token of the leader that runs it, higher than that of every earlier leader. */
  readonly fencingToken: bigint
  /**
   * Aborts when this peer loses leadership, the scheduler is stopped, `timeoutMs` has passed, or a
   * drain reaches its deadline. Without `timeoutMs`, it also does so after the run has returned.
   */
  readonly signal: AbortSignal
}

export interface SchedulerOptions {
  /**
   * Cron text (five fields, six with seconds first, or a name such as `@daily`), an interval, a
   * calendar, or a `Date` for a single run.
   */
  readonly schedule: Schedule | string | Date
  /**
   * The IANA time zone of cron text or a calendar. At a daylight-saving change, a fixed time of day
   * runs once: right after a skipped hour, or in the first pass of a repeated one. A time with `*`
   * or a step follows real time: not in a skipped hour, and in both passes. @default 'UTC'
   */
  readonly timeZone?: string | undefined
  /**
   * The job. Runs do not overlap, and occurrences that fall due during a run are missed. An error
   * goes to the history and the peer's logger. Do not await `stop` here, because `stop` waits for
   * the run; use `void scheduler.stop()`.
   */
  readonly run: (occurrence: Occurrence) => unknown
  /** Which occurrences to run of those missed without a leader or during a run. @default 'none' */
  readonly catchUp?: CatchUp | undefined
  /**
   * How long one attempt may take. Then its signal aborts and it counts as failed. If the function
   * still does not end within the same time again, or 5 s at most, the schedule goes on beside it.
   * @default no limit
   */
  readonly timeoutMs?: number | undefined
  /**
   * How often a run is started if it fails or is interrupted. 1 means at most once. Occurrences that
   * fall due before the last attempt has ended are missed. @default 1
   */
  readonly attempts?: number | undefined
  /** Gives a run up after this many interrupted attempts in a row, up to 1,000. @default no limit */
  readonly maxCrashes?: number | undefined
  /** The delay after the first failed attempt. It doubles each time, up to an hour. @default 1_000 */
  readonly backoffMs?: number | undefined
}

export interface SettledOptions {
  readonly rule: ScheduleRule
  readonly run: SchedulerOptions['run']
  readonly catchUp: CatchUp
  readonly timeoutMs: number | undefined
  readonly attempts: number
  readonly maxCrashes: number | undefined
  readonly backoffMs: number
}

const fields = [
  'schedule',
  'timeZone',
  'run',
  'catchUp',
  'timeoutMs',
  'attempts',
  'maxCrashes',
  'backoffMs',
]

/** @throws QuorateError ERR_QUORATE_OPTION */
export function settleOptions(options: SchedulerOptions): SettledOptions {
  requireFields(undefined, options, fields)
  const { run, catchUp = 'none', timeoutMs, attempts = 1, maxCrashes } = options
  const { backoffMs = policies.schedule.backoff.firstMs } = options
  const rule = ruleOf(options.schedule, options.timeZone)
  requireRule('run', run, typeof run === 'function', 'a function')
  const isPolicy = catchUp === 'none' || catchUp === 'last' || catchUp === 'all'
  requireRule('catchUp', catchUp, isPolicy, `'none', 'last' or 'all'`)
  if (timeoutMs !== undefined) requireWhole('timeoutMs', timeoutMs, 1, maxTimerMs)
  requireWhole('attempts', attempts, 1, 1_000_000)
  if (maxCrashes !== undefined) requireWhole('maxCrashes', maxCrashes, 1, 1_000)
  requireWhole('backoffMs', backoffMs, 0, maxTimerMs)
  return { rule, run, catchUp, timeoutMs, attempts, maxCrashes, backoffMs }
}
