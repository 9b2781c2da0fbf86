/** Runs a function while a resource is held, and releases the resource however the function ends. */

import type { Jobs, RealTimer } from '@quorate/peer'
import { requireRule } from '@quorate/peer/stateless'
import type { RecipePeer } from '../arguments.ts'
import type { Held } from '../ephemeral/held.ts'
import { withBegunOutcome } from '../jobs/run-outcome.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { endOfPeer, refuseIfStopped } from '../peer/end-of-peer.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { pause } from '../waiting/pause.ts'
import { warn } from '../warning.ts'
import {
  checkLimits,
  type LimitName,
  type Limits,
  labelOf,
  limitWait,
  lockLostError,
  type Resource,
  workTimeoutError,
} from './limits.ts'
import { holdsOf, isNestedRefusal } from './nesting.ts'
import type { Wait } from './wait-queue.ts'

/** One call to `run` or `tryRun`. */
interface Run<Result> {
  readonly resource: Resource
  /** Resolves with undefined if the resource is busy. */
  readonly take: (wait: Wait) => Promise<Held | undefined>
  readonly fn: (held: Held) => Result
  readonly options: Limits
}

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
      if (isOfShutdown(error, run.resource.peer)) {
        // An orderly shutdown must not crash an application that started the run in the background.
        running.catch(() => {})
        // A caller that retries at once would otherwise block the event loop, and so the drain.
        await pause(0)
      }
      if (progress.hasBegun) throw withBegunOutcome(error)
      if (isNestedRefusal(error)) running.catch(() => {})
      throw error
    },
  )
  return running
}

async function runAsJob<Result>(
  run: Run<Result>,
  progress: { hasBegun: boolean },
): Promise<Awaited<Result> | undefined> {
  const { resource, take, fn, options } = run
  checkRun(fn, options, ['waitMs', 'timeoutMs'])
  const jobs = resource.peer.jobs
  const refusal = refusalOf(jobs)
  const { waitMs } = options
  const timer = limitWait(resource, options)
  const ofCaller = () => timer?.with(options.signal) ?? options.signal
  const mayGiveUp = (options.signal ?? timer) !== undefined
  const end = refusal.aborted ? undefined : jobs.begin(labelOf(resource))
  const { signal, release } = eitherSignal(options.signal, refusal)
  try {
    if (refusal.aborted) await refuseIfStopped(resource.peer, ofCaller())
    refusal.throwIfAborted()
    for (;;) {
      const held = await take({ signal, waitMs, timer, mayGiveUp, cutOff: jobs.drainDeadline })
      if (held === undefined) return undefined
      try {
        refusal.throwIfAborted()
        // A process that was paused right after the grant may have lost it already.
        progress.hasBegun = held.isHeld
        if (!progress.hasBegun) continue
        timer?.stop()
        return await callHolder(run, held)
      } finally {
        await settleRelease(resource.peer, held.release())
      }
    }
  } catch (error) {
    end?.()
    // An uncaught error would end the process under the functions that the stop waits for.
    const isStopping = isRefusal(error, 'ERR_QUORATE_STOPPED') && error === refusal.reason
    if (isStopping && !progress.hasBegun && jobs.enclosing().length === 0)
      await endOfPeer(resource.peer, ofCaller())
    throw error
  } finally {
    release()
    timer?.release()
    end?.()
  }
}

/**
 * Applies `timeoutMs`, and rejects if the resource was lost before the function returned. Warns if the
 * function goes on after its timeout, or beside the next holder.
 */
async function callHolder<Result>(
  { resource, fn, options: { timeoutMs } }: Run<Result>,
  held: Held,
): Promise<Awaited<Result>> {
  const { peer } = resource
  const { jobs } = peer
  const timers: RealTimer[] = []
  const after = (ms: number, callback: () => void) =>
    timers.push(jobs.time.setTimeout(callback, ms).unref())
  const warnOfFunction = (what: string) =>
    warn(peer, `${labelOf(resource)} ${what}; make it end when its signal aborts`)
  const holds = holdsOf(resource)
  let loss: { readonly reason: unknown } | undefined
  held.onEnd((lost) => {
    holds.length = 0
    loss = lost
    if (lost === undefined) return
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
  const endNote = jobs.hazards?.noteJob()
  try {
    const result = await jobs.call(() => fn(held), holds)
    // Reading `isHeld` finds a loss during a pause, which no signal has reported yet.
    if (held.isHeld || loss === undefined) return result
    throw lockLostError(resource, result, loss.reason)
  } finally {
    endNote?.()
    held.onEnd(undefined)
    for (const timer of timers) jobs.time.clearTimeout(timer)
  }
}

/** A job in progress must be able to finish, so a drain refuses its runs only at the deadline. */
function refusalOf(jobs: Jobs): AbortSignal {
  return jobs.enclosing().length > 0 ? jobs.drainDeadline : jobs.draining
}

/** Node's calls wrap the reason of a signal as their error's `cause`. */
function isOfShutdown(error: unknown, peer: RecipePeer): boolean {
  if (isRefusal(error, 'ERR_QUORATE_LOCK_LOST') && peer.state.session.status === 'closed')
    return true
  const { reason } = peer.jobs.drainDeadline
  return [error, error instanceof Error ? error.cause : undefined].some(
    (one) => isRefusal(one, 'ERR_QUORATE_DRAINING') || (reason !== undefined && one === reason),
  )
}

/** Waits for a release, whose failure must not replace the outcome of the function. */
export async function settleRelease(peer: RecipePeer, release: Promise<void>): Promise<void> {
  try {
    await release
  } catch (err) {
    warn(peer, 'a release failed, so other peers wait until the session of this peer ends', { err })
  }
}
