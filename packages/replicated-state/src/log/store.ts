/**
 * This peer's copy of all replicated data: the log, its durable part, and the state that its
 * committed entries describe. The store restores these after a restart, compacts the log behind a
 * snapshot, and installs the leader's snapshots.
 *
 * Invariant: applied ≤ committed ≤ last; only committed entries are applied, each once, in order.
 */
import { assert, type StorageRecord, type Stored } from '@quorate/kernel'
import type { ChangeBatch } from '../kv/edit.ts'
import type { Sliced } from '../kv/sliced.ts'
import { type SessionEvent, StateCopy } from '../kv/state-copy.ts'
import type { LeaseEvent } from '../leases/leases.ts'
import {
  deletedKeysPerTurn,
  entryOverheadBytes,
  keysPerTurn,
  type LimitsOf,
  maxMessagesInFlight,
  maxReplayedEntries,
  targetPartBytes,
} from '../limits.ts'
import type { Outbox } from '../outbox.ts'
import { Rope } from '../snapshot/rope.ts'
import { SnapshotStorage } from '../snapshot/storage.ts'
import { SnapshotWriter } from '../snapshot/writer.ts'
import { encodeEntry } from '../wire/entry-codec.ts'
import { type Entry, nowhere, type Position } from './entry.ts'
import type { Log } from './log.ts'
import { Persistence } from './persistence.ts'
import { restore } from './restart.ts'

/** When applied entries are dropped from the log. */
export interface Compaction {
  /** How many applied entries, and how many bytes of them, are kept for lagging followers. */
  readonly keptEntries: number
  readonly keptBytes: number
  /** The most keys to encode or decode in one event-loop iteration. @default 384 */
  readonly keysPerTurn?: number
  /** The most keys that sessions and subtrees lose in one event-loop iteration. @default 4,096 */
  readonly deletedKeysPerTurn?: number
  /** A larger snapshot is stored in parts of about this many bytes. @default 512 KiB */
  readonly partBytes?: number
  /** The approximate maximum number of entries after the stored snapshot. @default 131,072 */
  readonly replayedEntries?: number
  /** How many of the last entries a restart emits again, unless they are large. @default 4,096 */
  readonly retoldEntries?: number
}

/** A snapshot: the state as bytes, and the log position that it covers. */
export interface EncodedSnapshot {
  readonly last: Position
  readonly bytes: Rope
  readonly isExcerpt?: true
}

/** A restart applies its last entries before V8 has optimised that code. */
const restoredEntriesPerTurn = 512

/** A snapshot that is being written, and its purpose. */
interface PendingSnapshot {
  readonly writer: SnapshotWriter
  /**
   * One for a `follower` is sent. The others are stored, to compact or to recover from a full
   * disk.
   */
  readonly purpose: 'follower' | 'compaction' | 'resume'
}

export interface StoreOptions {
  readonly outbox: Outbox
  /** Receives each session event, after the key changes that came with it were emitted. */
  readonly onSessionEvent: (event: SessionEvent) => void
  readonly onLease?: (event: LeaseEvent) => void
  readonly restored: Stored | undefined
  readonly compaction: Compaction
  /** Whether persisted data survives a restart. Only then are snapshots worth writing. */
  readonly isDurable: boolean
  readonly limitsOf: LimitsOf | undefined
}

export class Store {
  readonly log: Log
  readonly persistence: Persistence
  /** The last ticket that is far back in its queue, and so may wait for a later sync (`releases.ts`). */
  farTicket = 0
  readonly #outbox: Outbox
  readonly #onSessionEvent: (event: SessionEvent) => void
  readonly #onLease: StoreOptions['onLease']
  readonly #compaction: Compaction
  readonly #isDurable: boolean
  /** Derives a copy's limits from its configuration. */
  readonly limitsOf: LimitsOf | undefined
  #copy: StateCopy
  #commitIndex: number
  #snapshotStorage: SnapshotStorage
  #followerSnapshot: EncodedSnapshot | undefined
  #pendingSnapshot: PendingSnapshot | undefined
  #storedSnapshotBytes: number
  /** The next entry, if it is being applied in slices. */
  #sliced: Sliced<ChangeBatch | undefined> | undefined
  /** Whether committed entries wait for `work`, because one turn's share of keys is used up. */
  #isBehind = false
  /** The last entry that storage held at the start. */
  #restoredIndex: number

  constructor(options: StoreOptions) {
    const { outbox, onSessionEvent, restored, compaction, isDurable, limitsOf } = options
    this.#outbox = outbox
    this.#onSessionEvent = onSessionEvent
    this.#onLease = options.onLease
    this.#compaction = compaction
    this.#isDurable = isDurable
    this.limitsOf = limitsOf
    const { log, copy, snapshotBytes } = restore(restored, options)
    this.log = log
    this.#copy = copy
    this.#commitIndex = copy.last.index
    this.#restoredIndex = log.last.index
    this.#storedSnapshotBytes = snapshotBytes
    this.persistence = new Persistence(outbox, this.log.last.index)
    this.#snapshotStorage = new SnapshotStorage(this.persistence, restored)
    if (restored !== undefined) this.#cutStoredLog(restored)
    // The bootstrap entry is committed: all initial voters agreed on it before it was written.
    if (this.log.term(1) === 0) this.commitTo(1)
    else this.commitTo(this.#commitIndex)
  }

  get copy(): StateCopy {
    return this.#copy
  }

  get commitIndex(): number {
    return this.#commitIndex
  }

  get appliedIndex(): number {
    return this.#copy.last.index
  }

  /** While syncs are put off, so are the answers. The usual limit would then hold up the releases. */
  get maxMessagesInFlight(): number {
    return this.farTicket > this.appliedIndex ? 4 * maxMessagesInFlight : maxMessagesInFlight
  }

  /** Whether the log has this entry, or the copy has passed the point where it could still commit. */
  hasReached({ term, index }: Position): boolean {
    const { last } = this.#copy
    return index <= last.index || term < last.term || this.log.term(index) === term
  }

  /** Appends an entry created by this peer, stamped with the current commit index. */
  append(entry: Entry): number {
    const { bytes } = this.log.append(entry, encodeEntry(entry, this.#commitIndex))
    const { index } = this.log.last
    this.persistence.add({ type: 'entry', index, bytes })
    return index
  }

  /**
   * Commits the entries up to `index`, and applies those that are not applied yet. If they delete
   * many keys, `work` applies the rest.
   */
  commitTo(index: number): boolean {
    if (index <= this.#commitIndex && this.appliedIndex >= this.#commitIndex) return false
    assert(index <= this.log.last.index, 'only entries that are held can be committed')
    this.#commitIndex = Math.max(this.#commitIndex, index)
    assert(!this.#copy.isExcerpt, 'no entry is applied to an excerpt')
    if (!this.#isBehind) this.#applyCommitted()
    return true
  }

  /**
   * Applies committed entries until one event-loop iteration's share of keys is deleted, or its share
   * of the restored entries. New entries have no such limit, or a busy peer could fall behind for good.
   */
  #applyCommitted(): void {
    const share = this.#compaction.deletedKeysPerTurn ?? deletedKeysPerTurn
    const pauseAt = this.appliedIndex + restoredEntriesPerTurn
    const last = Math.min(this.#commitIndex, pauseAt < this.#restoredIndex ? pauseAt : Infinity)
    for (let left = share; this.appliedIndex < last && left >= 0;) {
      const entry = this.log.entry(this.appliedIndex + 1) as Entry
      const count = this.#sliced === undefined ? this.#copy.countImplied(entry) : share + 1
      left -= count
      if (count <= share) {
        this.#onApplied(this.#copy.apply(entry))
        continue
      }
      this.#sliced ??= this.#copy.applyInSlices(entry, share)
      const slice = this.#sliced.next()
      if (slice.done !== true) break
      this.#sliced = undefined
      this.#onApplied(slice.value)
    }
    this.#isBehind = this.appliedIndex < this.#commitIndex
  }

  #onApplied(batch: ChangeBatch | undefined): void {
    this.log.applied(this.appliedIndex)
    if (batch !== undefined) this.#outbox.emit({ type: 'applied', batch })
    for (const event of this.#copy.takeNews()) this.#onSessionEvent(event)
    for (const event of this.#copy.takeLeaseEvents()) this.#onLease?.(event)
  }

  /**
   * The snapshot for a follower that is behind the start of the log; undefined while it is being
   * made. All followers that need one share it. A new one is made only when the log no longer
   * continues it, or when it ends before `minIndex`.
   */
  snapshotForFollower(minIndex = 0): EncodedSnapshot | undefined {
    const lastIndex = this.#followerSnapshot?.last.index ?? -1
    const isContinued = lastIndex >= Math.max(minIndex, this.log.base.index)
    if (!isContinued) {
      this.#followerSnapshot = undefined
      if (this.#pendingSnapshot === undefined) this.#make('follower')
    }
    return this.#followerSnapshot
  }

  /** Whether entries wait or a snapshot is being made, so that `work` has to be called repeatedly. */
  get isWorking(): boolean {
    return this.#isBehind || this.#pendingSnapshot !== undefined
  }

  /**
   * Whether snapshot work waits for the disk. It does not wait for a full disk, which gets no
   * parts.
   */
  get isWaiting(): boolean {
    const isPutting = this.#pendingSnapshot?.purpose === 'resume' || !this.persistence.isHeld
    return !this.#isBehind && isPutting && this.persistence.isStoringParts && !this.#isOutrun
  }

  /**
   * Whether the log has grown by more than the snapshot that is to replace it. With one part for each
   * disk write, a state of 100 MB would let large values add gigabytes to the log meanwhile.
   */
  get #isOutrun(): boolean {
    if (this.#pendingSnapshot?.purpose !== 'compaction') return false
    const { last, releasedBytes } = this.#pendingSnapshot.writer
    const grownBytes = this.log.bytesBetween(last.index, this.appliedIndex)
    return grownBytes > releasedBytes + this.#compaction.keptBytes / 4
  }

  get keysPerTurn(): number {
    return this.#compaction.keysPerTurn ?? keysPerTurn
  }

  get partBytes(): number {
    return this.#compaction.partBytes ?? targetPartBytes
  }

  /** Does one event-loop iteration's share of work. Waiting entries go before a snapshot. */
  work(): void {
    if (this.#isBehind) this.#applyCommitted()
    else this.#writeSnapshot()
  }

  #writeSnapshot(): void {
    if (this.#pendingSnapshot === undefined) return
    const { writer, purpose } = this.#pendingSnapshot
    writer.work()
    const { parts, isDone, last } = writer
    if (!isDone) {
      if (purpose !== 'follower') this.#snapshotStorage.put(parts)
      // A compaction never stores a part twice: whatever restarts the set of parts abandons it.
      if (purpose === 'compaction') writer.release()
      return
    }
    this.#pendingSnapshot = undefined
    if (purpose === 'follower') this.#followerSnapshot = { last, bytes: new Rope(parts) }
    else if (purpose === 'compaction') this.#compactBehind(writer)
    else this.#catchUp(writer)
  }

  #make(purpose: PendingSnapshot['purpose']): void {
    if (purpose !== 'follower') this.#snapshotStorage.begin()
    this.#pendingSnapshot = { purpose, writer: new SnapshotWriter(this.#copy, this) }
    this.#writeSnapshot()
  }

  /** Handles a full disk: stops writing, and abandons any snapshot that was meant for storage. */
  hold(): void {
    // A release that waits for its sync would otherwise count as neither written nor missed.
    this.persistence.flush(this.log.last.index)
    this.persistence.hold()
    if (this.#pendingSnapshot?.purpose !== 'follower') this.#pendingSnapshot = undefined
  }

  /**
   * Resumes writing when there is disk space again. It writes the current form of what changed in
   * the meantime: a snapshot if the log's base moved, and the entries that are not stored yet.
   */
  resume(): void {
    if (!this.persistence.isHeld) return
    if (this.persistence.missed?.isRebased !== true) this.#catchUp()
    else if (this.#pendingSnapshot?.purpose !== 'resume') this.#make('resume')
  }

  /** Writes the missed entries, after the writer's snapshot if the log's base moved. */
  #catchUp(writer?: SnapshotWriter): void {
    const { log, persistence } = this
    const { from } = persistence.release()
    if (writer !== undefined) {
      const { index } = writer.last
      // As in `install`: the stored entries from there on belong to another history.
      if (from <= index && index <= persistence.end) persistence.add(cutAt(index))
      this.#addSnapshot(writer.parts)
      persistence.add({ type: 'compact', upTo: log.base.index })
    }
    for (let index = Math.max(from, log.first); index <= log.last.index; index++) {
      const [encoded] = log.slice(index, 0, 1)
      if (encoded !== undefined) persistence.add({ type: 'entry', index, bytes: encoded.bytes })
    }
  }

  /** Drops the snapshot that was made for followers, because none needs it any more. */
  dropSnapshot(): void {
    this.#followerSnapshot = undefined
    if (this.#pendingSnapshot?.purpose === 'follower') this.#pendingSnapshot = undefined
  }

  /** Stores the parts read so far of a snapshot that is about to be installed. */
  prepare(parts: readonly Uint8Array[]): void {
    if (this.persistence.isHeld) return
    // There is only one set of parts for an unfinished snapshot, and this snapshot is newer.
    if (this.#pendingSnapshot?.purpose === 'compaction') this.#pendingSnapshot = undefined
    this.#snapshotStorage.put(parts)
  }

  /** Starts a new snapshot for the following `prepare` calls. */
  beginInstall(): void {
    if (this.#pendingSnapshot?.purpose === 'compaction') this.#pendingSnapshot = undefined
    this.#snapshotStorage.begin()
  }

  /** Installs the state that these snapshot parts hold. */
  install(copy: StateCopy, parts: readonly Uint8Array[]): void {
    const { last } = copy
    if (last.index <= this.#commitIndex) return
    const wasResuming = this.#pendingSnapshot?.purpose === 'resume'
    this.#pendingSnapshot = undefined
    const { log, persistence } = this
    const isContinued = log.term(last.index) === last.term
    if (!isContinued && log.last.index >= last.index) {
      // The log's tail belongs to another history. After a restart, it must not be mistaken for the
      // entries that follow the snapshot.
      persistence.add(cutAt(last.index))
    }
    // If the disk is full, only record the change: `resume` makes its own snapshot.
    if (!persistence.isHeld) this.#addSnapshot(parts)
    persistence.add({ type: 'compact', upTo: last.index })
    if (isContinued) log.compact(last.index)
    else {
      persistence.truncated(Math.min(log.base.index, last.index) + 1)
      log.reset(last, copy.configuration, copy.terms)
    }
    copy.keepReleased(this.#copy)
    this.#copy = copy
    this.#sliced = undefined
    this.#isBehind = false
    this.#commitIndex = last.index
    this.#followerSnapshot = undefined
    if (wasResuming) this.#make('resume')
  }

  /** Discards the log and the state. Durable storage keeps a copy of what it holds. */
  clear(): void {
    this.#restoredIndex = 0
    const wasResuming = this.#pendingSnapshot?.purpose === 'resume'
    const cluster = this.log.configuration?.foundingId
    if (this.#isDurable && cluster !== undefined) {
      this.persistence.setAside(cluster)
      this.#snapshotStorage = new SnapshotStorage(this.persistence, undefined)
      this.#storedSnapshotBytes = 0
    }
    this.log.reset(nowhere, undefined)
    this.persistence.truncated(1)
    this.#copy = new StateCopy(nowhere, this.limitsOf)
    this.#sliced = undefined
    this.#isBehind = false
    this.#commitIndex = 0
    this.#followerSnapshot = undefined
    this.#pendingSnapshot = undefined
    // The disk has space again, and only the dropped snapshot kept the writes on hold.
    if (wasResuming) this.#catchUp()
  }

  /** Drops applied entries beyond the kept tail, once there are twice as many. */
  compact(): void {
    const { keptEntries, keptBytes } = this.#compaction
    if (this.#pendingSnapshot !== undefined) return
    const { log, appliedIndex } = this
    const count = appliedIndex - log.base.index
    const bytes = log.bytesBetween(log.base.index, appliedIndex)
    if (count <= 2 * keptEntries && bytes <= 2 * keptBytes) return
    // A snapshot's cost grows with the state. Write one only when the log outweighs it, either in
    // bytes or in the time that a restart takes to replay it.
    const { replayedEntries = maxReplayedEntries } = this.#compaction
    if (this.#isDurable && bytes < this.#storedSnapshotBytes && count < replayedEntries) return
    if (this.#keptAt(appliedIndex) <= log.base.index) return
    // If the disk is full, the snapshot is made once there is space again.
    if (this.#isDurable && !this.persistence.isHeld) return this.#make('compaction')
    const kept = this.#keptAt(appliedIndex)
    this.persistence.add({ type: 'compact', upTo: kept })
    this.#cut(kept)
  }

  /**
   * The tail for lagging followers stays in memory only. After a restart, the snapshot covers it.
   */
  #compactBehind({ parts, last, releasedBytes }: SnapshotWriter): void {
    this.#addSnapshot(parts, releasedBytes)
    this.persistence.add({ type: 'compact', upTo: last.index })
    this.#cut(this.#keptAt(last.index))
  }

  /** Whether a compaction now would certainly keep the entries after `index`. */
  isKept(index: number): boolean {
    const { keptEntries, keptBytes } = this.#compaction
    const isFew = this.appliedIndex - index <= keptEntries
    return isFew && this.log.bytesBetween(index, this.appliedIndex) <= keptBytes
  }

  /** The index up to which the log may be dropped once a snapshot at `applied` exists. */
  #keptAt(applied: number): number {
    const { log } = this
    const upTo = this.#keepFrom(applied)
    const snapshot = this.#followerSnapshot
    if (snapshot === undefined || snapshot.last.index < log.base.index) return upTo
    // Keep the entries that a follower needs after the snapshot it is receiving, unless they grow
    // too large. A larger snapshot takes longer to send, so it gets a larger allowance.
    const count = applied - log.base.index
    const bytes = log.bytesBetween(log.base.index, applied) + count * entryOverheadBytes
    const maxBytes = 8 * this.#compaction.keptBytes + 2 * snapshot.bytes.length
    return bytes > maxBytes ? upTo : Math.min(upTo, snapshot.last.index)
  }

  #cut(kept: number): void {
    const { log } = this
    if (kept <= log.base.index) return
    log.compact(kept)
    // The log no longer continues this snapshot, so no follower can use it.
    if (this.#followerSnapshot !== undefined && this.#followerSnapshot.last.index < kept)
      this.#followerSnapshot = undefined
    this.#outbox.mark('log-compacted')
  }

  #addSnapshot(parts: readonly Uint8Array[], releasedBytes = 0): void {
    this.#storedSnapshotBytes = releasedBytes + new Rope(parts).length
    this.#snapshotStorage.finish(parts)
  }

  /** The highest index that may be dropped while the tail is kept. */
  #keepFrom(appliedIndex: number): number {
    const { keptEntries, keptBytes } = this.#compaction
    let low = Math.max(this.log.base.index, appliedIndex - keptEntries)
    let high = appliedIndex
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      if (this.log.bytesBetween(middle, appliedIndex) > keptBytes) low = middle + 1
      else high = middle
    }
    return low
  }

  /**
   * A crash may keep a snapshot but lose the compaction record that follows it. The stored entries
   * below the snapshot must then be dropped. Otherwise new entries would follow a gap, or follow
   * the truncation marker (see `install`) and be lost at the next restart.
   */
  #cutStoredLog({ firstIndex }: Stored): void {
    const { index } = this.log.base
    if (firstIndex <= index) this.persistence.add({ type: 'compact', upTo: index })
  }
}

/** An empty entry truncates the stored log at its index. */
function cutAt(index: number): StorageRecord {
  return { type: 'entry', index, bytes: new Uint8Array(0) }
}
