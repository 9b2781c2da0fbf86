/** Runs work that goes on until it is told to stop, as elections and shards do. */
import type { AbortOptions } from '@quorate/peer'
import { detached } from '@quorate/peer/stateless'
import type { RecipePeer } from '../arguments.ts'
import { stoppedError } from '../errors.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { checkRun } from '../locks/run.ts'
import { endOfPeer } from '../peer/end-of-peer.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { warn } from '../warning.ts'
import { registerJob } from './names.ts'
import { withBegunOutcome } from './run-outcome.ts'

export interface BackgroundJob<Result> {
  readonly peer: RecipePeer
  /** Names the job in the warnings of a drain. */
  readonly title: string
  /** The application's function and options, which are validated first. */
  readonly fn: unknown
  readonly options: AbortOptions
  /** Its signal aborts with the application's, when a drain begins, or when the job is replaced. */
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
  const { jobs } = peer
  const ending = eitherSignal(options.signal, jobs.draining)
  const registration = registerJob(peer, title, ending.signal)
  const { signal, release } = eitherSignal(registration.replaced, ending.signal)
  const end = jobs.begin(title)
  const mayBegin = !signal.aborted
  const workInTurn = async () => {
    if (registration.earlier !== undefined) await untilReplaced(job, registration.earlier, signal)
    return await work(signal)
  }
  try {
    return await detached(workInTurn).finally(end).finally(registration.release)
  } catch (error) {
    const isRetired = [jobs.draining, registration.replaced].some(
      (one) => one?.aborted && error === one.reason,
    )
    if (!isRetired || jobs.enclosing().length > 0) throw mayBegin ? withBegunOutcome(error) : error
    // Programs await this call at their top level. A rejection would end them under the other jobs.
    await endOfPeer(peer, options.signal)
    throw stoppedError(undefined)
  } finally {
    release()
    ending.release()
  }
}

const slowReplacementMs = 5_000

/** Waits for the jobs that this one replaces. Their shards may have another count. */
async function untilReplaced(
  { peer, title }: BackgroundJob<unknown>,
  earlier: Promise<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const { time } = peer.jobs
  const text = `${title} still waits for the function that it replaces; make that function end when its signal aborts`
  const timer = time.setTimeout(() => warn(peer, text), slowReplacementMs).unref()
  await unlessAborted(earlier, signal).finally(() => time.clearTimeout(timer))
}
