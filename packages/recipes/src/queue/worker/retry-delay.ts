/** Applies a worker's `backoffMs` to a failed attempt. */
import { backoffAfter } from '../../jobs/backoff.ts'
import { policies } from '../../jobs/policy.ts'
import { textOf } from '../../warning.ts'
import { isDelay, maxDelayMs } from '../checks.ts'
import type { FailedAttempt, WorkerSettings } from './options.ts'

/** Returns the delay before the next attempt, or false if there is none. Never throws. */
export function retryDelayOf(
  { attempts, backoffMs }: WorkerSettings,
  failure: FailedAttempt,
  warn: (text: string, fields?: Record<string, unknown>) => void,
): number | false {
  if (failure.attempt >= attempts) return false
  const { backoff } = policies.queue
  if (typeof backoffMs === 'number') return backoffAfter(failure.attempt, backoff, backoffMs)
  try {
    const delayMs: unknown = backoffMs(failure)
    if (delayMs === false) return false
    if (isDelay(delayMs)) return Math.ceil(delayMs)
    // An unhandled rejection would end the process.
    if (delayMs instanceof Promise) delayMs.catch(() => {})
    const got = delayMs instanceof Promise ? 'a promise' : `${textOf(delayMs)} (${typeof delayMs})`
    const rule = `false or a number of milliseconds from 0 to ${maxDelayMs}`
    warn(`backoffMs must return ${rule}, got ${got}; the default backoff applies`)
  } catch (err) {
    warn('backoffMs threw, so the default backoff applies', { err })
  }
  return backoffAfter(failure.attempt, backoff)
}
