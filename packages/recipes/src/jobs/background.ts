/** Runs work that goes on until it is told to stop, as elections and shards do. */
import type { AbortOptions } from 'quorate'
import type { RecipePeer } from '../arguments.ts'
import { stoppedError } from '../errors.ts'
import { checkRun } from '../locks/run.ts'
import { isRefusal } from '../values/outcomes.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { endOfPeer } from '../waiting/end-of-peer.ts'
import { jobsOf } from '../waiting/jobs.ts'

export interface BackgroundJob<Result> {
  readonly peer: RecipePeer
  /** Names the job in the warnings of a drain. */
  readonly title: string
  /** The application's function and options, which are validated first. */
  readonly fn: unknown
  readonly options: AbortOptions
  /** Its signal aborts with the application's, or when a drain begins. */
  readonly work: (signal: AbortSignal) => Promise<Result>
}

export function runInBackground<Result>(job: BackgroundJob<Result>): Promise<Result> {
  const { options } = job
  const running: Promise<Result> = runAsJob(job).catch((error) => {
    // Applications start this in the background, and an orderly shutdown must not crash them.
    const isAborted = options?.signal?.aborted === true && error === options.signal.reason
    const isShutdown = isRefusal(error, 'ERR_QUORATE_STOPPED', 'ERR_QUORATE_DRAINING')
    if (isAborted || isShutdown) running.catch(() => {})
    throw error
  })
  return running
}

async function runAsJob<Result>(job: BackgroundJob<Result>): Promise<Result> {
  const { peer, title, fn, options, work } = job
  checkRun(fn, options)
  const jobs = jobsOf(peer)
  const { signal, release } = eitherSignal(options.signal, jobs.draining)
  const end = jobs.begin(title)
  try {
    return await work(signal).finally(end)
  } catch (error) {
    const isDrained = jobs.draining.aborted && error === jobs.draining.reason
    if (!isDrained || jobs.enclosing().length > 0) throw error
    // Programs await this call at their top level. A rejection would end them under the other jobs.
    await endOfPeer(peer, options.signal)
    throw stoppedError(undefined)
  } finally {
    release()
  }
}

/** Node's calls and Quorate's operations wrap the reason of a signal as their error's `cause`. */
export function isCausedBy(error: unknown, { reason }: AbortSignal): boolean {
  return error === reason || (error instanceof Error && error.cause === reason)
}
