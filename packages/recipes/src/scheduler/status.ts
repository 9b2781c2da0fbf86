/** Read-only views of schedules. They read this peer's copy, and need no scheduler and no quorum. */
import { checkPeer, type RecipePeer } from '../arguments.ts'
import { recordIn } from '../keys/json.ts'
import { recipeKeys } from '../names/recipe-keys.ts'
import { portOf } from '../queue/address.ts'
import { describeRule, nextOfRule, storedRule } from '../queue/schedules/rule.ts'
import {
  cutOffEntry,
  type HistoryEntry,
  readHistory,
  type ScheduleRun,
  withEntry,
} from './history.ts'
import {
  isInstant,
  keysOf,
  readRun,
  type ScheduleKeys,
  type StoredRun,
  storedNames,
} from './keys.ts'
import { oldRunOf, oldSchedulers } from './upgrade.ts'

export interface ScheduleStatus {
  /** The schedule, for display. It is `unknown` until a scheduler has stored it. */
  readonly schedule: string
  /** The first occurrence that was neither run nor skipped. It is in the past if that is overdue. */
  readonly next: Date | undefined
  /** The run in progress. `peer` is a name. */
  readonly running:
    | { readonly at: Date; readonly startedAt: Date; readonly peer: string }
    | undefined
  /** How many peers have a scheduler of this name now. */
  readonly peers: number
  /** The latest runs, newest first. */
  readonly history: ScheduleRun[]
  /** @internal The attempt that a run waits for, and when that starts. */
  readonly retry?: { readonly attempt: number; readonly startsAt: Date }
  /** @internal The latest success, also if `history` has dropped it. */
  readonly lastSuccess?: ScheduleRun
}

/** Lists the schedules that a peer has now, or whose record is still stored, sorted by name. */
export function scheduleNames(peer: RecipePeer): string[] {
  checkPeer(peer)
  const names = new Set(storedNames(peer.state.local))
  for (const { path, consumers } of portOf(peer).all()) {
    const key = consumers.size > 0 ? recipeKeys.parse(path) : undefined
    if (key?.kind === 'schedules' && !key.isTruncated) names.add(key.name)
  }
  return [...names].sort()
}

/** Describes a schedule as this peer's copy sees it. An unknown name has no peers and no history. */
export function scheduleStatus(peer: RecipePeer, name: string): ScheduleStatus {
  checkPeer(peer)
  const { local } = peer.state
  const keys = keysOf(name)
  const { last, schedule } = recordIn(local.get(keys.record)?.value) ?? {}
  const rule = storedRule(schedule)
  const { entries, lastSuccess, skippedUntil = Number.NEGATIVE_INFINITY } = readHistory(local, keys)
  const next = rule && isInstant(last) ? nextOfRule(rule, Math.max(last, skippedUntil)) : undefined
  const run = oldRunOf(local, keys)?.retryAt === undefined ? readRun(local, keys) : undefined
  const isRunning = run !== undefined && isInProgress(peer, keys, run)
  const retry = retryOf(peer, keys)
  // Another scheduler records a run that was cut off, but there may be none.
  const all = run === undefined || isRunning ? entries : withEntry(entries, cutOffEntry(run))
  return {
    schedule: rule === undefined ? 'unknown' : describeRule(rule),
    next: next === undefined ? undefined : new Date(next),
    running: isRunning
      ? { at: new Date(run.at), startedAt: new Date(run.startedAt), peer: run.peer }
      : undefined,
    peers: countPeers(peer, keys),
    history: all.map(runOf),
    ...(retry && { retry }),
    ...(lastSuccess && { lastSuccess: runOf(lastSuccess) }),
  }
}

function runOf({ item, ...entry }: HistoryEntry): ScheduleRun {
  return { ...entry, at: new Date(entry.at) }
}

function retryOf({ jobs, state }: RecipePeer, keys: ScheduleKeys): ScheduleStatus['retry'] {
  const item = portOf({ jobs }).get(keys.record)?.delayed.first
  const startsAt = item?.time ?? oldRunOf(state.local, keys)?.retryAt
  const attempts = item?.attempts ?? readRun(state.local, keys)?.attempt ?? 0
  if (startsAt === undefined || attempts === 0) return undefined
  return { attempt: attempts + 1, startsAt: new Date(startsAt) }
}

/** When the run in progress times out. A run beyond that time keeps its schedule until it ends. */
export function runDeadline(peer: RecipePeer, name: string): number | undefined {
  const keys = keysOf(name)
  const run = readRun(peer.state.local, keys)
  if (run?.timeoutMs === undefined || !isInProgress(peer, keys, run)) return undefined
  return run.startedAt + run.timeoutMs
}

/** Counts the peers that have a scheduler of this schedule. */
export function countPeers({ jobs, state }: RecipePeer, keys: ScheduleKeys): number {
  const consumers = portOf({ jobs }).get(keys.record)?.consumers.values() ?? []
  const sessions = new Set(Array.from(consumers, ({ session }) => session))
  return sessions.size + oldSchedulers(state.local, keys).length
}

function isInProgress({ jobs, state }: RecipePeer, keys: ScheduleKeys, run: StoredRun): boolean {
  if (run.item === undefined) return oldRunOf(state.local, keys)?.isInProgress === true
  const item = portOf({ jobs }).get(keys.record)?.items.get(run.item)
  return item?.state === 'active' && item.claim === run.claim
}
