/** The history of a schedule: one key with its latest runs, newest first. */
import type { Json } from '@quorate/peer'
import { encodeJson, recordIn, recordOf } from '../keys/json.ts'
import { isInstant, type Local, numberIn, type ScheduleKeys, type StoredRun } from './keys.ts'

const outcomes = ['succeeded', 'failed', 'interrupted', 'skipped'] as const

export type RunOutcome = (typeof outcomes)[number]

/** One attempt at a run, or consecutive occurrences that were skipped. */
export interface ScheduleRun {
  /** When the run was due or requested. For skipped occurrences, when the first was due. */
  readonly at: Date
  readonly outcome: RunOutcome
  /** Why it failed or was interrupted, with the error's causes, cut to 500 characters. */
  readonly error: string | undefined
  /** 0 if it was skipped, or if its peer could not record the end. */
  readonly durationMs: number
  /** The name of the peer that ran or skipped it. */
  readonly peer: string
  /** Counts from 1. It is 0 for skipped occurrences. */
  readonly attempt: number
  /** 1, or the number of skipped occurrences. */
  readonly count: number
  /** Whether `trigger()` asked for it. */
  readonly isTriggered: boolean
  /** @internal When the attempt began, in milliseconds since 1970, if that was recorded. */
  readonly startedAtMs?: number
}

export interface HistoryEntry extends Omit<ScheduleRun, 'at'> {
  readonly at: number
  /** The number of the attempt's item in the queue. */
  readonly item?: number | undefined
}

export interface History {
  readonly entries: readonly HistoryEntry[]
  /** It stays when `entries` has dropped it. */
  readonly lastSuccess: HistoryEntry | undefined
  /** Every skipped occurrence up to this time has been counted. */
  readonly skippedUntil: number | undefined
}

/** Each run rewrites the key, so it must stay small. */
const maxEntries = 30
const maxHistoryBytes = 12 * 1_024
const maxErrorLength = 500

export function readHistory(local: Local, keys: ScheduleKeys): History {
  const { entries, lastSuccess, skippedUntil } = recordIn(local.get(keys.history)?.value) ?? {}
  const runs = Array.isArray(entries) ? entries.slice(0, maxEntries).flatMap(decodeEntry) : []
  return {
    entries: runs,
    lastSuccess: runs.find(isSuccess) ?? decodeEntry(lastSuccess ?? null)[0],
    skippedUntil: isInstant(skippedUntil) ? skippedUntil : undefined,
  }
}

/**
 * Adds an entry. With `continuesSkips`, the entry's skipped occurrences directly follow the latest
 * skipped ones, and join the newest entry if that has them.
 */
export function withEntry(
  entries: readonly HistoryEntry[],
  entry: HistoryEntry,
  continuesSkips = false,
): HistoryEntry[] {
  const [newest, ...older] = entries
  if (continuesSkips && newest?.outcome === 'skipped') {
    return [{ ...newest, count: newest.count + entry.count }, ...older]
  }
  const error = entry.error?.slice(0, maxErrorLength)
  return [{ ...entry, error }, ...entries].slice(0, maxEntries)
}

/** Drops the oldest entries that do not fit. */
export function encodeHistory({ entries, lastSuccess, skippedUntil }: History): Uint8Array {
  const stored = entries.map(({ attempt, count, isTriggered, ...others }) => ({
    ...others,
    ...(attempt !== 1 && { attempt }),
    ...(count !== 1 && { count }),
    ...(isTriggered && { isTriggered }),
  }))
  for (; ; stored.pop()) {
    const dropped = stored.some(isSuccess) ? undefined : lastSuccess && { ...lastSuccess }
    const bytes = encodeJson({ entries: stored, lastSuccess: dropped, skippedUntil } as Json)
    if (bytes.length <= maxHistoryBytes) return bytes
  }
}

function isSuccess({ outcome }: Pick<HistoryEntry, 'outcome'>): boolean {
  return outcome === 'succeeded'
}

export type RunLabel = Pick<StoredRun, 'at' | 'peer' | 'attempt' | 'isTriggered' | 'item'> & {
  readonly startedAt?: number
}

/** The entry for an attempt whose peer has not recorded its end. */
export function cutOffEntry(run: RunLabel): HistoryEntry {
  const error = `${run.peer} stopped or lost its session during the run`
  return entryOf(run, { outcome: 'interrupted', error, durationMs: 0 })
}

export function entryOf(
  { at, peer, attempt, isTriggered, item, startedAt }: RunLabel,
  end: Pick<HistoryEntry, 'outcome' | 'error' | 'durationMs'>,
): HistoryEntry {
  const started = startedAt !== undefined && { startedAtMs: startedAt }
  return { at, ...end, peer, attempt, count: 1, isTriggered, item, ...started }
}

function decodeEntry(stored: Json): HistoryEntry[] {
  const { at, outcome, error, durationMs, peer, attempt, count, isTriggered, item, startedAtMs } =
    recordOf(stored) ?? {}
  const known = outcomes.find((one) => one === outcome)
  if (!isInstant(at) || known === undefined || typeof peer !== 'string') return []
  const entry = {
    at,
    outcome: known,
    error: typeof error === 'string' ? error : undefined,
    durationMs: typeof durationMs === 'number' ? durationMs : 0,
    peer,
    attempt: typeof attempt === 'number' ? attempt : 1,
    count: typeof count === 'number' ? count : 1,
    isTriggered: isTriggered === true,
    ...(isInstant(startedAtMs) && { startedAtMs }),
    item: numberIn(item),
  }
  return [entry]
}
