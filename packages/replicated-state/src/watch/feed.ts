/**
 * The undelivered changes for all watches of one path. They are stored once, however many watches
 * there are, and only while some watch is behind. A change does no work for watches that are
 * already behind, so a burst of changes does not stall a peer with thousands of watches.
 */
import { SlabAllocator } from '@quorate/kernel'
import type { Change, ChangeBatch } from '../kv/edit.ts'
import { maxPagedValueBytes } from '../kv/page.ts'
import { maxLimits, maxWatchQueueBatches, maxWatchQueueBytes } from '../limits.ts'
import { Queue } from '../queue.ts'

/** A watch, as its feed sees it. */
export interface Reader {
  /** Only changes after this revision are delivered. */
  readonly after: number
  /** Called when there is something to take and there was nothing before. */
  readonly onReady: (() => void) | undefined
  /** Called when the next batch for this watch has been dropped. */
  lose: () => void
}

/** A batch with its approximate memory use. */
export interface WeighedBatch extends ChangeBatch {
  readonly bytes: number
}

/** A queued value retains its whole slab, so slabs are only a few times a buffer's overhead. */
const values = new SlabAllocator(1_024)

/**
 * Weighs a batch and copies its paged values, because a slow watch would otherwise retain a whole
 * page for each. Deleting a whole subtree or session is already slow, so such a batch is not copied
 * and its pages count toward its weight instead.
 */
export function weighed(revision: number, changes: readonly Change[]): WeighedBatch {
  const bytes = bytesOf(changes)
  if (changes.length > maxLimits.transactionSteps) {
    return { revision, changes, bytes: Math.max(bytes, heldBy(changes)) }
  }
  const own = changes.map((change) => {
    const { type, path, value, version } = change
    if (value.length > maxPagedValueBytes) return change
    return { type, path, value: values.copy(value), version, revision }
  })
  return { revision, changes: own, bytes }
}

function heldBy(changes: readonly Change[]): number {
  const buffers = new Set<ArrayBufferLike>()
  for (const { value } of changes) buffers.add(value.buffer)
  return [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0)
}

export function bytesOf(changes: readonly Change[]): number {
  let bytes = 64
  for (const { path, value } of changes) bytes += path.length + value.length + 64
  return bytes
}

export class WatchFeed {
  /** The watches that have taken every batch. */
  readonly #upToDate = new Set<Reader>()
  /** For each other watch, the position of its next batch. */
  readonly #behind = new Map<Reader, number>()
  readonly #batches = new Queue<WeighedBatch>()
  #bytes = 0
  /** The position of the oldest batch. */
  #first = 0

  get #end(): number {
    return this.#first + this.#batches.length
  }

  push(batch: WeighedBatch): void {
    const woken = [...this.#upToDate].filter(({ after }) => after < batch.revision)
    for (const reader of woken) {
      this.#upToDate.delete(reader)
      this.#behind.set(reader, this.#end)
    }
    if (this.#behind.size === 0) return
    this.#batches.push(batch)
    this.#bytes += batch.bytes
    this.#limit()
    for (const reader of woken) reader.onReady?.()
  }

  /** The next batch for that watch; undefined if it is up to date. */
  take(reader: Reader): WeighedBatch | undefined {
    const place = this.#behind.get(reader)
    if (place === undefined) return undefined
    const batch = this.#batches.at(place - this.#first)
    if (place + 1 === this.#end) this.follow(reader)
    else this.#behind.set(reader, place + 1)
    return batch
  }

  /** How many batches wait for that watch. */
  waiting(reader: Reader): number {
    return this.#end - (this.#behind.get(reader) ?? this.#end)
  }

  /** Marks the watch as up to date, so that it receives the changes from now on. */
  follow(reader: Reader): void {
    this.leave(reader)
    this.#upToDate.add(reader)
  }

  /** Removes the watch from the feed, and returns whether it was up to date. */
  leave(reader: Reader): boolean {
    this.#behind.delete(reader)
    if (this.#behind.size === 0) this.#forget(this.#end)
    return this.#upToDate.delete(reader)
  }

  /**
   * Bounds the queue. A watch that cannot keep up resyncs instead of retaining all past changes.
   */
  #limit(): void {
    const first = this.#first
    while (
      this.#batches.length > maxWatchQueueBatches ||
      (this.#bytes > maxWatchQueueBytes && this.#batches.length > 1)
    ) {
      this.#forget(this.#first + 1)
    }
    if (this.#first === first) return
    let needed = this.#end
    for (const [reader, place] of this.#behind) {
      if (place < this.#first) reader.lose()
      else needed = Math.min(needed, place)
    }
    this.#forget(needed)
  }

  /** Drops the batches before that position. */
  #forget(place: number): void {
    while (this.#first < place) {
      this.#bytes -= this.#batches.shift()?.bytes ?? 0
      this.#first++
    }
  }
}
