/**
 * The shared tree: keys with values, found by path. Parents are implicit: `/a/b` can exist without
 * `/a`, and `/a` then lists a child without being a key.
 *
 * Keys are kept in creation order. Log entries create them, so the order is part of the state and
 * equal on every peer. A snapshot of any size can therefore start without sorting.
 *
 * Invariant: no level is empty, and an ephemeral key has no children.
 */
import type { LogTime } from '../log/entry.ts'
import { ExpiryQueue } from './expiry-queue.ts'
import { type KeyList, KeyTable, type KeyValue } from './key-table.ts'
import { Level } from './level.ts'
import { parentOf, rootPath } from './paths.ts'

/** The approximate memory overhead of a node and of a key, excluding the path and the value. */
const nodeBytes = 256
const keyBytes = 256

export class Tree {
  readonly #expiries = new ExpiryQueue()
  readonly #keys = new KeyTable()
  readonly #levels = new Map<string, Level>()
  /** The number of the last sequential key. It is store-wide, so no name is ever reused. */
  sequence = 0
  #revision = 0
  /** The size of all nodes, excluding their keys. */
  #bytes = 0

  /** Grows by one with every change of the store. */
  get revision(): number {
    return this.#revision
  }

  set revision(revision: number) {
    this.#revision = revision
  }

  /** How many keys there are. */
  get size(): number {
    return this.#keys.size
  }

  /**
   * The approximate memory that the keys use. Each key counts its value plus 256 bytes. Each key
   * and each implicit parent also counts two bytes per path character plus 256 bytes. The total
   * depends only on the keys, so it is the same on every replica.
   */
  get bytes(): number {
    return this.#bytes + this.#keys.size * keyBytes + this.#keys.valueBytes
  }

  /** The key that expires first, and when. Ties are broken by path. */
  get nextExpiry(): { readonly path: string; readonly at: LogTime } | undefined {
    return this.#expiries.first
  }

  get(path: string): KeyValue | undefined {
    return this.#keys.get(path)
  }

  /** The sorted names one level below `path`, those of implicit parents included. */
  children(path: string): readonly string[] {
    return this.#levels.get(path)?.names ?? []
  }

  hasChildren(path: string): boolean {
    return this.#levels.has(path)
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
  entries(path: string, recursive: boolean): { revision: number; entries: readonly KeyValue[] } {
    const paths = [path]
    this.#collect(path, recursive, paths)
    const list = this.#keys.select(paths)
    let entries: readonly KeyValue[] | undefined
    return {
      revision: this.#revision,
      get entries() {
        entries ??= allOf(list)
        return entries
      },
    }
  }

  /** All current keys in canonical order, which is creation order. */
  keys(): readonly KeyValue[] {
    return allOf(this.list())
  }

  /** The same keys as `keys`, for callers that go through them incrementally. */
  list(): KeyList {
    return this.#keys.list()
  }

  /** Stores the key and returns its stored value. */
  put(key: KeyValue): Uint8Array {
    const { path, expiresAt } = key
    const { size } = this.#keys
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
   * depth the least recently changed first. A hundred thousand keys may be removed in one
   * event-loop iteration, so this drops whole levels, never joins or splits paths, and sorts by
   * numbers instead of names.
   */
  removeAll(path: string): readonly KeyValue[] {
    const byDepth: KeyValue[][] = []
    this.#detachSubtree(path, byDepth, 0)
    this.#prune(path)
    return byDepth.reverse().flatMap((keys) => keys.sort(byLastChange))
  }

  #detachSubtree(path: string, byDepth: KeyValue[][], depth: number): void {
    const key = this.#keys.remove(path)
    const level = this.#levels.get(path)
    if (key === undefined && level === undefined) return
    this.#bytes -= bytesOfNode(path)
    byDepth[depth] ??= []
    if (key !== undefined) {
      if (key.expiresAt !== undefined) this.#expiries.set(path, undefined)
      byDepth[depth].push(key)
    }
    if (level === undefined) return
    this.#levels.delete(path)
    for (const below of level.paths()) this.#detachSubtree(below, byDepth, depth + 1)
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
    for (let at = path; at !== rootPath; at = parentOf(at)) {
      const above = parentOf(at)
      const level = this.#levels.get(above)
      if (level !== undefined) return level.add(at)
      this.#weighNode(above, 1)
      this.#levels.set(above, new Level(at))
      if (this.#keys.has(above)) return
    }
  }

  /**
   * Unlists a path that is neither a key nor a parent, and any implicit parents that become empty.
   */
  #prune(path: string): void {
    for (let at = path; at !== rootPath; at = parentOf(at)) {
      if (this.#keys.has(at) || this.#levels.has(at)) return
      const above = parentOf(at)
      const level = this.#levels.get(above) as Level
      level.delete(at)
      if (!level.isEmpty) return
      this.#levels.delete(above)
      this.#weighNode(above, -1)
    }
  }

  #collect(path: string, recursive: boolean, paths: string[]): void {
    for (const name of this.children(path)) {
      const child = childOf(path, name)
      paths.push(child)
      if (recursive) this.#collect(child, recursive, paths)
    }
  }
}

function allOf(list: KeyList): readonly KeyValue[] {
  return Array.from({ length: list.length }, (_, position) => list.at(position))
}

function bytesOfNode(path: string): number {
  return 2 * path.length + nodeBytes
}

/** Keys with the same revision are ordered by path. */
function byLastChange(a: KeyValue, b: KeyValue): number {
  return a.revision - b.revision || (a.path < b.path ? -1 : 1)
}

function childOf(path: string, name: string): string {
  return path === rootPath ? `/${name}` : `${path}/${name}`
}
