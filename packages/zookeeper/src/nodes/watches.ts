/** Which connections watch which paths, and which of them an event reaches. */
import { type NodeEvent, parentOf, rootPath } from '@quorate/replicated-state'
import { charactersPerWatch, maxWatches, maxWatchesPerConnection } from '../limits.ts'
import { type Budget, costOfBytes, costs } from '../turns/budget.ts'

/** The kinds of watches, as bits. The first two fire once. */
export const watchKinds = { data: 1, children: 2, persistent: 4, recursive: 8, all: 15 } as const

const { data, children, persistent, recursive } = watchKinds

const kindsOfEvents: Record<NodeEvent['type'], number> = {
  created: data | persistent | recursive,
  changed: data | persistent | recursive,
  deleted: data | children | persistent | recursive,
  'children-changed': children | persistent,
}

export class Watches<Watcher> {
  readonly #byPath = new Map<string, Map<Watcher, number>>()
  readonly #byWatcher = new Map<Watcher, Set<string>>()
  /** The paths of removed watchers that `#byPath` still lists. */
  readonly #removed = new Map<Watcher, Iterator<string>>()
  #size = 0
  /** What counts towards `maxWatches`, the watches of removed watchers included. */
  #weight = 0
  #recursive = 0

  /** The number of pairs of a watcher and a path. */
  get size(): number {
    return this.#size
  }

  /** The number of watched paths. */
  get pathCount(): number {
    return this.#byPath.size
  }

  get isSwept(): boolean {
    return this.#removed.size === 0
  }

  countOf(watcher: Watcher): number {
    return this.#byWatcher.get(watcher)?.size ?? 0
  }

  /** Returns false, and adds nothing, if a limit is reached. */
  add(watcher: Watcher, path: string, kind: number): boolean {
    const held = this.kindsOf(watcher, path)
    const isFull = this.#weight >= maxWatches || this.countOf(watcher) >= maxWatchesPerConnection
    if (held === 0 && isFull) return false
    this.#set(watcher, path, held | kind)
    return true
  }

  kindsOf(watcher: Watcher, path: string): number {
    return this.#byPath.get(path)?.get(watcher) ?? 0
  }

  remove(watcher: Watcher, path: string, kinds: number): void {
    this.#set(watcher, path, this.kindsOf(watcher, path) & ~kinds)
  }

  /** No event reaches the watcher from now on, and it must add no watch. `sweep` frees the memory. */
  removeAll(watcher: Watcher): void {
    const paths = this.#byWatcher.get(watcher)
    this.#byWatcher.delete(watcher)
    if (paths === undefined || paths.size === 0) return
    this.#size -= paths.size
    this.#removed.set(watcher, paths.values())
  }

  /** Frees up to `count` watches of removed watchers. */
  sweep(count: number): void {
    let left = count
    for (const [watcher, paths] of this.#removed) {
      for (; left > 0; left--) {
        const next = paths.next()
        if (next.done === true) break
        this.#setByPath(watcher, next.value, 0)
      }
      if (left === 0) return
      this.#removed.delete(watcher)
    }
  }

  /** Returns each watcher that the event reaches once, and removes the one-shot watches that fired. */
  fire({ type, path }: NodeEvent, budget: Budget): Set<Watcher> {
    const reached = new Set<Watcher>()
    const fired = kindsOfEvents[type]
    for (const [watcher, kinds] of this.#watchersOf(path, budget)) {
      if ((kinds & fired) === 0 || this.#removed.has(watcher)) continue
      reached.add(watcher)
      this.remove(watcher, path, fired & (data | children))
    }
    if (this.#recursive === 0 || (fired & recursive) === 0) return reached
    for (let at = path; at !== rootPath;) {
      at = parentOf(at)
      for (const [watcher, kinds] of this.#watchersOf(at, budget)) {
        if ((kinds & recursive) !== 0 && !this.#removed.has(watcher)) reached.add(watcher)
      }
    }
    return reached
  }

  #watchersOf(path: string, budget: Budget): Iterable<[Watcher, number]> {
    const watchers = this.#byPath.get(path)
    // Hashing the path is several times cheaper than encoding it.
    budget.spend(costOfBytes(path.length / 8) + costs.item * (watchers?.size ?? 0))
    return watchers ?? []
  }

  #set(watcher: Watcher, path: string, kinds: number): void {
    const before = this.kindsOf(watcher, path)
    if (kinds === before || this.#removed.has(watcher)) return
    this.#size += Math.sign(kinds) - Math.sign(before)
    this.#setByPath(watcher, path, kinds)
    const paths = this.#byWatcher.get(watcher) ?? new Set<string>()
    if (kinds === 0) paths.delete(path)
    else this.#byWatcher.set(watcher, paths.add(path))
  }

  #setByPath(watcher: Watcher, path: string, kinds: number): void {
    const watchers = this.#byPath.get(path) ?? new Map<Watcher, number>()
    const before = watchers.get(watcher) ?? 0
    const weight = Math.max(1, Math.ceil(path.length / charactersPerWatch))
    this.#weight += weight * (Math.sign(kinds) - Math.sign(before))
    this.#recursive += Math.sign(kinds & recursive) - Math.sign(before & recursive)
    if (kinds !== 0) this.#byPath.set(path, watchers.set(watcher, kinds))
    else if (watchers.delete(watcher) && watchers.size === 0) this.#byPath.delete(path)
  }
}
