/**
 * The shared tree: keys with values, found by path. Parents are implicit: `/a/b` can exist without
 * `/a`, and `/a` then lists a child without being a key.
 *
 * Keys are kept in creation order. Log entries create them, so the order is part of the state and
 * equal on every peer. A snapshot of any size can therefore start without sorting.
 *
 * A large change is made in slices. Between two slices, every read returns the tree as it was before
 * the change, so the change still appears at once.
 *
 * Invariant: no level is empty, and an ephemeral key has no children.
 */
import type { LogTime } from '../log/entry.ts'
import { ExpiryQueue } from './expiry-queue.ts'
import { type KeyList, KeyTable, type KeyValue } from './key-table.ts'
import { Level, type Range } from './level.ts'
import { childOf, nameOf, parentOf, rootPath } from './paths.ts'
import { atOnce, type Sliced, sorted } from './sliced.ts'

/** The approximate memory overhead of a node and of a key, excluding the path and the value. */
const nodeBytes = 256
const keyBytes = 256

/** The tree before a sliced change. The maps hold only what the change has touched so far. */
interface Earlier {
  readonly revision: number
  readonly sequence: number
  readonly bytes: number
  readonly list: KeyList
  readonly keys: Map<string, KeyValue | undefined>
  readonly levels: Map<string, Level | undefined>
  readonly totals: Map<Level, number>
}

export class Tree {
  readonly #expiries = new ExpiryQueue<string>()
  readonly #keys = new KeyTable()
  readonly #levels = new Map<string, Level>()
  #sequence = 0
  #revision = 0
  /** The size of all nodes, excluding their keys. */
  #bytes = 0
  /** Set during a slice, so that each change first records what it replaces. */
  #recorded: Earlier | undefined
  /** Set between two slices. */
  #shown: Earlier | undefined

  /** The number of the last sequential key. It is store-wide, so no name is ever reused. */
  get sequence(): number {
    return this.#shown?.sequence ?? this.#sequence
  }

  set sequence(sequence: number) {
    this.#sequence = sequence
  }

  /** Grows by one with every change of the store. */
  get revision(): number {
    return this.#shown?.revision ?? this.#revision
  }

  set revision(revision: number) {
    this.#revision = revision
  }

  /** How many keys there are. */
  get size(): number {
    return this.#shown?.list.length ?? this.#keys.size
  }

  /**
   * The approximate memory that the keys use. Each key counts its value plus 256 bytes. Each key
   * and each implicit parent also counts two bytes per path character plus 256 bytes. The total
   * depends only on the keys, so it is the same on every copy.
   */
  get bytes(): number {
    return this.#shown?.bytes ?? this.#bytes + this.#keys.size * keyBytes + this.#keys.valueBytes
  }

  /** The key that expires first, and when. Ties are broken by path. */
  get nextExpiry(): { readonly path: string; readonly at: LogTime } | undefined {
    const { first } = this.#expiries
    return first && { path: first.key, at: first.at }
  }

  get(path: string): KeyValue | undefined {
    return this.#shown?.keys.has(path) ? this.#shown.keys.get(path) : this.#keys.get(path)
  }

  /** Whether the path is a key. It is cheaper than `get`. */
  has(path: string): boolean {
    return this.#shown === undefined ? this.#keys.has(path) : this.get(path) !== undefined
  }

  /** The sorted names one level below `path`, those of implicit parents included. */
  children(path: string, range: Range = {}): string[] {
    return this.pageOfChildPaths(path, ofPaths(path, range)).map(nameOf)
  }

  /** @internal Like `children`, but the results and the bounds are full paths. They are the tree's own strings, so looking them up is cheap. */
  pageOfChildPaths(path: string, range: Range): string[] {
    return this.#level(path)?.paths(range) ?? []
  }

  /** How many names one level below `path` lie between the bounds. */
  countChildren(path: string, range: Range = {}): number {
    return this.#level(path)?.count(ofPaths(path, range)) ?? 0
  }

  hasChildren(path: string): boolean {
    return this.#level(path) !== undefined
  }

  /** The full paths one level below `path`, sorted. Later changes do not affect them. */
  childPaths(path: string): Iterable<string> {
    return this.#level(path)?.copy() ?? []
  }

  /** How many keys and implicit parents are below `path`, at any depth. It takes constant time. */
  countBelow(path: string): number {
    const level = this.#level(path)
    return level === undefined ? 0 : (this.#shown?.totals.get(level) ?? level.total)
  }

  /** Whether `path`, which is not a key yet, would be below an ephemeral key. */
  isBelowEphemeral(path: string): boolean {
    if (this.#levels.has(path)) return false
    for (let at = parentOf(path); at !== rootPath; at = parentOf(at)) {
      const key = this.#keys.get(at)
      // No existing node has an ephemeral ancestor, so the nearest existing node decides.
      if (key !== undefined) return key.owner !== undefined
      if (this.#levels.has(at)) return false
    }
    return false
  }

  /**
   * The keys that a watch of `path` sees, with the current revision: the whole subtree, or the key
   * itself and its direct children. The key objects are built on first access, because thousands of
   * watches may resync at once and never read them.
   */
  entries(
    path: string,
    recursive: boolean,
  ): { revision: number; entries: readonly KeyValue[]; list: KeyList } {
    const paths = [path]
    this.#collect(path, recursive, paths)
    const list = this.select(paths)
    let entries: readonly KeyValue[] | undefined
    return {
      revision: this.revision,
      list,
      get entries() {
        entries ??= allOf(list)
        return entries
      },
    }
  }

  /** @internal The keys at these paths. It skips a path that is no key. */
  select(paths: readonly string[]): KeyList {
    return this.#keys.select(paths, this.#shown?.keys)
  }

  /** All current keys in canonical order, which is creation order. */
  keys(): readonly KeyValue[] {
    return allOf(this.list())
  }

  /** The same keys as `keys`, for callers that go through them incrementally. */
  list(): KeyList {
    return this.#shown?.list ?? this.#keys.list()
  }

  /**
   * Makes a change in slices of about `keys` keys, and pauses after each. During a pause, nothing
   * else may change the tree.
   */
  *inSlices<T>(change: Sliced<T>, keys: number): Sliced<T> {
    const { revision, sequence, bytes } = this
    const list = this.list()
    const touched = { keys: new Map(), levels: new Map(), totals: new Map() }
    const earlier: Earlier = { revision, sequence, bytes, list, ...touched }
    this.#recorded = earlier
    for (let done = 0; ;) {
      const step = change.next()
      if (step.done === true) {
        this.#recorded = undefined
        return step.value
      }
      done += step.value
      if (done < keys) continue
      this.#shown = earlier
      yield done
      this.#shown = undefined
      done = 0
    }
  }

  /** @internal */
  observe(observer: KeyTable['observer']): void {
    this.#keys.observer = observer
  }

  /** Stores the key and returns its stored value. */
  put(key: KeyValue): Uint8Array {
    const { path, expiresAt } = key
    const { size } = this.#keys
    if (this.#recorded !== undefined) this.#recordKey(path, this.#keys.get(path))
    const value = this.#keys.put(key)
    if (expiresAt !== undefined || this.#expiries.size > 0) this.#expiries.set(path, expiresAt)
    if (this.#keys.size === size || this.#levels.has(path)) return value
    this.#bytes += bytesOfNode(path)
    this.#join(path)
    return value
  }

  /** Returns the removed key. */
  remove(path: string): KeyValue | undefined {
    const before = this.#keys.remove(path)
    if (before === undefined) return undefined
    this.#recordKey(path, before)
    this.#weighNode(path, -1)
    this.#expiries.set(path, undefined)
    this.#prune(path)
    return before
  }

  /** Frees the memory of changed and removed keys. */
  clean(): void {
    this.#keys.clean()
  }

  /**
   * Removes the key at `path` and its subtree, and returns the keys: deepest first, and within one
   * depth the least recently changed first.
   */
  removeAll(path: string): readonly KeyValue[] {
    return atOnce(this.removingAll(path))
  }

  /** `removeAll` as work that can pause. It drops whole levels, and never joins or splits paths. */
  *removingAll(path: string): Sliced<readonly KeyValue[]> {
    let removed: readonly KeyValue[] = []
    const top = this.#levels.get(path)
    if (top !== undefined) this.#count(top.above, -top.total)
    for (let paths = [path]; paths.length > 0;) {
      const keys: KeyValue[] = []
      const below: string[] = []
      for (const each of paths) {
        this.#detach(each, keys, below)
        yield 1
      }
      removed = (yield* sorted(keys, byLastChange)).concat(removed)
      paths = below
    }
    this.#prune(path)
    return removed
  }

  /** Removes one node. Adds its key to `keys`, and its children's paths to `below`. */
  #detach(path: string, keys: KeyValue[], below: string[]): void {
    const key = this.#keys.remove(path)
    const level = this.#levels.get(path)
    if (key === undefined && level === undefined) return
    this.#bytes -= bytesOfNode(path)
    if (key !== undefined) {
      this.#recordKey(path, key)
      if (key.expiresAt !== undefined) this.#expiries.set(path, undefined)
      keys.push(key)
    }
    if (level === undefined) return
    this.#recordLevel(path)
    this.#levels.delete(path)
    for (const child of level.paths()) below.push(child)
  }

  #level(path: string): Level | undefined {
    return (this.#shown?.levels.has(path) ? this.#shown.levels : this.#levels).get(path)
  }

  #recordKey(path: string, key: KeyValue | undefined): void {
    const keys = this.#recorded?.keys
    if (keys?.has(path) === false) keys.set(path, key)
  }

  #recordLevel(path: string): void {
    const recorded = this.#recorded
    if (recorded === undefined || recorded.levels.has(path)) return
    const level = this.#levels.get(path)
    const copy = level?.copy()
    if (level && copy) copy.total = recorded.totals.get(level) ?? level.total
    recorded.levels.set(path, copy)
  }

  /** Adds to the totals of a level and of all levels above it. */
  #count(level: Level | undefined, nodes: number): void {
    const totals = this.#recorded?.totals
    for (let at = level; at !== undefined; at = at.above) {
      if (totals?.has(at) === false) totals.set(at, at.total)
      at.total += nodes
    }
  }

  /**
   * Accounts for a key or level added or removed at `path`. Together they are one node; the root is
   * free.
   */
  #weighNode(path: string, sign: 1 | -1): void {
    const isNode = this.#keys.has(path) || this.#levels.has(path)
    if (!isNode && path !== rootPath) this.#bytes += sign * bytesOfNode(path)
  }

  /** Lists a new node, and its parents up to the first one that is listed already. */
  #join(path: string): void {
    const above = parentOf(path)
    this.#recordLevel(above)
    let level = this.#levels.get(above)
    if (level === undefined) {
      this.#weighNode(above, 1)
      level = new Level(path)
      this.#levels.set(above, level)
      if (above !== rootPath) {
        if (!this.#keys.has(above)) this.#join(above)
        level.above = this.#levels.get(parentOf(above))
      }
    } else level.add(path)
    this.#count(level, 1)
  }

  /**
   * Unlists a path that is neither a key nor a parent, and any implicit parents that become empty.
   */
  #prune(path: string): void {
    for (let at = path; at !== rootPath; at = parentOf(at)) {
      if (this.#keys.has(at) || this.#levels.has(at)) return
      const above = parentOf(at)
      const level = this.#levels.get(above) as Level
      this.#recordLevel(above)
      level.delete(at)
      this.#count(level, -1)
      if (level.size > 0) return
      this.#levels.delete(above)
      this.#weighNode(above, -1)
    }
  }

  #collect(path: string, recursive: boolean, paths: string[]): void {
    for (const child of this.#level(path)?.paths() ?? []) {
      paths.push(child)
      if (recursive) this.#collect(child, recursive, paths)
    }
  }
}

function allOf(list: KeyList): readonly KeyValue[] {
  return Array.from({ length: list.length }, (_, position) => list.at(position))
}

/** What a key adds to `Tree.bytes`, without its implicit parents. */
export function bytesOfKey({ path, value }: KeyValue): number {
  return bytesOfNode(path) + keyBytes + value.length
}

function bytesOfNode(path: string): number {
  return 2 * path.length + nodeBytes
}

/** Keys with the same revision are ordered by path. */
function byLastChange(a: KeyValue, b: KeyValue): number {
  return a.revision - b.revision || (a.path < b.path ? -1 : 1)
}

/** Converts bounds from names to paths. */
function ofPaths(parent: string, { after, before, limit, reverse }: Range): Range {
  const pathOf = (name: string | undefined) => (name === undefined ? name : childOf(parent, name))
  return { after: pathOf(after), before: pathOf(before), limit, reverse }
}
