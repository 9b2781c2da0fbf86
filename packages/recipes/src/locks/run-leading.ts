/** Runs a function whenever this peer leads an election. */

import { type AbortOptions, onAbort } from '@quorate/peer'
import type { RecipePeer } from '../arguments.ts'
import { type Interruption, isFailureToStop, type JobGrant, startAttempt } from '../jobs/attempt.ts'
import { runInBackground } from '../jobs/background.ts'
import { backoffAfter } from '../jobs/backoff.ts'
import { policies, titleOf } from '../jobs/policy.ts'
import { JobReporter } from '../jobs/reporter.ts'
import { capacityRetryMs, isCapacityError, isRefusal } from '../keys/outcomes.ts'
import { pauseUntilStop } from '../peer/end-of-peer.ts'
import { pause } from '../waiting/pause.ts'
import { textOf } from '../warning.ts'
import { type Leadership, withSignal } from './leadership.ts'
import { settleRelease } from './run.ts'

interface ElectionCandidate {
  readonly peer: RecipePeer
  readonly name: string
  readonly campaign: (options: AbortOptions) => Promise<Leadership>
}

export function runLeading<Result>(
  candidate: ElectionCandidate,
  fn: (leadership: Leadership) => Result,
  options: AbortOptions,
): Promise<Awaited<Result>> {
  const { peer, name } = candidate
  const work = (signal: AbortSignal) => leadUntilDone(candidate, fn, signal)
  return runInBackground({ peer, title: titleOf('election', name), fn, options, work })
}

async function leadUntilDone<Result>(
  candidate: ElectionCandidate,
  fn: (leadership: Leadership) => Result,
  signal: AbortSignal,
): Promise<Awaited<Result>> {
  const { peer, name } = candidate
  const reporter = new JobReporter(peer, 'election', name)
  const { jobs } = peer
  const { backoff } = policies.election
  for (let failures = 0; ;) {
    let delayMs = 0
    const leadership = await elected(candidate, reporter, signal)
    const interrupt = new AbortController()
    const unsubscribe = onAbort(signal, () => interrupt.abort(signal.reason))
    const given = withSignal(leadership, interrupt.signal)
    const grant = grantOf(given, signal)
    try {
      if (grant.check() !== undefined) continue
      const options = { kind: 'election', name, jobs, grant } as const
      const end = await startAttempt(options, () => fn(given)).ended
      if (end.cause === 'returned') return end.value
      // A call that outlasted the longest delay ends a series of failures.
      if (end.durationMs >= backoff.maxMs) failures = 0
      if (end.cause === 'threw') {
        delayMs = backoffAfter(++failures, backoff)
        const next = `this peer resigns, and campaigns again in ${delayMs} ms`
        reporter.warn(`, the function failed; ${next}`, end.thrown)
      } else if (isFailureToStop(end, given.signal.reason)) {
        reporter.warn(', the function failed after it was told to stop', end.thrown)
      }
    } finally {
      await settleRelease(peer, leadership.resign()).finally(unsubscribe)
    }
    if (delayMs > 0) await pauseUntilStop(peer, delayMs, signal)
  }
}

/** Campaigns until elected, also after an operator removed the candidate or the store was full. */
async function elected(
  { campaign }: ElectionCandidate,
  reporter: JobReporter,
  signal: AbortSignal,
): Promise<Leadership> {
  let hasWarned = false
  for (;;) {
    signal.throwIfAborted()
    try {
      return await campaign({ signal })
    } catch (error) {
      if (isRefusal(error, 'ERR_QUORATE_FORCE_RELEASED')) continue
      if (!isCapacityError(error)) throw error
      if (!hasWarned) reporter.warn(` cannot campaign, and keeps trying: ${textOf(error)}`)
      hasWarned = true
      await pause(capacityRetryMs, signal)
    }
  }
}

/** A function that calls `resign` aborts its own signal, but is not interrupted. */
function grantOf(leadership: Leadership, stopping: AbortSignal): JobGrant {
  return {
    signals: [leadership.signal],
    check(): Interruption | undefined {
      if (stopping.aborted) return { cause: 'stopped', error: stopping.reason }
      if (leadership.isHeld) return undefined
      const error: unknown = leadership.signal.reason
      return isRefusal(error, 'ERR_QUORATE_RELEASED') ? undefined : { cause: 'lost', error }
    },
  }
}
