/** Keeps this peer a member of a set of shards, across lost sessions, until it is told to stop. */
import type { AbortOptions } from 'quorate'
import { stoppedError } from '../errors.ts'
import { checkRun } from '../locks/run.ts'
import { isRefusal } from '../values/outcomes.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { endOfPeer } from '../waiting/end-of-peer.ts'
import { jobsOf } from '../waiting/jobs.ts'
import type { RunContext } from './context.ts'
import { join } from './join.ts'
import { Member } from './member.ts'

export function runShards(context: RunContext, options: AbortOptions): Promise<never> {
  const running: Promise<never> = runAsJob(context, options).catch((error) => {
    // Applications start this in the background, and an orderly shutdown must not crash them.
    const isAborted = options?.signal?.aborted === true && error === options.signal.reason
    const isShutdown = isRefusal(error, 'ERR_QUORATE_STOPPED', 'ERR_QUORATE_DRAINING')
    if (isAborted || isShutdown) running.catch(() => {})
    throw error
  })
  return running
}

async function runAsJob(context: RunContext, options: AbortOptions): Promise<never> {
  checkRun(context.fn, options)
  const { peer, name } = context
  const jobs = jobsOf(peer)
  const { signal, release } = eitherSignal(options.signal, jobs.draining)
  const end = jobs.begin(`shards ${JSON.stringify(name)}`)
  try {
    return await runUntilAborted(context, signal).finally(end)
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

async function runUntilAborted(context: RunContext, signal: AbortSignal): Promise<never> {
  for (let isFirst = true; ; isFirst = false) {
    const ticket = await join(context, { signal, isFirst })
    await new Member(context, ticket).serve(signal)
  }
}
