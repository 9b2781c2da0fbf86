/**
 * Tracks the store's contents and turns each write into one atomic batch. Truncation and compaction
 * delete in the same batch.
 *
 * A run is a record that holds consecutive entries of one write. A write that only appends stores
 * just its runs. Any other write also rewrites the meta record, last in the batch.
 *
 * A stored run is never read back or modified. If a later run starts inside it, the later entries
 * override the rest of it. A run is deleted once compaction has passed all its valid entries. Each
 * write deletes only a few, because a quiet cluster writes one run per entry, and deleting hundreds
 * of thousands at once would outlast a leader's lease.
 *
 * Invariant: runs are ordered by their first index. Runs awaiting deletion come first. Each other
 * run holds at least one entry of the log, and no index is missing from the log's first to its
 * last.
 */
import { assert, outlivesCluster, type StorageRecord } from '@quorate/kernel'
import { identityName } from '../identity.ts'
import { writtenFormat } from './formats.ts'
import { RecordBuffers } from './record-buffers.ts'
import {
  checksumOf,
  encodeMeta,
  encodeRun,
  encodeValueRecord,
  type Meta,
  metaKey,
  runKey,
  valueKey,
} from './records.ts'

/** A run ends at this size, so that loading can yield to the event loop between runs. */
const runBytes = 64 * 1_024

/** Maximum runs deleted per write, which takes about a millisecond. */
const maxRunsDropped = 256

export interface Put {
  readonly type: 'put'
  readonly key: Uint8Array
  readonly value: Uint8Array
}

export type Operation = Put | { readonly type: 'del'; readonly key: Uint8Array }

/** The contents of a loaded store. */
export interface Held {
  readonly storeId: string
  readonly values: Readonly<Record<string, number>>
  /** The sequence number of the last write. */
  readonly sequence: number
  /** The indexes of the entries; `last` is below `first` when there are none. */
  readonly first: number
  readonly last: number
  /** The first index and the checksum of each run. */
  readonly starts: readonly number[]
  readonly checksums: readonly number[]
  /** The number of leading runs that are fully compacted and await deletion. */
  readonly gone: number
}

/** A write that is being built. */
interface Draft {
  readonly operations: Operation[]
  /** The last entries of the log, which no run holds yet. */
  readonly entries: Uint8Array[]
  isAppending: boolean
}

export class BatchBuilder {
  readonly #storeId: string
  readonly #values: Map<string, number>
  readonly #starts: number[]
  readonly #checksums: number[]
  readonly #buffers = new RecordBuffers()
  #sequence: number
  #first: number
  #last: number
  /** The number of leading runs that await deletion. */
  #gone: number

  constructor(held: Held) {
    this.#storeId = held.storeId
    this.#values = new Map(Object.entries(held.values))
    this.#starts = [...held.starts]
    this.#checksums = [...held.checksums]
    this.#sequence = held.sequence
    this.#first = held.first
    this.#last = held.last
    this.#gone = held.gone
  }

  /** Creates the builder for an empty store. */
  static empty(storeId: string): BatchBuilder {
    const nothing = {
      values: {},
      sequence: 0,
      first: 1,
      last: 0,
      starts: [],
      checksums: [],
      gone: 0,
    }
    return new BatchBuilder({ storeId, ...nothing })
  }

  /** The sequence number of the last planned write. */
  get sequence(): number {
    return this.#sequence
  }

  /** Returns the batch for the next write. */
  plan(records: readonly StorageRecord[], maxDropped = maxRunsDropped): Operation[] {
    this.#sequence++
    // The first write creates the meta record.
    const draft: Draft = { operations: [], entries: [], isAppending: this.#sequence > 1 }
    for (const record of records) {
      if (record.type === 'entry') this.#entry(record.index, record.bytes, draft)
      else if (record.type === 'value') this.#value(record.name, record.bytes, draft)
      else if (record.type === 'compact') this.#compact(record.upTo, draft)
      else this.#clear(draft)
    }
    const { operations, entries, isAppending } = draft
    if (entries.length > 0) this.#addRuns(entries, operations)
    if (isAppending && entries.length > 0 && this.#gone === 0) return operations
    this.#dropCompacted(operations, maxDropped)
    operations.push({ type: 'put', key: metaKey, value: encodeMeta(this.#meta()) })
    return operations
  }

  /** Call when a batch is durable and nothing reads it any more. Later batches overwrite it. */
  release(operations: readonly Operation[]): void {
    for (const each of operations) if (each.type === 'put') this.#buffers.release(each.value)
  }

  #meta(): Meta {
    return {
      format: writtenFormat,
      storeId: this.#storeId,
      sequence: this.#sequence,
      first: this.#first,
      last: this.#last,
      oldestRun: this.#starts[0] ?? this.#first,
      firstRun: this.#starts[this.#gone] ?? this.#first,
      chain: this.#checksums.at(-1) ?? 0,
      values: Object.fromEntries(this.#values),
    }
  }

  #value(name: string, bytes: Uint8Array, draft: Draft): void {
    const key = valueKey(name)
    this.#values.set(name, this.#sequence)
    const value = encodeValueRecord(key, this.#sequence, bytes, this.#buffers.allocate)
    draft.operations.push({ type: 'put', key, value })
    draft.isAppending = false
  }

  #entry(index: number, bytes: Uint8Array, draft: Draft): void {
    const isPlaced = index >= this.#first && index <= this.#last + 1
    assert(isPlaced, 'an entry directly follows or replaces an existing one')
    if (index <= this.#last) this.#truncate(index, draft)
    draft.entries.push(bytes)
    this.#last = index
  }

  /**
   * Drops entries from `index` on. A run that starts earlier stays; the next run overrides its
   * tail.
   */
  #truncate(index: number, draft: Draft): void {
    const { entries, operations } = draft
    const firstOfWrite = this.#last + 1 - entries.length
    entries.length = Math.max(0, index - firstOfWrite)
    if (index >= firstOfWrite) return
    draft.isAppending = false
    while ((this.#starts.at(-1) ?? 0) >= index) {
      operations.push({ type: 'del', key: runKey(this.#starts.pop() as number) })
      this.#checksums.pop()
    }
  }

  #compact(upTo: number, draft: Draft): void {
    if (upTo < this.#first) return
    this.#first = upTo + 1
    this.#last = Math.max(this.#last, upTo)
    const left = Math.min(draft.entries.length, this.#last - upTo)
    draft.entries.splice(0, draft.entries.length - left)
    draft.isAppending = false
  }

  /** Deletes all that belongs to the cluster. Nothing can wait: the next log uses the same keys. */
  #clear(draft: Draft): void {
    const { operations } = draft
    for (const name of this.#values.keys()) {
      if (name === identityName || outlivesCluster(name)) continue
      this.#values.delete(name)
      operations.push({ type: 'del', key: valueKey(name) })
    }
    for (const start of this.#starts.splice(0)) operations.push({ type: 'del', key: runKey(start) })
    this.#checksums.length = 0
    this.#gone = 0
    this.#first = 1
    this.#last = 0
    draft.entries.length = 0
    draft.isAppending = false
  }

  #addRuns(entries: readonly Uint8Array[], operations: Operation[]): void {
    let from = 0
    let bytes = 0
    for (let at = 0; at < entries.length; at++) {
      bytes += (entries[at] as Uint8Array).length
      if (bytes < runBytes && at < entries.length - 1) continue
      const first = this.#last + 1 - entries.length + from
      this.#addRun(first, entries.slice(from, at + 1), operations)
      from = at + 1
      bytes = 0
    }
  }

  #addRun(first: number, entries: readonly Uint8Array[], operations: Operation[]): void {
    const before = this.#checksums.at(-1) ?? 0
    const run = { first, entries, sequence: this.#sequence, before }
    const value = encodeRun(run, this.#buffers.allocate)
    this.#starts.push(first)
    this.#checksums.push(checksumOf(value))
    operations.push({ type: 'put', key: runKey(first), value })
  }

  /** Deletes a limited number of fully compacted runs. Later writes delete the rest. */
  #dropCompacted(operations: Operation[], max: number): void {
    const starts = this.#starts
    while (this.#gone < starts.length) {
      const next = starts[this.#gone + 1] ?? this.#last + 1
      if (next > this.#first) break
      this.#gone++
    }
    const dropped = starts.splice(0, Math.min(this.#gone, max))
    for (const start of dropped) operations.push({ type: 'del', key: runKey(start) })
    this.#checksums.splice(0, dropped.length)
    this.#gone -= dropped.length
  }
}
