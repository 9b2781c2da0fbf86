/**
 * Serves watches from the batches that the local copy applies. Watches cause no network
 * messages, however many there are.
 *
 * With `recursive`, a watch of `path` sees every key of the subtree, including `path`. Otherwise it
 * sees the key at `path` and the keys directly below it. A name that is only the implicit parent of
 * a deeper key is not a key, so no change reports it. When it comes or goes, the watch gets a batch all
 * the same, whose changes may be empty.
 *
 * Invariant W1: a watch receives each matching change once, in revision order. When that is
 * impossible (the history is gone, a snapshot was installed, or the watch fell behind), it receives
 * one `resync` with the current state.
 */
import type { Change, ChangeBatch } from '../kv/edit.ts'
import { parentOf, rootPath } from '../kv/paths.ts'
import { maxHistoryBatches, maxHistoryBytes } from '../limits.ts'
import { WatchFeed, weighed } from './feed.ts'
import { WatchHistory } from './history.ts'
import { type Cursor, type ReadEntries, WatchQueue } from './queue.ts'

export interface WatchOptions {
  readonly path: string
  readonly recursive: boolean
  /** Where to start: with the next change, with the current state, or after a cursor. */
  readonly from: 'now' | 'snapshot' | Cursor
  /** How many batches may wait; never more than `maxWatchQueueBatches`, which is the default. */
  readonly limit?: number
}

export interface WatchHubOptions {
  /** The revision of the state at the start. */
  readonly revision: number
  readonly historyBatches?: number
  readonly historyBytes?: number
}

/** All watches of one path. */
interface Watched {
  readonly feed: WatchFeed
  readonly queues: Set<WatchQueue>
}

export class WatchHub {
  /** @internal Called when the copy has been replaced. */
  onInstalled: (() => void) | undefined
  readonly #history: WatchHistory
  #revision: number
  /** The id of the cluster, empty while it is not known, and its epoch. */
  #cluster = ''
  #epoch = 1
  /** Watches by path, so that a change finds its watches quickly however many there are. */
  readonly #direct = new Map<string, Watched>()
  readonly #recursive = new Map<string, Watched>()

  constructor({ revision, historyBatches, historyBytes }: WatchHubOptions) {
    this.#revision = revision
    this.#history = new WatchHistory(revision, {
      batches: historyBatches ?? maxHistoryBatches,
      bytes: historyBytes ?? maxHistoryBytes,
    })
  }

  /** The revision of the last batch. */
  get cursor(): Cursor {
    return { cluster: this.#cluster, epoch: this.#epoch, revision: this.#revision }
  }

  /** How many watches are open. */
  get size(): number {
    let size = 0
    for (const byPath of [this.#direct, this.#recursive]) {
      for (const { queues } of byPath.values()) size += queues.size
    }
    return size
  }

  /**
   * Sets the cluster's id and epoch once they are known. A watch that resumed from another
   * cluster's history must resync. After a forced recovery the id is new, so every watch must
   * resync.
   */
  joined(cluster: string, epoch = 1): void {
    this.#epoch = epoch
    if (cluster === this.#cluster) return
    this.#cluster = cluster
    for (const byPath of [this.#direct, this.#recursive]) {
      for (const { queues } of byPath.values()) for (const queue of queues) queue.joined(cluster)
    }
  }

  applied(batch: ChangeBatch): void {
    this.#revision = batch.revision
    this.#history.add(batch)
    if (this.#direct.size === 0 && this.#recursive.size === 0) return
    for (const [feed, changes] of this.#matches(batch)) feed.push(weighed(batch.revision, changes))
  }

  /**
   * Handles an installed snapshot, which hides the intermediate changes. A watch that resumed from
   * a later cursor has already seen more, and waits for the changes after that cursor. If the
   * revision has gone back, the history has been replaced, and all that was seen here is void.
   */
  installed(revision: number): void {
    const latest = Math.max(revision, this.#revision)
    this.#revision = revision
    this.#history.beginAt(revision)
    this.onInstalled?.()
    for (const byPath of [this.#direct, this.#recursive]) {
      for (const { queues } of byPath.values()) {
        for (const queue of queues) if (queue.after <= latest) queue.lose()
      }
    }
  }

  watch(options: WatchOptions, read: ReadEntries): WatchQueue {
    const { path, recursive, from } = options
    const byPath = recursive ? this.#recursive : this.#direct
    const watched = byPath.get(path) ?? { feed: new WatchFeed(), queues: new Set() }
    byPath.set(path, watched)
    const { feed, queues } = watched
    const queue = new WatchQueue({
      cluster: typeof from === 'string' ? this.#cluster : from.cluster,
      origin: () => this.cursor,
      limit: options.limit,
      read,
      after: typeof from === 'string' ? this.#revision : from.revision,
      feed,
      onClose: () => {
        queues.delete(queue)
        if (queues.size === 0) byPath.delete(path)
      },
    })
    queues.add(queue)
    if (from === 'snapshot') queue.lose()
    else if (from !== 'now') this.#resume(queue, options, from)
    return queue
  }

  #resume(queue: WatchQueue, { path, recursive }: WatchOptions, from: Cursor): void {
    // A peer without a copy cannot check the cursor yet, so it waits until it has one.
    const isOther = from.cluster !== this.#cluster || from.epoch !== this.#epoch
    if ((this.#cluster !== '' && isOther) || from.revision < this.#history.since) {
      queue.lose()
      return
    }
    const isWanted = (changed: string) => isSeen(changed, path, recursive)
    const listed = recursive ? undefined : path
    for (const batch of this.#history.after(from.revision, isWanted, listed)) queue.resume(batch)
  }

  /** For each watched path that the batch affects, the changes that its watches see. */
  #matches({ changes, relisted }: ChangeBatch): Map<WatchFeed, readonly Change[]> {
    const matches = new Map<WatchFeed, Change[]>()
    const match = (watched: Watched | undefined, change: Change) => {
      if (watched === undefined) return
      const matching = matches.get(watched.feed)
      if (matching === undefined) matches.set(watched.feed, [change])
      else matching.push(change)
    }
    // Consecutive changes often have the same parent.
    let parent: string | undefined
    let above: readonly Watched[] = []
    for (const change of changes) {
      match(this.#direct.get(change.path), change)
      match(this.#recursive.get(change.path), change)
      const at = parentOf(change.path)
      if (at !== parent) above = this.#above(at)
      parent = at
      for (const watched of above) match(watched, change)
    }
    for (const path of relisted ?? []) {
      const feed = this.#direct.get(path)?.feed
      if (feed !== undefined && !matches.has(feed)) matches.set(feed, [])
    }
    return matches
  }

  /** The watches that see whatever changes directly below that path. */
  #above(parent: string): readonly Watched[] {
    const above = [this.#direct.get(parent), this.#recursive.get(parent)]
    for (let at = parent; at !== rootPath && this.#recursive.size > 0;) {
      at = parentOf(at)
      above.push(this.#recursive.get(at))
    }
    return above.filter((watched) => watched !== undefined)
  }
}

/** Whether a watch of `watched` sees changes of the key at `path`. */
export function isSeen(path: string, watched: string, recursive: boolean): boolean {
  if (path === watched) return true
  if (!recursive) return parentOf(path) === watched
  return watched === rootPath || path.startsWith(`${watched}/`)
}
