/**
 * The latest changes, for watches that resume from a cursor. Every write is recorded here and few
 * are ever read, so changes with small values are stored as page rows instead of objects.
 *
 * Invariant: it holds every change above `since`, in order.
 */
import type { Change, ChangeBatch } from '../kv/edit.ts'
import { maxPagedValueBytes, Page } from '../kv/page.ts'
import { Queue } from '../queue.ts'
import { bytesOf } from './feed.ts'

export interface HistoryBounds {
  readonly batches: number
  readonly bytes: number
}

const types = ['create', 'update', 'delete'] as const
const column = { type: 0, version: 1, revision: 2 }
const columns = Object.keys(column).length

export class WatchHistory {
  readonly #bounds: HistoryBounds
  /** For each change, its page and row; or the change itself, if it is large or has been read. */
  readonly #holders = new Queue<Page | Change>()
  readonly #rows = new Queue<number>()
  /** The size of each batch. */
  readonly #weights = new Queue<number>()
  /** The `relisted` paths of the batches that have some, by revision. */
  readonly #relisted = new Map<number, readonly string[]>()
  #page = new Page(columns)
  #bytes = 0
  #since: number

  constructor(since: number, bounds: HistoryBounds) {
    this.#since = since
    this.#bounds = bounds
  }

  get since(): number {
    return this.#since
  }

  add({ revision, changes, relisted }: ChangeBatch): void {
    // A change of a queue or of the root's data takes a revision, but changes no key.
    if (changes.length === 0) return
    let bytes = bytesOf(changes)
    for (const path of relisted ?? []) bytes += path.length + 64
    if (bytes > this.#bounds.bytes) return this.beginAt(revision)
    for (const change of changes) this.#keep(change)
    if (relisted !== undefined) this.#relisted.set(revision, relisted)
    this.#weights.push(bytes)
    this.#bytes += bytes
    while (this.#weights.length > this.#bounds.batches || this.#bytes > this.#bounds.bytes) {
      this.#dropOldest()
    }
  }

  /** Clears the history, which restarts at this revision. */
  beginAt(revision: number): void {
    this.#holders.clear()
    this.#rows.clear()
    this.#weights.clear()
    this.#relisted.clear()
    this.#bytes = 0
    this.#since = revision
  }

  /**
   * The batches after that revision, filtered to the wanted changes. An empty batch is omitted, unless
   * it has changed the children of `listed`.
   */
  after(
    revision: number,
    isWanted: (path: string) => boolean,
    listed?: string,
  ): readonly ChangeBatch[] {
    const batches: { revision: number; changes: Change[] }[] = []
    let from = this.#rows.length
    while (from > 0 && this.#revisionAt(from - 1) > revision) from--
    for (let at = from; at < this.#rows.length; at++) {
      const holder = this.#holders.at(at) as Page | Change
      const row = this.#rows.at(at) as number
      if (!isWanted(holder instanceof Page ? holder.path(row) : holder.path)) continue
      const change = holder instanceof Page ? changeAt(holder, row) : holder
      // Hundreds of watches may resume at once, so they all share this object.
      this.#holders.set(at, change)
      const last = batches.at(-1)
      if (last?.revision === change.revision) last.changes.push(change)
      else batches.push({ revision: change.revision, changes: [change] })
    }
    if (listed === undefined) return batches
    const known = new Set(batches.map((batch) => batch.revision))
    for (const [at, paths] of this.#relisted) {
      if (at > revision && !known.has(at) && paths.includes(listed)) {
        batches.push({ revision: at, changes: [] })
      }
    }
    return batches.sort((a, b) => a.revision - b.revision)
  }

  #keep(change: Change): void {
    const { path, value } = change
    if (value.length > maxPagedValueBytes) {
      this.#holders.push(change)
      this.#rows.push(0)
      return
    }
    if (!this.#page.hasSpaceFor(value)) this.#page = new Page(columns)
    const page = this.#page
    const row = page.add(path, value)
    page.setNumber(row, column.type, types.indexOf(change.type))
    page.setNumber(row, column.version, change.version)
    page.setNumber(row, column.revision, change.revision)
    this.#holders.push(page)
    this.#rows.push(row)
  }

  #dropOldest(): void {
    this.#bytes -= this.#weights.shift() as number
    this.#since = this.#revisionAt(0)
    this.#relisted.delete(this.#since)
    while (this.#rows.length > 0 && this.#revisionAt(0) === this.#since) {
      this.#holders.shift()
      this.#rows.shift()
    }
  }

  #revisionAt(position: number): number {
    const holder = this.#holders.at(position) as Page | Change
    if (!(holder instanceof Page)) return holder.revision
    return holder.number(this.#rows.at(position) as number, column.revision)
  }
}

function changeAt(page: Page, row: number): Change {
  return {
    type: types[page.number(row, column.type)] as Change['type'],
    path: page.path(row),
    value: page.value(row),
    version: page.number(row, column.version),
    revision: page.number(row, column.revision),
  }
}
