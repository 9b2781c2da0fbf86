/**
 * The wait queue behind locks, semaphores and elections: sequential ephemeral keys below a folder,
 * served in log order.
 *
 * Safety: a grant depends only on earlier keys (`rules.ts`), which can only be removed. This
 * replica can therefore decide alone. What it has applied is committed. What it has not applied can
 * only remove a blocker or this contender's own key, which `Ticket.standing` covers. No reply,
 * message order or remote clock matters.
 *
 * Fairness: the log assigns the numbers, and no contender is granted before those that block it.
 * Each waiter watches only the keys that its rule names, so a release causes no thundering herd.
 */
import { QuorateError, realTime, type Waiting } from 'quorate'
import { checkOptions, type RecipePeer } from '../arguments.ts'
import { Held } from '../ephemeral/held.ts'
import { makeOwnKey } from '../ephemeral/own-key.ts'
import { abandonOwnKey, removeOwnKey } from '../ephemeral/removal.ts'
import { permitsError } from '../errors.ts'
import { retryWhileDiskFull } from '../values/outcomes.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { Wakeup } from '../waiting/wakeup.ts'
import { encodeTag, listContenders, tagOf } from './contenders.ts'
import type { Contender, Rule } from './rules.ts'
import type { OwnKey } from './ticket.ts'

/** A holder or waiter, as recorded in the log. */
export interface QueueEntry {
  /** The path of its key, which `forceRelease` uses. */
  readonly path: string
  readonly isHolder: boolean
  /** What it holds or wants: `lock`, `read`, `write`, `permit` or `candidate`. */
  readonly mode: string
  /** Undefined if the key's value was overwritten. */
  readonly peer: { readonly id: string; readonly name: string } | undefined
  /** When it joined the queue, by that peer's wall clock. */
  readonly since: Date | undefined
}

export interface ForceReleaseOptions extends Waiting {
  /** Removes only this holder or waiter. @default all holders */
  readonly entry?: QueueEntry | undefined
}

export interface WaitQueueOptions {
  readonly folder: string
  readonly rules: Readonly<Record<string, Rule>>
  /** For a semaphore, the permit count on which all users must agree. */
  readonly permits?: { readonly name: string; readonly count: number }
}

export class WaitQueue {
  readonly #peer: RecipePeer
  readonly #folder: string
  readonly #rules: ReadonlyMap<string, Rule>
  readonly #modes: ReadonlySet<string>
  readonly #permits: WaitQueueOptions['permits']

  constructor(peer: RecipePeer, { folder, rules, permits }: WaitQueueOptions) {
    this.#peer = peer
    this.#folder = folder
    this.#rules = new Map(Object.entries(rules))
    this.#modes = new Set(this.#rules.keys())
    this.#permits = permits
  }

  /** Waits in the queue until granted. An aborted call leaves no key. */
  async acquire(mode: string, options: Waiting): Promise<Held> {
    checkOptions(options)
    const { signal } = options
    for (;;) {
      const ownKey = await retryWhileDiskFull(() => this.#enqueue(mode, signal), signal)
      if (ownKey === undefined) continue
      try {
        if (await this.#isGranted(ownKey, signal)) return new Held(this.#peer, ownKey)
      } catch (error) {
        abandonOwnKey(this.#peer.state, ownKey.path)
        throw error
      }
      // The session has ended. Rejoin at the end of the queue in the next one.
      abandonOwnKey(this.#peer.state, ownKey.path)
    }
  }

  /** Returns undefined, and leaves no key, if another contender blocks this one. */
  async tryAcquire(mode: string, options: Waiting): Promise<Held | undefined> {
    checkOptions(options)
    const { signal } = options
    const { state } = this.#peer
    await state.sync({ signal })
    // This check usually settles it without a write.
    if (this.#blockers(mode, this.#contenders()).length > 0) return undefined
    for (;;) {
      const ownKey = await this.#enqueue(mode, signal)
      if (ownKey === undefined) continue
      if (this.#blockersOf(ownKey).length === 0) return new Held(this.#peer, ownKey)
      await unlessAborted(removeOwnKey(state, ownKey.path), signal)
      return undefined
    }
  }

  /** Lists all holders and waiters in arrival order. */
  async queue(options: Waiting): Promise<QueueEntry[]> {
    checkOptions(options)
    await this.#peer.state.sync(options)
    return this.localQueue()
  }

  /** Reads the queue from this replica. */
  localQueue(): QueueEntry[] {
    const places = this.#contenders().filter((place) => this.#exists(place))
    return places.map((place, i) => this.#entryOf(place, places.slice(0, i)))
  }

  /** Reads the first contender, which is the holder, from this replica. */
  localHolder(): QueueEntry | undefined {
    const first = this.#contenders().find((place) => this.#exists(place))
    return first && this.#entryOf(first, [])
  }

  /** Removes the keys of other contenders and returns their entries. */
  async forceRelease(options: ForceReleaseOptions): Promise<QueueEntry[]> {
    checkOptions(options, 'entry')
    const { signal, entry } = options
    const queue = await this.queue({ signal })
    const chosen = queue.filter(({ path, isHolder }) =>
      entry === undefined ? isHolder : path === entry.path,
    )
    await Promise.all(chosen.map(({ path }) => this.#remove(path, signal)))
    return chosen
  }

  /** Adds this peer's key to the queue. Returns undefined if the session ended meanwhile. */
  async #enqueue(mode: string, signal: AbortSignal | undefined): Promise<OwnKey | undefined> {
    if (this.#permits !== undefined) await this.#comparePermits(signal)
    const { id, name } = this.#peer
    const permits = this.#permits?.count
    const value = (attempt: string) =>
      encodeTag({ attempt, peer: { id, name }, since: realTime.dateNow(), permits })
    const { local } = this.#peer.state
    const find = (attempt: string) =>
      this.#contenders().find((place) => tagOf(local, place)?.attempt === attempt)?.path
    const ownKey = await makeOwnKey(this.#peer, { folder: this.#folder, mode, value, find }, signal)
    if (ownKey !== undefined) this.#checkPermits(ownKey)
    return ownKey
  }

  /**
   * Fails before creating a key if the first contender has a different permit count. Even a
   * short-lived key with the wrong count could make a correct contender fail.
   */
  async #comparePermits(signal: AbortSignal | undefined): Promise<void> {
    const first = () => this.#contenders().slice(0, 1)
    const error = () => this.#disagreement(first())
    if (first().length > 0 && error() === undefined) return
    // This replica may lag: the conflicting contender may have left, or a new one arrived.
    await this.#peer.state.sync({ signal })
    const refusal = error()
    if (refusal !== undefined) throw refusal
  }

  /**
   * Of two contenders that disagree, the later one in the log leaves. All earlier contenders are
   * checked, because the nearest one may agree and be about to leave for the same reason.
   */
  #checkPermits({ path }: OwnKey): void {
    const error = this.#disagreement(this.#before(path))
    if (error === undefined) return
    abandonOwnKey(this.#peer.state, path)
    throw error
  }

  #disagreement(places: readonly Contender[]): QuorateError | undefined {
    const permits = this.#permits
    if (permits === undefined) return undefined
    const { local } = this.#peer.state
    for (const place of places) {
      const actual = tagOf(local, place)?.permits ?? permits.count
      if (actual !== permits.count) return permitsError(permits.name, permits.count, actual)
    }
    return undefined
  }

  /** Waits for the grant. Returns false if the session ends; rejects on abort or removal. */
  async #isGranted(ownKey: OwnKey, signal: AbortSignal | undefined): Promise<boolean> {
    const wakeup = new Wakeup(this.#peer.state, signal)
    try {
      for (;;) {
        signal?.throwIfAborted()
        const { status } = ownKey
        if (status === 'session-over') return false
        if (status === 'removed') throw ownKey.reason(status)
        const blockers = this.#blockersOf(ownKey)
        if (blockers.length === 0) return true
        // Watch this contender's key too, because it is deleted with the session.
        await wakeup.change([ownKey.path, ...blockers.map(({ path }) => path)])
      }
    } finally {
      wakeup.close()
    }
  }

  /** Returns the blockers of a ticket. The ticket must be valid, so that its key is listed. */
  #blockersOf({ path, mode }: OwnKey): readonly Contender[] {
    return this.#blockers(mode, this.#before(path))
  }

  #blockers(mode: string, before: readonly Contender[]): readonly Contender[] {
    const rule = this.#rules.get(mode)
    const blockers = rule?.(before) ?? []
    if (blockers.every((place) => this.#exists(place))) return blockers
    return rule?.(before.filter((place) => this.#exists(place))) ?? []
  }

  #before(path: string): readonly Contender[] {
    const places = this.#contenders()
    return places.slice(
      0,
      places.findIndex((place) => place.path === path),
    )
  }

  #contenders(): readonly Contender[] {
    return listContenders(this.#peer.state, this.#folder, this.#modes)
  }

  #exists({ path }: Contender): boolean {
    return this.#peer.state.local.get(path) !== undefined
  }

  #entryOf(place: Contender, before: readonly Contender[]): QueueEntry {
    const { path, mode } = place
    const tag = tagOf(this.#peer.state.local, place)
    return {
      path,
      isHolder: this.#blockers(mode, before).length === 0,
      mode,
      peer: tag?.peer,
      since: tag === undefined ? undefined : new Date(tag.since),
    }
  }

  async #remove(path: string, signal: AbortSignal | undefined): Promise<void> {
    try {
      await this.#peer.state.delete(path, { signal })
    } catch (error) {
      const isMissing = error instanceof QuorateError && error.code === 'ERR_QUORATE_KEY_MISSING'
      if (!isMissing) throw error
    }
  }
}
