/**
 * Tracks a peer's long-running jobs by name. A module that is evaluated again, after a reload or in
 * another bundle, starts its jobs again. On a peer from `sharedPeer`, they replace the earlier ones.
 */
import { QuorateError } from '@quorate/peer'
import type { RecipePeer } from '../arguments.ts'
import { dueClockOf } from '../peer/due-clock.ts'
import { peerTables } from '../peer/peer-cache.ts'

export interface JobRegistration {
  /** Aborts when a later job takes the name. Undefined if this job cannot be replaced. */
  readonly replaced: AbortSignal | undefined
  /** Resolves when the jobs that this one replaces have ended. Undefined if there are none. */
  readonly earlier: Promise<unknown> | undefined
  /** When the first job of this series of replacements started. Undefined if this job replaces none. */
  readonly earlierSince: number | undefined
  /** Whether an earlier job of this name goes on beside this one. */
  readonly isDuplicate: boolean
  /** Call it when the job has ended. */
  readonly release: () => void
}

interface Holder {
  readonly stopping: AbortSignal
  readonly replacing: AbortController | undefined
  readonly ended: Promise<void>
  /** When this job started, or the first one in its series of replacements. */
  readonly since: number
}

const holdersOf = peerTables<Set<Holder>>('jobNames')

/** `title` has the job's kind and name. `stopping` aborts when the job is told to end. */
export function registerJob(
  peer: RecipePeer,
  title: string,
  stopping: AbortSignal,
): JobRegistration {
  const { jobs } = peer
  const table = holdersOf(peer.state)
  const holders = table.get(title) ?? new Set()
  // A job that another job starts ends with that job, and each shard may start one of the same name.
  const replaces = jobs.isShared === true && jobs.enclosing().length === 0 && !stopping.aborted
  const replaced = replaces ? [...holders].filter(({ replacing }) => replacing !== undefined) : []
  for (const { replacing } of replaced) replacing?.abort(replacedError(title))
  const isDuplicate = holders.values().some(goesOn)
  const { promise: ended, resolve } = Promise.withResolvers<void>()
  const earlierSince = replaced[0]?.since
  const since = earlierSince ?? dueClockOf(peer).now()
  const holder = { stopping, replacing: replaces ? new AbortController() : undefined, ended, since }
  table.set(title, holders.add(holder))
  const endNote = jobs.hazards?.noteJob()
  return {
    replaced: holder.replacing?.signal,
    earlier: replaced.length === 0 ? undefined : Promise.all(replaced.map((one) => one.ended)),
    earlierSince,
    isDuplicate,
    release() {
      if (holders.delete(holder) && holders.size === 0) table.delete(title)
      endNote?.()
      resolve()
    },
  }
}

function goesOn({ stopping, replacing }: Holder): boolean {
  return !stopping.aborted && replacing?.signal.aborted !== true
}

function replacedError(title: string): QuorateError {
  const text = `${title} was started again in this process, which replaces this job`
  return new QuorateError('ERR_QUORATE_RELEASED', text)
}
