/** Rebuilds the log and the state from what storage held at start. */
import { assert, type Stored } from '@quorate/kernel'
import { atOnce, type Sliced } from '../kv/sliced.ts'
import { StateCopy } from '../kv/state-copy.ts'
import {
  deletedKeysPerTurn,
  keysPerTurn,
  type LimitsOf,
  maxHistoryBatches,
  maxReemittedBytes,
} from '../limits.ts'
import { SnapshotReader } from '../snapshot/reader.ts'
import { Rope } from '../snapshot/rope.ts'
import { storedSnapshot } from '../snapshot/storage.ts'
import { decodeEntry } from '../wire/entry-codec.ts'
import { type Entry, nowhere } from './entry.ts'
import { Log } from './log.ts'

interface Restored {
  readonly log: Log
  readonly copy: StateCopy
  readonly snapshotBytes: number
}

interface RestartOptions {
  readonly limitsOf: LimitsOf | undefined
  readonly compaction?: { readonly retoldEntries?: number } | undefined
}

const preloaded = new WeakMap<Stored, Restored>()

/**
 * Lets a host rebuild the state with pauses. The next machine that gets `stored` takes the result,
 * so it must have the same options.
 */
export function* preload(stored: Stored, options: RestartOptions): Sliced<void> {
  preloaded.set(stored, yield* rebuild(stored, options))
}

/** Takes the result of `preload`, or else does that work without a pause. */
export function restore(stored: Stored | undefined, options: RestartOptions): Restored {
  if (stored === undefined)
    return { log: new Log(), copy: new StateCopy(nowhere, options.limitsOf), snapshotBytes: 0 }
  const restored = preloaded.get(stored) ?? atOnce(rebuild(stored, options))
  preloaded.delete(stored)
  return restored
}

function* rebuild(stored: Stored, { limitsOf, compaction }: RestartOptions): Sliced<Restored> {
  const parts = storedSnapshot(stored.values)
  const copy = parts ? yield* read(parts, limitsOf) : new StateCopy(nowhere, limitsOf)
  const log = new Log()
  log.reset(copy.last, copy.configuration, copy.terms)
  const silentCount = countSilentlyReplayed(stored.entries, compaction?.retoldEntries)
  yield* restoreEntries(stored, log, copy, stored.firstIndex + silentCount - 1)
  return { log, copy, snapshotBytes: new Rope(parts ?? []).length }
}

function* read(parts: readonly Uint8Array[], limitsOf: LimitsOf | undefined): Sliced<StateCopy> {
  const reader = new SnapshotReader(parts, keysPerTurn, limitsOf)
  for (; !reader.isDone; yield keysPerTurn) reader.work()
  assert(reader.result !== undefined, 'a stored snapshot can be read')
  return reader.result
}

/** Restores the stored entries that continue the snapshot. The snapshot covers the others. */
function* restoreEntries(
  { entries, firstIndex }: Stored,
  log: Log,
  copy: StateCopy,
  lastSilentIndex: number,
): Sliced<void> {
  const { last } = copy
  for (let i = 0; i < entries.length; i++) {
    const bytes = entries[i] as Uint8Array
    // An empty entry marks where the log was cut off; see `Store.install`.
    if (bytes.length === 0) return
    const index = firstIndex + i
    if (index < last.index) continue
    const encoded = decodeEntry(bytes)
    assert(encoded !== undefined, 'a stored entry can be read')
    if (index === last.index) {
      assert(encoded.entry.term === last.term, 'the stored log continues the stored snapshot')
      continue
    }
    assert(index === log.last.index + 1, 'stored entries are consecutive')
    log.append(encoded.entry, encoded.bytes)
    yield 1
    if (encoded.commit >= index) continue
    log.restoredCommit = Math.max(log.restoredCommit, encoded.commit)
    const upTo = Math.min(encoded.commit, lastSilentIndex)
    if (copy.last.index < upTo) yield* replayTo(upTo, log, copy)
  }
}

/** How many stored entries precede those whose changes are emitted again. */
function countSilentlyReplayed(
  entries: readonly Uint8Array[],
  reemittedEntries = maxHistoryBatches,
): number {
  let count = entries.length
  let bytes = 0
  for (; count > 0 && entries.length - count < reemittedEntries; count--) {
    bytes += (entries[count - 1] as Uint8Array).length
    if (bytes > maxReemittedBytes) break
  }
  return count
}

/** Applies entries without emitting: no lease or watch exists yet. The entries stay in the log. */
function* replayTo(index: number, log: Log, copy: StateCopy): Sliced<void> {
  for (; copy.last.index < index; yield 1) {
    const entry = log.entry(copy.last.index + 1) as Entry
    if (copy.countImplied(entry) <= deletedKeysPerTurn) copy.apply(entry)
    else yield* copy.applyInSlices(entry, keysPerTurn)
    copy.takeNews()
    copy.takeLeaseEvents()
    log.applied(copy.last.index)
  }
}
