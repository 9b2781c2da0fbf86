/**
 * The wait queue behind locks, semaphores and elections: sequential ephemeral keys below a folder,
 * served in log order.
 *
 * Safety: a grant depends only on earlier keys (`rules.ts`), which can only be removed. This
 * replica can therefore decide alone. What it has applied is committed. What it has not applied can
 * only remove a blocker or this contender's own key, which `Ticket.status` covers. No reply,
 * message order or remote clock matters.
 *
 * Fairness: the log assigns the numbers, and no contender is granted before those that block it.
 * A release causes no thundering herd: a waiter watches only the key that blocks it, and of the
 * waiters for a semaphore only the first of each process watches the folder (`permit-line.ts`).
 */
import { tracingChannel } from 'node:diagnostics_channel'
import { type AbortOptions, QuorateError, realTime } from 'quorate'
import { checkOptions, type RecipePeer } from '../arguments.ts'
import { Held } from '../ephemeral/held.ts'
import { makeOwnKey } from '../ephemeral/own-key.ts'
import { abandonOwnKey, removeOwnKey } from '../ephemeral/removal.ts'
import { permitsError } from '../errors.ts'
import { childNames } from '../values/child-names.ts'
import { retryWhileDiskFull } from '../values/outcomes.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { paceAbort } from '../waiting/pace.ts'
import { Wakeup } from '../waiting/wakeup.ts'
import { encodeTag, listContenders, type Nearest, nearestContenders, tagOf } from './contenders.ts'
import { hasOnlyContenders, permitCheck } from './permit-check.ts'
import { PlaceInLine } from './permit-line.ts'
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

export interface ForceReleaseOptions extends AbortOptions {
  /** Removes only this holder or waiter. @default all holders */
  readonly entry?: QueueEntry | undefined
}

export interface WaitQueueOptions {
  readonly folder: string
  readonly rules: Readonly<Record<string, Rule>>
  /** For a semaphore, the permit count on which all users must agree. */
  readonly permits?: { readonly name: string; readonly count: number }
}

/** A semaphore with more permits counts the earlier names instead of reading their keys. */
const maxPermitsRead = 8

/** `quorate/metrics` subscribes to this channel. Without a subscriber it only calls through. */
export const waitChannels = tracingChannel('quorate:lock-wait')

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
  acquire(mode: string, options: AbortOptions): Promise<Held> {
    const wait = { peer: this.#peer.id, mode }
    return waitChannels.tracePromise(() => this.#acquire(mode, options), wait)
  }

  async #acquire(mode: string, options: AbortOptions): Promise<Held> {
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
  async tryAcquire(mode: string, options: AbortOptions): Promise<Held | undefined> {
    checkOptions(options)
    const { signal } = options
    const { state } = this.#peer
    await state.sync({ signal })
    // This check usually settles it without a write.
    if (this.#isFull(mode)) return undefined
    for (;;) {
      const ownKey = await this.#enqueue(mode, signal)
      if (ownKey === undefined) continue
      if (this.#awaited(ownKey) === undefined) return new Held(this.#peer, ownKey)
      await unlessAborted(removeOwnKey(state, ownKey.path), signal)
      return undefined
    }
  }

  /** Lists all holders and waiters in arrival order. */
  async queue(options: AbortOptions): Promise<QueueEntry[]> {
    checkOptions(options)
    await this.#peer.state.sync(options)
    return this.localQueue()
  }

  /** Reads the queue from this replica. */
  localQueue(): QueueEntry[] {
    const places = this.#contenders().filter((place) => this.#exists(place))
    // The holders are the front of the queue, so a binary search finds the first waiter.
    let holders = 0
    for (let high = places.length; holders < high; ) {
      const middle = (holders + high) >> 1
      const rule = this.#rules.get((places[middle] as Contender).mode)
      if (rule?.(places.slice(0, middle)).length === 0) holders = middle + 1
      else high = middle
    }
    return places.map((place, i) => this.#entryOf(place, i < holders))
  }

  /** Reads the first contender, which is the holder, from this replica. */
  localHolder(): QueueEntry | undefined {
    const first = this.#first()
    return first && this.#entryOf(first, true)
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
      this.#contenders().findLast((place) => tagOf(local, place)?.attempt === attempt)?.path
    const ownKey = await makeOwnKey(this.#peer, { folder: this.#folder, mode, value, find }, signal)
    if (ownKey !== undefined) this.#checkPermits(ownKey)
    return ownKey
  }

  /**
   * Fails before creating a key if the first contender has a different permit count. Even a
   * short-lived key with the wrong count could make a correct contender fail.
   */
  async #comparePermits(signal: AbortSignal | undefined): Promise<void> {
    const { state } = this.#peer
    const errorOf = (first: Contender | undefined) =>
      this.#disagreement(first && tagOf(state.local, first)?.permits)
    const first = this.#first()
    if (first !== undefined && errorOf(first) === undefined) return
    // This replica may lag: the conflicting contender may have left, or a new one arrived.
    await state.sync({ signal })
    const refusal = errorOf(this.#first())
    if (refusal !== undefined) throw refusal
  }

  /**
   * Of two contenders that disagree, the later one in the log leaves. All earlier contenders are
   * checked, because the nearest one may agree and be about to leave for the same reason.
   */
  #checkPermits({ path }: OwnKey): void {
    if (this.#permits === undefined) return
    const check = permitCheck(this.#peer.state, this.#folder, this.#permits.count)
    const error = this.#disagreement(check.otherBefore(this.#nameOf(path)))
    if (error === undefined) return
    abandonOwnKey(this.#peer.state, path)
    throw error
  }

  /** `actual` is the number of permits that another contender expects. */
  #disagreement(actual: number | undefined): QuorateError | undefined {
    const permits = this.#permits
    if (permits === undefined || actual === undefined || actual === permits.count) return undefined
    return permitsError(permits.name, permits.count, actual)
  }

  /** Waits for the grant. Returns false if the session ends; rejects on abort or removal. */
  async #isGranted(ownKey: OwnKey, signal: AbortSignal | undefined): Promise<boolean> {
    const { state } = this.#peer
    const { path } = ownKey
    const wakeup = new Wakeup(state, signal)
    let wake = () => {}
    const place =
      this.#permits && new PlaceInLine(state, { folder: this.#folder, path }, () => wake())
    try {
      for (;;) {
        if (signal?.aborted) await paceAbort(signal)
        signal?.throwIfAborted()
        const { status } = ownKey
        if (status === 'session-over') return false
        if (status === 'removed') throw ownKey.reason(status)
        const awaited = this.#awaited(ownKey)
        if (awaited === undefined) return true
        await new Promise<void>((resolve, reject) => {
          wake = resolve
          // Watch this contender's key too, because it is deleted with the session.
          wakeup.change(place?.isFirst === false ? [path] : [path, awaited]).then(resolve, reject)
        })
      }
    } finally {
      wakeup.close()
      place?.leave()
    }
  }

  /** The path that must change before this contender is granted; undefined if it is granted. */
  #awaited({ path, mode }: OwnKey): string | undefined {
    if (this.#permits === undefined) return this.#blockers(mode, path)[0]?.path
    const { count: permits } = this.#permits
    const { state } = this.#peer
    const before = this.#nameOf(path)
    // Every contender has a name, so too few names prove a grant. A name need not be a contender.
    const { count } = childNames(state.local, this.#folder, { after: `${mode}-`, before, limit: 0 })
    if (count < permits) return undefined
    const isCertain =
      permits > maxPermitsRead && permitCheck(state, this.#folder, permits).isPlainUpTo(before)
    return isCertain || this.#blockers(mode, path).length > 0 ? this.#folder : undefined
  }

  /** Whether a new contender would have to wait. */
  #isFull(mode: string): boolean {
    const permits = this.#permits?.count ?? 0
    if (permits > maxPermitsRead) {
      const [last] = this.#nearest({ limit: 1 })
      if (last === undefined) return false
      const { state } = this.#peer
      const before = this.#nameOf(last.path)
      const range = { after: `${mode}-`, before, limit: 0 }
      if (childNames(state.local, this.#folder, range).count + 1 < permits) return false
      if (hasOnlyContenders(state, this.#folder, { permits, before })) return true
    }
    return this.#blockers(mode, undefined).length > 0
  }

  /** The blockers of the contender at `path`, or of a new contender. */
  #blockers(mode: string, path: string | undefined): readonly Contender[] {
    const before = this.#nearest({ limit: this.#permits?.count ?? 1, before: path })
    return this.#rules.get(mode)?.(before) ?? []
  }

  #first(): Contender | undefined {
    return this.#nearest({ limit: 1, isFromFront: true })[0]
  }

  #nearest(which: Omit<Nearest, 'modes'>): readonly Contender[] {
    return nearestContenders(this.#peer.state.local, this.#folder, { ...which, modes: this.#modes })
  }

  #nameOf(path: string): string {
    return path.slice(this.#folder.length + 1)
  }

  #contenders(): readonly Contender[] {
    return listContenders(this.#peer.state, this.#folder, this.#modes)
  }

  #exists({ path }: Contender): boolean {
    return this.#peer.state.local.get(path) !== undefined
  }

  #entryOf(place: Contender, isHolder: boolean): QueueEntry {
    const { path, mode } = place
    const tag = tagOf(this.#peer.state.local, place)
    return {
      path,
      isHolder,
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
