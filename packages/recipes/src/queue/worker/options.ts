/** The options of `process`, and the argument of its handler. */

import { maxTimerMs, requireFields, requireRule } from '@quorate/peer/stateless'
import { requireWhole } from '../../arguments.ts'
import { policies } from '../../jobs/policy.ts'
import type { Label } from '../labels.ts'

/** One attempt at an item. */
export interface QueueJob<T = Uint8Array> {
  readonly value: T
  /** The id that `put` was given. */
  readonly id: string | undefined
  /** Counts from 1. Work on the item may have begun before, even at 1, if a drain interrupted it. */
  readonly attempt: number
  /**
   * Aborts at the timeout (ERR_QUORATE_JOB_TIMEOUT), at a drain's deadline, or when the item may be
   * lost. After that, returning no longer completes the item.
   */
  readonly signal: AbortSignal
  /** Whether this handler still has the item to itself. Each read checks the clocks. */
  readonly isHeld: boolean
  /** Higher than the token of every earlier attempt at this item. */
  readonly fencingToken: bigint
}

/** Returning completes the item. Throwing fails the attempt. */
export type QueueHandler<T = Uint8Array> = (job: QueueJob<T>) => unknown

/** The argument of a `backoffMs` function. */
export interface FailedAttempt {
  /** Counts from 1. */
  readonly attempt: number
  /** What the handler threw, or an ERR_QUORATE_JOB_TIMEOUT. */
  readonly error: unknown
}

/** Limits on a queue's failed items. An item is deleted as soon as it is beyond either. */
export interface KeepFailed {
  /** How many of the newest to keep. The worker warns when this deletes items. @default no limit */
  readonly count?: number | undefined
  /** How long to keep an item after its failure. @default no limit */
  readonly ms?: number | undefined
}

export interface ProcessOptions {
  /** How many items this worker handles at once, up to 1,000. @default 1 */
  readonly concurrency?: number | undefined
  /** How often an item is tried before it is kept as failed, up to 1,000. @default 3 */
  readonly attempts?: number | undefined
  /**
   * Keeps an item as failed after this many attempts in a row without a result, up to 1,000: its
   * process crashed, stalled or stopped. Refunded attempts do not count. @default no limit
   */
  readonly maxCrashes?: number | undefined
  /**
   * The delay before the second attempt. It doubles with each further one, up to an hour. A function
   * returns the delay after each failed attempt but the last, or false to keep the item as failed now.
   * @default 1000
   */
  readonly backoffMs?: number | ((failure: FailedAttempt) => number | false) | undefined
  /** Deletes the oldest failed items of the queue while this worker runs. @default all are kept */
  readonly keepFailed?: KeepFailed | undefined
  /** Aborts the handler's signal and fails the attempt after this time. @default no limit */
  readonly timeoutMs?: number | undefined
}

export interface WorkerSettings {
  readonly concurrency: number
  readonly attempts: number
  readonly maxCrashes: number | undefined
  readonly backoffMs: NonNullable<ProcessOptions['backoffMs']>
  readonly keepFailed: KeepFailed | undefined
  readonly timeoutMs: number | undefined
}

/** @throws QuorateError ERR_QUORATE_OPTION */
export function checkedSettings(handler: unknown, options: ProcessOptions): WorkerSettings {
  const rule = 'a function, as in process(handler, options)'
  requireRule('handler', handler, typeof handler === 'function', rule)
  requireFields(undefined, options, [
    'concurrency',
    'attempts',
    'maxCrashes',
    'backoffMs',
    'timeoutMs',
    'keepFailed',
  ])
  const { concurrency = 1, attempts = 3, maxCrashes, timeoutMs } = options
  const { backoffMs = policies.queue.backoff.firstMs } = options
  requireWhole('concurrency', concurrency, 1, 1_000)
  requireWhole('attempts', attempts, 1, 1_000)
  if (maxCrashes !== undefined) requireWhole('maxCrashes', maxCrashes, 1, 1_000)
  if (typeof backoffMs !== 'function') requireWhole('backoffMs', backoffMs, 0, maxTimerMs)
  if (timeoutMs !== undefined) requireWhole('timeoutMs', timeoutMs, 1, maxTimerMs)
  const keepFailed = options.keepFailed === undefined ? undefined : checkedKeep(options.keepFailed)
  return { concurrency, attempts, maxCrashes, backoffMs, timeoutMs, keepFailed }
}

/**
 * The number of the item's last attempt, unless an attempt until then has a result. A result moves
 * the item to a new key, so only attempts beyond its label's count toward `maxCrashes`.
 */
export function lastAttemptOf({ attempts, maxCrashes }: WorkerSettings, label: Label): number {
  return Math.min(attempts, label.attempts + (maxCrashes ?? attempts))
}

function checkedKeep(keep: KeepFailed): KeepFailed {
  const hasLimit = keep?.count !== undefined || keep?.ms !== undefined
  if (typeof keep === 'object' && keep !== null) requireFields('keepFailed', keep, ['count', 'ms'])
  requireRule(
    'keepFailed',
    keep,
    hasLimit,
    'an object with count, ms or both, as in { count: 1000 }',
  )
  const { count, ms } = keep
  if (count !== undefined) requireWhole('keepFailed.count', count, 0, Number.MAX_SAFE_INTEGER)
  if (ms !== undefined) requireWhole('keepFailed.ms', ms, 0, Number.MAX_SAFE_INTEGER)
  return { count, ms }
}
