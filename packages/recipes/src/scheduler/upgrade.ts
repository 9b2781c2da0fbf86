/**
 * Takes a schedule over from the previous release, which elected a leader for it. The record, the
 * history and a request have the same format. Only an unfinished run has to move into the queue.
 */
import type { SavedItem } from '@quorate/peer/stateless'
import { backoffAfter } from '../jobs/backoff.ts'
import { policies } from '../jobs/policy.ts'
import { recordIn } from '../keys/json.ts'
import { contenderOf } from '../locks/contenders.ts'
import type { ScheduleContext } from './context.ts'
import { dueId, putOf, requestedId, savedOf } from './items.ts'
import { type Local, numberIn, type ScheduleKeys, type StoredRun } from './keys.ts'

/** The keys of the schedulers that the previous release runs. Each may still be in a run. */
export function oldSchedulers(local: Local, { election }: ScheduleKeys): string[] {
  return local.children(election).names.flatMap((name) => contenderOf(election, name)?.path ?? [])
}

interface OldRun {
  readonly isInProgress: boolean
  /** False if later occurrences have run since. */
  readonly isLatest: boolean
  /** Set if the attempt has ended: when the next one is due. */
  readonly retryAt: number | undefined
}

export function oldRunOf(local: Local, keys: ScheduleKeys): OldRun | undefined {
  const { candidate, last, retryAt } = recordIn(local.get(keys.run)?.value) ?? {}
  if (typeof candidate !== 'string') return undefined
  const { last: recorded } = recordIn(local.get(keys.record)?.value) ?? {}
  return {
    isInProgress: oldSchedulers(local, keys)[0] === candidate,
    isLatest: recorded === last,
    retryAt: numberIn(retryAt),
  }
}

/** The run's item, if it gets another attempt. Import it as its key is deleted, so that a crash loses and doubles nothing. */
export function itemsOfOldRun(
  { clock, backoffMs, attempts }: ScheduleContext,
  { at, attempt, isTriggered }: StoredRun,
  { retryAt }: OldRun,
): SavedItem[] {
  if (attempt >= attempts) return []
  // The clock of the peer that set the time may have been far ahead.
  const latest = clock.now() + backoffAfter(attempt, policies.schedule.backoff, backoffMs)
  const put = putOf(isTriggered ? requestedId : dueId, at, Math.min(retryAt ?? 0, latest))
  const crashes = Number(retryAt === undefined)
  return [{ ...savedOf(put), isDelayed: true, attempts: attempt, crashes }]
}
