/**
 * W1: a watch sees each matching change once, in revision order, or an explicit resync. Watchers
 * open and close at random. Some are slow, some have a small queue, and some resume after a restart
 * from where the previous process run stopped. A watch that is not recursive also gets a batch when
 * a deeper key adds or removes a child, and gets no other batch without changes.
 */
import {
  type Change,
  type Cursor,
  type KeyValue,
  parentOf,
  type WatchBatch,
  type WatchQueue,
} from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { describeChange, textOf } from '../../workload/history.ts'
import type { Oracle } from '../oracle.ts'
import { ChildLists } from './child-lists.ts'

const watched = ['/', '/a', '/a/1', '/b', '/e', '/e/1', '/n', '/n/x', '/n/z', '/k/c', '/q']
const watchersPerRun = 3

interface Watcher {
  readonly run: ProcessRun
  readonly path: string
  readonly recursive: boolean
  readonly queue: WatchQueue
  readonly slownessMs: number
  /** The cursor that it resumed from. */
  readonly resumedAt: Cursor | undefined
  /** The last revision that it has received; undefined before the first snapshot. */
  position: number | undefined
  isDraining: boolean
}

/** Where a watcher stopped when its process ended, so that the next process run can resume. */
interface Bookmark {
  readonly path: string
  readonly recursive: boolean
  readonly cursor: Cursor
}

export class Watches implements Observer {
  readonly #simulation: Simulation
  #oracle: Oracle
  #lists: ChildLists
  readonly #watchers = new Set<Watcher>()
  readonly #bookmarks = new Map<string, Bookmark[]>()

  constructor(simulation: Simulation, oracle: Oracle) {
    this.#simulation = simulation
    this.#oracle = oracle
    this.#lists = new ChildLists(oracle)
  }

  /** Compares all later changes with this cluster's history. */
  follow(oracle: Oracle): void {
    this.#oracle = oracle
    this.#lists = new ChildLists(oracle)
  }

  readonly onStart = (run: ProcessRun): void => {
    const { world } = this.#simulation
    for (const bookmark of this.#bookmarks.get(run.name) ?? []) {
      world.after(world.between(10, 3_000), () => this.#open(run, bookmark))
    }
    this.#bookmarks.delete(run.name)
    for (let i = 0; i < watchersPerRun; i++) {
      world.after(world.between(10, 20_000), () => this.#open(run))
    }
  }

  readonly onEnd = (run: ProcessRun): void => {
    const bookmarks: Bookmark[] = []
    for (const watcher of this.#watchers) {
      if (watcher.run !== run) continue
      this.#watchers.delete(watcher)
      const { path, recursive, position, resumedAt } = watcher
      if (position === undefined) continue
      const known = run.host.cluster.watches.cursor
      // A process that never joined a cluster received nothing and has no cursor of its own.
      const cursor = known.cluster === '' ? (resumedAt ?? known) : known
      bookmarks.push({ path, recursive, cursor: { ...cursor, revision: position } })
    }
    this.#bookmarks.set(run.name, bookmarks)
  }

  readonly onVerdict = (): void => {
    for (const watcher of this.#watchers) {
      this.#drain(watcher)
      const { run, position, path } = watcher
      const { revision } = run.host.cluster.state.tree
      if (position === undefined) continue
      for (let missed = Math.max(position, this.#oracle.base) + 1; missed <= revision; missed++) {
        if (!this.#isDue(watcher, missed)) continue
        const text = `the watch of ${path} at ${run.name} never received revision ${missed}`
        this.#simulation.report('W1', text)
      }
    }
  }

  #open(run: ProcessRun, bookmark?: Bookmark): void {
    const { world } = this.#simulation
    run.process.arrive('stream', () => {
      const path = bookmark?.path ?? world.pick(watched)
      const recursive = bookmark?.recursive ?? world.chance(0.5)
      const { watches, state } = run.host.cluster
      const kind = world.chance(0.5) ? ('now' as const) : ('snapshot' as const)
      const from = bookmark?.cursor ?? kind
      const options = { path, recursive, from, ...(world.chance(0.3) ? { limit: 3 } : {}) }
      const queue = watches.watch(options, () => state.tree.entries(path, recursive))
      const position =
        bookmark?.cursor.revision ?? (kind === 'now' ? state.tree.revision : undefined)
      const slownessMs = world.chance(0.3) ? 3_000 : 20
      const resumedAt = bookmark?.cursor
      const opened = { run, path, recursive, queue, slownessMs, resumedAt }
      const watcher = { ...opened, position, isDraining: false }
      this.#watchers.add(watcher)
      this.#simulation.count(bookmark === undefined ? 'watch-opened' : 'watch-resumed')
      queue.onReady = () => this.#drainSoon(watcher)
      this.#drainSoon(watcher)
      if (world.chance(0.3)) world.after(world.between(1_000, 20_000), () => this.#close(watcher))
    })
  }

  #close(watcher: Watcher): void {
    watcher.run.process.arrive('stream', () => {
      watcher.queue.close()
      this.#watchers.delete(watcher)
    })
  }

  #drainSoon(watcher: Watcher): void {
    if (watcher.isDraining) return
    watcher.isDraining = true
    const { world } = this.#simulation
    world.after(world.between(0, watcher.slownessMs), () => {
      watcher.run.process.arrive('stream', () => {
        watcher.isDraining = false
        this.#drain(watcher)
      })
    })
  }

  #drain(watcher: Watcher): void {
    if (!this.#watchers.has(watcher)) return
    for (let batch = watcher.queue.take(); batch !== undefined; batch = watcher.queue.take()) {
      this.#check(watcher, batch)
    }
  }

  #check(watcher: Watcher, batch: WatchBatch): void {
    const { revision } = batch.cursor
    const { position } = watcher
    if (batch.type === 'resync') this.#checkResync(watcher, revision, batch.entries)
    else if (position === undefined) this.#broken(watcher, `receives changes before its snapshot`)
    else this.#checkChanges(watcher, position, revision, batch.changes)
    watcher.position = revision
    this.#simulation.count(`watch-${batch.type}`)
  }

  #checkChanges(
    watcher: Watcher,
    position: number,
    revision: number,
    changes: readonly Change[],
  ): void {
    if (revision <= position) {
      this.#broken(watcher, `receives revision ${revision} after ${position}`)
    }
    for (let missed = Math.max(position, this.#oracle.base) + 1; missed < revision; missed++) {
      if (this.#isDue(watcher, missed)) {
        this.#broken(watcher, `receives revision ${revision} but skipped ${missed}`)
      }
    }
    if (!this.#isDue(watcher, revision)) this.#broken(watcher, `wakes for revision ${revision}`)
    const reported = changes.map(describeChange).join()
    const expected = this.#matching(watcher, revision).map(describeChange).join()
    if (reported !== expected) this.#broken(watcher, `receives ${reported} instead of ${expected}`)
  }

  #checkResync(watcher: Watcher, revision: number, entries: readonly KeyValue[]): void {
    const { position } = watcher
    if (position !== undefined && revision < position) {
      this.#broken(watcher, `goes back from revision ${position} to ${revision} by a resync`)
    }
    const tree = this.#oracle.treeAt(revision, (path) => isSeen(watcher, path))
    const expected = [...tree.values()].map(describeKey).sort().join()
    const reported = entries.map(describeKey).sort().join()
    if (reported !== expected)
      this.#broken(watcher, `resyncs to ${reported} instead of ${expected}`)
  }

  #isDue(watcher: Watcher, revision: number): boolean {
    if (this.#matching(watcher, revision).length > 0) return true
    return !watcher.recursive && this.#lists.hasChanged(watcher.path, revision)
  }

  #matching(watcher: Watcher, revision: number): Change[] {
    const changes = this.#oracle.at(revision)?.batch.changes ?? []
    return changes.filter(({ path }) => isSeen(watcher, path))
  }

  #broken({ run, path, recursive }: Watcher, text: string): void {
    const kind = recursive ? 'recursive watch' : 'watch'
    this.#simulation.report('W1', `the ${kind} of ${path} at ${run.name} ${text}`)
  }
}

function isSeen({ path: watchedPath, recursive }: Watcher, path: string): boolean {
  if (path === watchedPath) return true
  if (!recursive) return parentOf(path) === watchedPath
  return watchedPath === '/' || path.startsWith(`${watchedPath}/`)
}

function describeKey({ path, value, version, revision }: Change | KeyValue): string {
  return `${path} = ${textOf(value)} v${version} r${revision}`
}
