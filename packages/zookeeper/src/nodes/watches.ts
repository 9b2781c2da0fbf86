/** Which connections watch which paths, and which of them an event reaches. */
import { type NodeEvent, parentOf, rootPath } from '@quorate/replicated-state'
import { maxWatches, maxWatchesPerConnection } from '../limits.ts'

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
  #size = 0
  #recursive = 0

  /** The number of pairs of a watcher and a path. */
  get size(): number {
    return this.#size
  }

  /** Returns false, and adds nothing, if a limit is reached. */
  add(watcher: Watcher, path: string, kind: number): boolean {
    const held = this.kindsOf(watcher, path)
    const count = this.#byWatcher.get(watcher)?.size ?? 0
    if (held === 0 && (this.#size >= maxWatches || count >= maxWatchesPerConnection)) return false
    this.#set(watcher, path, held | kind)
    return true
  }

  kindsOf(watcher: Watcher, path: string): number {
    return this.#byPath.get(path)?.get(watcher) ?? 0
  }

  remove(watcher: Watcher, path: string, kinds: number): void {
    this.#set(watcher, path, this.kindsOf(watcher, path) & ~kinds)
  }

  removeAll(watcher: Watcher): void {
    for (const path of this.#byWatcher.get(watcher) ?? []) this.#set(watcher, path, 0)
    this.#byWatcher.delete(watcher)
  }

  /** Returns each watcher that the event reaches once, and removes the one-shot watches that fired. */
  fire({ type, path }: NodeEvent): Set<Watcher> {
    const reached = new Set<Watcher>()
    const fired = kindsOfEvents[type]
    for (const [watcher, kinds] of this.#byPath.get(path) ?? []) {
      if ((kinds & fired) === 0) continue
      reached.add(watcher)
      this.remove(watcher, path, fired & (data | children))
    }
    if (this.#recursive === 0 || (fired & recursive) === 0) return reached
    for (let at = path; at !== rootPath; ) {
      at = parentOf(at)
      for (const [watcher, kinds] of this.#byPath.get(at) ?? []) {
        if ((kinds & recursive) !== 0) reached.add(watcher)
      }
    }
    return reached
  }

  #set(watcher: Watcher, path: string, kinds: number): void {
    const before = this.kindsOf(watcher, path)
    if (kinds === before) return
    this.#size += Math.sign(kinds) - Math.sign(before)
    this.#recursive += Math.sign(kinds & recursive) - Math.sign(before & recursive)
    const watchers = this.#byPath.get(path) ?? new Map<Watcher, number>()
    const paths = this.#byWatcher.get(watcher) ?? new Set<string>()
    if (kinds !== 0) {
      this.#byPath.set(path, watchers.set(watcher, kinds))
      this.#byWatcher.set(watcher, paths.add(path))
      return
    }
    paths.delete(path)
    watchers.delete(watcher)
    if (watchers.size === 0) this.#byPath.delete(path)
  }
}
