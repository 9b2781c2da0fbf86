/** Read-only views of schedules. They read this replica, and need no scheduler and no quorum. */
import { checkPeer, type RecipePeer } from '../arguments.ts'
import { recordIn } from '../keys/json.ts'
import { describeRule, nextOfRule, storedRule } from '../queue/schedules/rule.ts'
import { candidatesOf } from './candidates.ts'
import { cutOffEntry, readHistory, type ScheduleRun, withEntry } from './history.ts'
import { isInstant, keysOf, readRun, storedNames } from './keys.ts'

export interface ScheduleStatus {
  /** The schedule, for display. It is `unknown` until a leader has stored it. */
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
  return storedNames(peer.state.local)
}

/** Describes a schedule as this replica sees it. An unknown name has no peers and no history. */
export function scheduleStatus(peer: RecipePeer, name: string): ScheduleStatus {
  checkPeer(peer)
  const { local } = peer.state
  const keys = keysOf(name)
  const { last, schedule } = recordIn(local.get(keys.record)?.value) ?? {}
  const rule = storedRule(schedule)
  const { entries, lastSuccess, skippedUntil = Number.NEGATIVE_INFINITY } = readHistory(local, keys)
  const next = rule && isInstant(last) ? nextOfRule(rule, Math.max(last, skippedUntil)) : undefined
  const candidates = candidatesOf(local, keys)
  const stored = readRun(local, keys)
  const run = stored?.retryAt === undefined ? stored : undefined
  const isRunning = run !== undefined && run.candidate === candidates[0]?.path
  // The next leader records a run that was cut off, but there may be no next leader.
  const all = run === undefined || isRunning ? entries : withEntry(entries, cutOffEntry(run))
  return {
    schedule: rule === undefined ? 'unknown' : describeRule(rule),
    next: next === undefined ? undefined : new Date(next),
    running: isRunning
      ? { at: new Date(run.at), startedAt: new Date(run.startedAt), peer: run.peer }
      : undefined,
    peers: new Set(candidates.map(({ peer }) => peer)).size,
    history: all.map((entry) => ({ ...entry, at: new Date(entry.at) })),
    ...(stored?.retryAt !== undefined && {
      retry: { attempt: stored.attempt + 1, startsAt: new Date(stored.retryAt) },
    }),
    ...(lastSuccess && { lastSuccess: { ...lastSuccess, at: new Date(lastSuccess.at) } }),
  }
}
