/** Runs a function while a resource is held, and releases the resource however the function ends. */

import { type AbortOptions, type Jobs, type RealTimer, realTime } from '@quorate/peer'
import { requireRule } from '@quorate/peer/stateless'
import type { RecipePeer } from '../arguments.ts'
import type { Held } from '../ephemeral/held.ts'
import { withBegunOutcome } from '../jobs/run-outcome.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { refuseIfStopped } from '../peer/end-of-peer.ts'
import { hazardsOf, jobsOf } from '../peer/jobs.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { pause } from '../waiting/pause.ts'
import { warn } from '../warning.ts'
import {
  checkLimits,
  type LimitName,
  type Limits,
  labelOf,
  limitWait,
  type Resource,
  workTimeoutError,
} from './limits.ts'

/** One call to `run` or `tryRun`. */
interface Run<Result> {
  readonly resource: Resource
  /** Resolves with undefined if the resource is busy. `cutOff` aborts the signal of the result. */
  readonly take: (options: AbortOptions, cutOff: AbortSignal) => Promise<Held | undefined>
  readonly fn: (held: Held) => Result
  readonly options: Limits
  /** The limits that the call takes. */
  readonly limits: readonly LimitName[]
}

/** A function may start a run that it does not await, so a nested wait gets time to end by itself. */
const nestedWaitMs = 1_000

/** How long a function may take to end once its resource is lost or its time is over. */
const lateMs = 5_000

export function checkRun(fn: unknown, options: Limits, limits: readonly LimitName[] = []): void {
  requireRule('fn', fn, typeof fn === 'function', 'a function, as in run(fn, { signal })')
  checkLimits(options, limits)
}

/**
 * `signal` and `waitMs` cancel only the wait for the resource, and `timeoutMs` only aborts the
 * holder's signal. A release under a running function would let a second holder in.
 */
export function runHolding<Result>(run: Run<Result>): Promise<Awaited<Result> | undefined> {
  const progress = { hasBegun: false }
  const running: Promise<Awaited<Result> | undefined> = runAsJob(run, progress).catch(
    async (error) => {
      if (isOfDrain(error)) {
        // An orderly shutdown must not crash an application that started the run in the background.
        running.catch(() => {})
        // A caller that retries at once would otherwise block the event loop, and so the drain.
        await pause(0)
      }
      if (!progress.hasBegun) throw error
      const { waitMs, timeoutMs } = run.options
      throw withBegunOutcome(error, (waitMs ?? timeoutMs) !== undefined)
    },
  )
  return running
}

async function runAsJob<Result>(
  run: Run<Result>,
  progress: { hasBegun: boolean },
): Promise<Awaited<Result> | undefined> {
  const { resource, take, fn, options } = run
  checkRun(fn, options, run.limits)
  const jobs = jobsOf(resource.peer)
  const refusal = refusalOf(jobs)
  const { waitMs } = options
  const limited = waitMs === undefined ? undefined : limitWait(resource, options, waitMs)
  const ofCaller = (limited ?? options).signal
  if (refusal.aborted) await refuseIfStopped(resource.peer, ofCaller).finally(limited?.release)
  refusal.throwIfAborted()
  const end = jobs.begin(labelOf(resource))
  const { signal, release } = eitherSignal(ofCaller, refusal)
  try {
    for (;;) {
      const held = await take({ signal }, jobs.drainDeadline)
      if (held === undefined) return undefined
      try {
        refusal.throwIfAborted()
        // A process that was paused right after the grant may have lost it already.
        progress.hasBegun = held.isHeld
        if (!progress.hasBegun) continue
        limited?.stopTimer()
        return await callHolder(run, held)
      } finally {
        await settleRelease(resource.peer, held.release())
      }
    }
  } finally {
    release()
    limited?.release()
    end()
  }
}

/** Applies `timeoutMs`. Warns if the function goes on after that, or beside the next holder. */
async function callHolder<Result>(
  { resource, fn, options: { timeoutMs } }: Run<Result>,
  held: Held,
): Promise<Awaited<Result>> {
  const { peer } = resource
  const jobs = jobsOf(peer)
  const timers: RealTimer[] = []
  const after = (ms: number, callback: () => void) =>
    timers.push(jobs.time.setTimeout(callback, ms).unref())
  const warnOfFunction = (what: string) =>
    warn(peer, `${labelOf(resource)} ${what}; make it end when its signal aborts`)
  held.onLost(() => {
    const what = `was lost ${lateMs} ms ago, but its function still runs, perhaps beside the next holder`
    after(lateMs, () => warnOfFunction(what))
  })
  if (timeoutMs !== undefined) {
    after(timeoutMs, () => {
      if (!held.isHeld) return
      const what = `stays held, because its function still runs ${lateMs} ms after its timeout`
      after(lateMs, () => held.isHeld && warnOfFunction(what))
      held.interrupt(workTimeoutError(resource, timeoutMs))
    })
  }
  const endNote = hazardsOf(jobs)?.noteJob?.()
  try {
    return await jobs.call(() => fn(held), holdsOf(resource))
  } finally {
    endNote?.()
    held.onLost(undefined)
    for (const timer of timers) jobs.time.clearTimeout(timer)
  }
}

/** A job in progress must be able to finish, so a drain refuses its runs only at the deadline. */
function refusalOf(jobs: Jobs): AbortSignal {
  return jobs.enclosing().length > 0 ? jobs.drainDeadline : jobs.draining
}

/** Node's calls wrap the reason of a signal as their error's `cause`. */
function isOfDrain(error: unknown): boolean {
  const cause = error instanceof Error ? error.cause : undefined
  return [error, cause].some((one) => isRefusal(one, 'ERR_QUORATE_DRAINING'))
}

/** A name means the same resource on all peers of one cluster. */
function holdsOf({ peer, labels }: Resource): string[] {
  const { cluster } = peer.state.cursor
  return labels.map((label) => `${cluster}/${label}`)
}

/** Warns if `wait` lasts while the caller is part of a function that holds the same resource. */
export function warnIfNested(resource: Resource, wait: Promise<Held>): Promise<Held> {
  const { peer, labels } = resource
  const calls = jobsOf(peer).enclosing()
  if (calls.length === 0) return wait
  const wanted = holdsOf(resource)
  const isHeldAround = (key: string) =>
    calls.some(({ isRunning, holds }) => isRunning && holds.includes(key))
  if (!wanted.some(isHeldAround)) return wait
  // The stack shows the application's nested call.
  const err = new Error('the nested call')
  const timer = realTime.setTimeout(() => {
    const label = labels[wanted.findIndex(isHeldAround)]
    if (label === undefined) return
    const problem = `a function that holds ${label} waits for it again, and may wait for ever`
    warn(peer, `${problem}; it is not reentrant, so pass the handle to the inner function`, { err })
  }, nestedWaitMs)
  return wait.finally(() => realTime.clearTimeout(timer))
}

/** Waits for a release, whose failure must not replace the outcome of the function. */
export async function settleRelease(peer: RecipePeer, release: Promise<void>): Promise<void> {
  try {
    await release
  } catch (err) {
    warn(peer, 'a release failed, so other peers wait until the session of this peer ends', { err })
  }
}
