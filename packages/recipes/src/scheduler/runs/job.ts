/** Presents one attempt of a run to the job runner, and its end to the history. */

import { onAbort } from '@quorate/peer'
import type { Held } from '../../ephemeral/held.ts'
import {
  type AttemptEnd,
  grantUntil,
  type StartedAttempt,
  startAttempt,
} from '../../jobs/attempt.ts'
import { messageWithCauses } from '../../warning.ts'
import type { ScheduleContext } from '../context.ts'
import type { HistoryEntry } from '../history.ts'
import type { StoredRun } from '../keys.ts'

/**
 * Returns the signal for all runs of one leadership. It outlives each run, because a job may return
 * and leave work behind.
 */
export function cutOffSignal({ stopped, jobs }: ScheduleContext, held: Held): AbortSignal {
  const cutOff = new AbortController()
  const sources = [held.signal, stopped, jobs.drainDeadline]
  const check = () => {
    const source = sources.find(({ aborted }) => aborted)
    if (source === undefined) return
    for (const unsubscribe of unsubscribes) unsubscribe()
    cutOff.abort(source.reason)
  }
  const unsubscribes = sources.map((source) => onAbort(source, check))
  check()
  return cutOff.signal
}

/** Calls the job. `leadership.signal` is the result of `cutOffSignal`. */
export function startJob(
  { jobs, clock, timeoutMs, name, run: job }: ScheduleContext,
  { at, attempt }: StoredRun,
  { fencingToken, signal }: { readonly fencingToken: bigint; readonly signal: AbortSignal },
): StartedAttempt<unknown> {
  const grant = grantUntil(signal)
  return startAttempt(
    { kind: 'schedule', name, jobs, grant, timeoutMs, now: clock.now },
    (running) =>
      job({
        at: new Date(at),
        attempt,
        fencingToken,
        get signal() {
          return running.signal
        },
      }),
  )
}

export function historyEntryOf(run: StoredRun, end: AttemptEnd): HistoryEntry {
  const { at, attempt, peer, isTriggered, startedAt: startedAtMs } = run
  const { outcome } = end
  const error = outcome === 'succeeded' ? undefined : messageWithCauses(end.error)
  const durationMs = Math.round(end.durationMs)
  return { at, outcome, error, durationMs, peer, attempt, count: 1, isTriggered, startedAtMs }
}
