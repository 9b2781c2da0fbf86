/** The options of a scheduler, and their checks. */

import { maxTimerMs, requireFields, requireRule } from '@quorate/peer/stateless'
import { requireWhole } from '../arguments.ts'
import { policies } from '../jobs/policy.ts'
import type { CatchUp } from '../queue/schedules/occurrences.ts'
import { ruleOf, type ScheduleRule } from '../queue/schedules/rule.ts'
import type { Timing } from '../queue/schedules/timing.ts'

/** One run of the scheduled job. */
export interface Occurrence {
  /** When it was due, or when `trigger()` asked for it. */
  readonly at: Date
  /** Counts from 1, up to the option `attempts`. */
  readonly attempt: number
  /** Higher than the fencing token of every earlier run. */
  readonly fencingToken: bigint
  /**
   * Aborts when this peer loses its session, the scheduler is stopped, `timeoutMs` has passed, or a
   * drain reaches its deadline. Without `timeoutMs`, it also does so after the run has returned.
   */
  readonly signal: AbortSignal
}

export interface SchedulerOptions extends Timing {
  /**
   * The job. It runs at least once for an occurrence, so make it idempotent, or set `attempts: 1`.
   * Runs do not overlap. An error goes to the history and the peer's logger. Do not await `stop`
   * here, because `stop` waits for the run; use `void scheduler.stop()`.
   */
  readonly run: (occurrence: Occurrence) => unknown
  /**
   * Which occurrences to run of those that were missed without a replica or during a run.
   * @default the latest, unless it fell due during a run
   */
  readonly catchUp?: CatchUp | undefined
  /**
   * How long one attempt may take. Then its signal aborts and it counts as failed. The schedule
   * waits until the function has ended. @default no limit
   */
  readonly timeoutMs?: number | undefined
  /**
   * How often a run is started if it fails or is interrupted. 1 means at most once. If you set it,
   * occurrences that fall due before the last attempt has ended are missed.
   * @default 20, but only until the next occurrence is due
   */
  readonly attempts?: number | undefined
  /** Gives a run up after this many crashes in a row, up to 1,000. A drain is none. @default 3 */
  readonly maxCrashes?: number | undefined
  /** The delay after the first failed attempt. It doubles each time, up to an hour. @default 1_000 */
  readonly backoffMs?: number | undefined
}

export interface SettledOptions {
  readonly rule: ScheduleRule
  readonly run: SchedulerOptions['run']
  readonly catchUp: CatchUp | undefined
  readonly timeoutMs: number | undefined
  readonly attempts: number
  /** Whether the retries of a run end when the next occurrence is due. */
  readonly yieldsToNext: boolean
  readonly maxCrashes: number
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
  const { run, catchUp, timeoutMs, attempts = 20, maxCrashes = 3 } = options
  const { backoffMs = policies.schedule.backoff.firstMs } = options
  const rule = ruleOf(options.schedule, options.timeZone)
  requireRule('run', run, typeof run === 'function', 'a function')
  const isPolicy = [undefined, 'none', 'last', 'all'].includes(catchUp)
  requireRule('catchUp', catchUp, isPolicy, `'none', 'last' or 'all'`)
  if (timeoutMs !== undefined) requireWhole('timeoutMs', timeoutMs, 1, maxTimerMs)
  requireWhole('attempts', attempts, 1, 1_000_000)
  requireWhole('maxCrashes', maxCrashes, 1, 1_000)
  requireWhole('backoffMs', backoffMs, 0, maxTimerMs)
  const yieldsToNext = options.attempts === undefined
  return { rule, run, catchUp, timeoutMs, attempts, yieldsToNext, maxCrashes, backoffMs }
}
