/** One watch's undelivered changes: its position in the feed that all watches of its path share. */
import type { Change, ChangeBatch } from '../kv/edit.ts'
import type { KeyList, KeyValue } from '../kv/key-table.ts'
import type { Sliced } from '../kv/sliced.ts'
import { Queue } from '../queue.ts'
import type { Reader, WatchFeed } from './feed.ts'

/** A position in the history of changes. It has no meaning in another cluster or epoch. */
export interface Cursor {
  /** The id of the cluster (`foundingId`). */
  readonly cluster: string
  readonly epoch: number
  readonly revision: number
}

export type WatchBatch =
  | { readonly type: 'changes'; readonly cursor: Cursor; readonly changes: readonly Change[] }
  | { readonly type: 'resync'; readonly cursor: Cursor; readonly entries: readonly KeyValue[] }

/** Returns the matching keys and their revision, as `tree.entries(path, recursive)` does. */
export type ReadEntries = () => {
  readonly revision: number
  readonly entries: readonly KeyValue[]
  /** The same keys, for a reader that goes through them incrementally. */
  readonly list?: KeyList
  /** Finds the keys in slices. Set instead of `list` if even listing them would take long. */
  readonly gather?: () => Sliced<readonly KeyValue[]>
}

interface WatchQueueOptions {
  /** The id of the cluster that `after` belongs to. If empty, any cluster matches. */
  readonly cluster: string
  /** The cluster and epoch that the delivered changes come from. */
  readonly origin: () => Pick<Cursor, 'cluster' | 'epoch'>
  /** How many batches may wait; undefined: as many as the feed keeps. */
  readonly limit: number | undefined
  readonly read: ReadEntries
  /** Only changes after this revision are delivered. */
  readonly after: number
  readonly feed: WatchFeed
  readonly onClose: () => void
}

type ResyncSource = Pick<ReturnType<ReadEntries>, 'list' | 'gather'>

const sources = new WeakMap<WatchBatch, ResyncSource>()

/** The ways to the keys of a resync that do not build all of `entries` at once. */
export function keysOfResync(batch: WatchBatch): ResyncSource {
  return sources.get(batch) ?? {}
}

export class WatchQueue implements Reader {
  readonly #options: WatchQueueOptions
  /** The batches between the resume cursor and the creation of this watch. */
  readonly #past = new Queue<ChangeBatch>()
  #after: number
  #cluster: string
  #isLost = false
  #isClosed = false
  /** Called when there is something to take and there was nothing before. */
  onReady: (() => void) | undefined

  constructor(options: WatchQueueOptions) {
    this.#options = options
    this.#after = options.after
    this.#cluster = options.cluster
    options.feed.follow(this)
  }

  /** The revision up to which changes have been delivered. */
  get after(): number {
    return this.#after
  }

  /** The next batch to deliver; undefined if there is none now. */
  take(): WatchBatch | undefined {
    if (this.#isClosed) return undefined
    const { origin, feed, limit } = this.#options
    const { epoch } = origin()
    const cluster = origin().cluster || this.#cluster
    if (this.#isLost || (limit !== undefined && feed.waiting(this) > limit)) {
      const state = this.#startOver()
      const batch: WatchBatch = {
        type: 'resync',
        cursor: { cluster, epoch, revision: state.revision },
        get entries() {
          return state.entries
        },
      }
      sources.set(batch, state)
      return batch
    }
    const batch = this.#past.shift() ?? feed.take(this)
    if (batch === undefined) return undefined
    const { revision, changes } = batch
    this.#after = revision
    return { type: 'changes', cursor: { cluster, epoch, revision }, changes }
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#past.clear()
    this.#options.feed.leave(this)
    this.onReady = undefined
    this.#options.onClose()
  }

  /** Called by the hub with a batch that follows the cursor and precedes the feed's batches. */
  resume(batch: ChangeBatch): void {
    this.#past.push(batch)
  }

  /** Called by the hub with the id of the cluster that batches come from. */
  joined(cluster: string): void {
    const isOther = this.#cluster !== '' && this.#cluster !== cluster
    this.#cluster = cluster
    if (isOther) this.lose()
  }

  /** Schedules a resync, because the next changes are unknown or were dropped. */
  lose(): void {
    if (this.#isLost) return
    this.#isLost = true
    const isUnseen = this.#options.feed.leave(this) && this.#past.length === 0
    this.#past.clear()
    if (isUnseen) this.onReady?.()
  }

  #startOver(): ReturnType<ReadEntries> {
    const { read, feed } = this.#options
    const state = read()
    this.#isLost = false
    this.#past.clear()
    // Skip batches still in flight whose changes this state already includes.
    this.#after = state.revision
    feed.follow(this)
    return state
  }
}
