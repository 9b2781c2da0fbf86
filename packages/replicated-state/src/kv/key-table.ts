/**
 * The keys by path, in creation order. Keys with small values are stored in pages, as in RAMCloud's
 * log-structured memory (Rumble et al., FAST 2014). A change adds a row to the newest page, and the
 * remaining keys of a mostly outdated page move there too. The object for such a key is built on
 * demand.
 *
 * Invariant: current keys fill at least `minUsedShare` of each page, unless the page is the
 * newest or waits for `clean`, which frees such pages faster than new ones are written.
 */
import type { LogTime, SessionHandle } from '../log/entry.ts'
import { maxPagedValueBytes, maxRowsPerPage, Page } from './page.ts'

/** An immutable version of a key; a change replaces it. The value belongs to the copy. */
export interface KeyValue {
  readonly path: string
  readonly value: Uint8Array
  /** 1 when created, one more with every change. */
  readonly version: number
  /** The store-wide revision of the last change. */
  readonly revision: number
  /** The session that an ephemeral key belongs to. */
  readonly owner: SessionHandle | undefined
  /** Whether the key is deleted when the last key below it is. */
  readonly isContainer: boolean
  /** The key is deleted this many milliseconds of log time after its last change. */
  readonly ttlMs: number | undefined
  /** The log time after which the key is deleted. */
  readonly expiresAt: LogTime | undefined
}

/** The keys at one point in time. Later changes do not affect the list. */
export interface KeyList {
  readonly length: number
  at: (position: number) => KeyValue
}

/** A page number and a row packed into one number, or the key itself if its value is large. */
type Place = number | KeyValue

type Pages = readonly (Page | undefined)[]

/** In the owner and time columns, 0 means none. */
const column = { version: 0, revision: 1, owner: 2, isContainer: 3, ttlMs: 4, expiresAt: 5 }
const columns = Object.keys(column).length

/** A higher share would save memory, but move more keys for each change. */
const minUsedShare = 0.4

/** A large value that fills this much of its frame or entry stays there, shared with the log. */
const minBufferShare = 15 / 16

/** How many pages any change may compact, however little it wrote: a millisecond at most. */
const cleanedPages = 4

/** This many sparse pages may wait. Keys that change often then leave them without being moved. */
const maxWaitingPages = 2

export class KeyTable {
  /** Gets each version of a key when it is added (1) and when it is removed or replaced (-1). */
  observer: ((key: KeyValue, sign: 1 | -1) => void) | undefined
  readonly #places = new Map<string, Place>()
  readonly #pages: (Page | undefined)[] = [new Page(columns)]
  /** For each page, the weight of its current rows. */
  readonly #used: number[] = [0]
  /** Unused page numbers. */
  readonly #free: number[] = []
  /** Pages with too few current rows. */
  readonly #sparse = new Set<number>()
  #newest = 0
  /** How many pages were started since the last `clean`. */
  #begun = 0
  #valueBytes = 0

  get size(): number {
    return this.#places.size
  }

  /** The total size of all values. */
  get valueBytes(): number {
    return this.#valueBytes
  }

  has(path: string): boolean {
    return this.#places.has(path)
  }

  get(path: string): KeyValue | undefined {
    const place = this.#places.get(path)
    return place === undefined ? undefined : keyAt(this.#pages, place)
  }

  /** Lists all keys without allocating an object for each. */
  list(): KeyList {
    const places = [...this.#places.values()]
    const pages = [...this.#pages]
    return { length: places.length, at: (position) => keyAt(pages, places[position] as Place) }
  }

  /**
   * Lists those of the paths that are keys. The list retains only their pages. A path in `instead`
   * is looked up there.
   */
  select(paths: readonly string[], instead?: ReadonlyMap<string, KeyValue | undefined>): KeyList {
    const places = paths
      .map((path) => (instead?.has(path) ? instead : this.#places).get(path))
      .filter((place) => place !== undefined)
    const holders = places.map((place) =>
      typeof place === 'number' ? pageAt(this.#pages, place) : place,
    )
    return listOf(holders, places)
  }

  /** Returns the stored value. The given one may be a view into a whole network frame. */
  put(key: KeyValue): Uint8Array {
    const { path, value } = key
    const before = this.#places.get(path)
    // The map keeps the first string of a path, so a row with the new one would hold a second copy.
    const kept = typeof before === 'number' ? pageAt(this.#pages, before).path(rowOf(before)) : path
    if (before !== undefined) this.#release(before)
    const place = value.length > maxPagedValueBytes ? withOwnValue(key) : this.#write(key, kept)
    this.#places.set(path, place)
    this.#valueBytes += value.length
    this.observer?.(keyAt(this.#pages, place), 1)
    if (typeof place !== 'number') return place.value
    return pageAt(this.#pages, place).value(rowOf(place))
  }

  /** Returns the removed key. */
  remove(path: string): KeyValue | undefined {
    const place = this.#places.get(path)
    if (place === undefined) return undefined
    const key = keyAt(this.#pages, place)
    this.#places.delete(path)
    this.#release(place)
    return key
  }

  /**
   * Compacts sparse pages. Call it after a group of changes, so keys deleted together are not
   * moved.
   */
  clean(): void {
    const share = cleanedPages + 2 * this.#begun
    for (let left = share; left > 0 && this.#sparse.size > maxWaitingPages; left--) {
      const [oldest] = this.#sparse
      this.#evacuate(oldest as number)
    }
    this.#begun = 0
  }

  #drop(number: number): void {
    this.#sparse.delete(number)
    this.#pages[number] = undefined
    this.#free.push(number)
  }

  #evacuate(number: number): void {
    const page = this.#pages[number] as Page
    for (let row = 0; row < page.rows; row++) {
      const path = page.path(row)
      const place = placeOf(number, row)
      if (this.#places.get(path) !== place) continue
      this.#places.set(path, this.#write(keyIn(page, row)))
    }
    this.#drop(number)
  }

  #write(key: KeyValue, path = key.path): number {
    if (!(this.#pages[this.#newest] as Page).hasSpaceFor(key.value)) this.#startPage()
    const page = this.#pages[this.#newest] as Page
    const row = page.add(path, key.value)
    page.setNumber(row, column.version, key.version)
    page.setNumber(row, column.revision, key.revision)
    page.setNumber(row, column.owner, key.owner ?? 0)
    page.setNumber(row, column.isContainer, key.isContainer ? 1 : 0)
    page.setNumber(row, column.ttlMs, key.ttlMs ?? 0)
    page.setNumber(row, column.expiresAt, key.expiresAt ?? 0)
    this.#use(this.#newest, page.weightOf(row))
    return placeOf(this.#newest, row)
  }

  #startPage(): void {
    const full = this.#newest
    this.#newest = this.#free.pop() ?? this.#pages.length
    this.#pages[this.#newest] = new Page(columns)
    this.#used[this.#newest] = 0
    this.#begun++
    this.#use(full, 0)
  }

  #release(place: Place): void {
    this.observer?.(keyAt(this.#pages, place), -1)
    if (typeof place !== 'number') {
      this.#valueBytes -= place.value.length
      return
    }
    const page = pageAt(this.#pages, place)
    this.#valueBytes -= page.valueBytes(rowOf(place))
    this.#use(numberOf(place), -page.weightOf(rowOf(place)))
  }

  #use(number: number, weight: number): void {
    const used = (this.#used[number] as number) + weight
    this.#used[number] = used
    if (number === this.#newest) return
    const page = this.#pages[number] as Page
    if (used === 0) this.#drop(number)
    else if (used < minUsedShare * page.weight) this.#sparse.add(number)
  }
}

function listOf(holders: readonly (Page | KeyValue)[], places: readonly Place[]): KeyList {
  const at = (position: number) => {
    const holder = holders[position] as Page | KeyValue
    return holder instanceof Page ? keyIn(holder, rowOf(places[position] as number)) : holder
  }
  return { length: holders.length, at }
}

function keyAt(pages: Pages, place: Place): KeyValue {
  return typeof place === 'number' ? keyIn(pageAt(pages, place), rowOf(place)) : place
}

function keyIn(page: Page, row: number): KeyValue {
  return {
    path: page.path(row),
    value: page.value(row),
    version: page.number(row, column.version),
    revision: page.number(row, column.revision),
    owner: page.number(row, column.owner) || undefined,
    isContainer: page.number(row, column.isContainer) === 1,
    ttlMs: page.number(row, column.ttlMs) || undefined,
    expiresAt: page.number(row, column.expiresAt) || undefined,
  }
}

/** Input bytes never change, so only a view that would retain a much larger buffer needs a copy. */
function withOwnValue(key: KeyValue): KeyValue {
  const { value } = key
  const isMostOfBuffer = value.length >= minBufferShare * value.buffer.byteLength
  return isMostOfBuffer ? key : { ...key, value: new Uint8Array(value) }
}

function placeOf(number: number, row: number): number {
  return number * maxRowsPerPage + row
}

function numberOf(place: number): number {
  return Math.floor(place / maxRowsPerPage)
}

function rowOf(place: number): number {
  return place % maxRowsPerPage
}

function pageAt(pages: Pages, place: number): Page {
  return pages[numberOf(place)] as Page
}
