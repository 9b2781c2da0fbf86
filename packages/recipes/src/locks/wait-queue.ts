/**
 * The wait queue behind locks, semaphores and elections: sequential ephemeral keys below a folder,
 * served in log order.
 *
 * Safety: a grant depends only on earlier keys (`rules.ts`), which can only be removed. This
 * copy can therefore decide alone. What it has applied is committed. What it has not applied can
 * only remove a blocker or this contender's own key, which `Ticket.status` covers. No reply,
 * message order or remote clock matters. A key whose owner has released it counts as removed before
 * that commits (`log/releases.ts` in replicated-state).
 *
 * Fairness: the log assigns the numbers, and no contender is granted before those that block it.
 * `overload/` decides only when a call gets its key, and which call of this peer a key serves.
 * A release causes no thundering herd: a waiter watches only the key that blocks it, and of the
 * waiters for a semaphore only the first of each process watches the folder (`permit-line.ts`).
 *
 * A lock of several names joins all their queues in one transaction. Two callers are then in the
 * same order in every queue that they share, so they cannot deadlock. All keys also have one
 * revision, and so one fencing token that is valid for each lock. Taking the locks one by one would
 * give no such token.
 */
import { tracingChannel } from 'node:diagnostics_channel'
import type { AbortOptions } from '@quorate/peer'
import { checkOptions, type RecipePeer } from '../arguments.ts'
import { Held } from '../ephemeral/held.ts'
import { takeTicket } from '../ephemeral/take-ticket.ts'
import type { Ticket } from '../ephemeral/ticket.ts'
import { retryWhileDiskFull, unlessRefused } from '../keys/outcomes.ts'
import { deferWrite } from '../peer/deferred-writes.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { untilSlice } from '../waiting/time-slices.ts'
import { Waiter } from '../waiting/waiter.ts'
import { encodeTag, isContending, listContenders, nearestContenders, tagOf } from './contenders.ts'
import { recordGrant } from './grant-time.ts'
import { admissionOf } from './overload/admission.ts'
import type { WaitingCall } from './overload/call.ts'
import { type CallLine, callLineOf, type Grant } from './overload/call-line.ts'
import { type QueueEntry, queueEntry } from './queue-entry.ts'
import type { QueueRule } from './queue-rule.ts'
import { type Contender, countHolders } from './rules.ts'

export interface ForceReleaseOptions extends AbortOptions {
  /** Removes only this holder or waiter. @default all holders */
  readonly entry?: QueueEntry | undefined
}

/** Returns the folders in which a caller queues: distinct, and at least one. */
export type Folders = (signal: AbortSignal | undefined) => string[] | Promise<string[]>

/** The options of a call, which are valid. */
export interface Wait extends Omit<WaitingCall, 'askedAt'> {
  /** Aborts the signal of the result without releasing it. */
  readonly cutOff?: AbortSignal
}

/** The request for one ticket. */
interface Call {
  readonly folders: readonly string[]
  readonly mode: string
  readonly signal: AbortSignal | undefined
  /** Set if the call has a limit on its wait. */
  readonly line?: CallLine | undefined
}

/** `quorate/metrics` subscribes to this channel. Without a subscriber it only calls through. */
const waitChannels = tracingChannel('quorate:lock-wait')

export class WaitQueue {
  readonly #peer: RecipePeer
  readonly #folders: Folders
  readonly #rule: QueueRule
  /** The folders of the latest wait. */
  #awaitedFolders: readonly string[] = []

  constructor(peer: RecipePeer, folders: Folders, rule: QueueRule) {
    this.#peer = peer
    this.#folders = folders
    this.#rule = rule
  }

  /** Waits in the queue until granted. An aborted call leaves no key. */
  acquire(mode: string, wait: Wait): Promise<Held> {
    const context = { peer: this.#peer.id, mode }
    return waitChannels.tracePromise(() => this.#acquire(mode, wait), context)
  }

  async #acquire(mode: string, wait: Wait): Promise<Held> {
    const peer = this.#peer
    const asked = { ...wait, askedAt: peer.jobs.time.performanceNow() }
    const onQueued = await admissionOf(peer).enter(asked)
    try {
      const signal = wait.timer?.with(wait.signal) ?? wait.signal
      const waiting = { ...asked, signal }
      const folders = await this.#folders(signal)
      this.#awaitedFolders = folders
      signal?.throwIfAborted()
      const line = callLineOf(peer, `${mode}/${this.#rule.permits}${folders.join('\n')}`)
      const granted = line.join(waiting, (signal, onWritten) =>
        this.#queueUp({ folders, mode, signal, line: wait.mayGiveUp ? line : undefined }, [
          onQueued,
          onWritten,
        ]),
      )
      if (line.isBacklogged) onQueued()
      const ticket = await granted
      const held = new Held(peer, ticket, wait.cutOff)
      recordGrant(peer, ticket, held, waiting.askedAt)
      return held
    } finally {
      onQueued()
    }
  }

  async #queueUp(call: Call, onQueued: readonly (() => void)[]): Promise<Grant> {
    const enqueue = async () => {
      try {
        const ticket = await this.#enqueue(call)
        // Admitting the next call before this one has had its slice would build up a backlog here.
        await untilSlice(this.#peer.jobs.time)
        return ticket
      } finally {
        for (const tell of onQueued) tell()
      }
    }
    for (;;) {
      const ticket = await retryWhileDiskFull(enqueue, call.signal)
      if (ticket === undefined) continue
      try {
        if (call.line !== undefined && this.#followsOverload(call, ticket)) call.line.takeTurns()
        const grant = await this.#grantOf(call, ticket)
        if (grant !== undefined) return grant
      } catch (error) {
        ticket.abandon()
        throw error
      }
      // The session has ended. Rejoin at the end of the queue in the next one.
      ticket.abandon()
    }
  }

  /** Returns undefined, and leaves no key, if another contender blocks this one. */
  async tryAcquire(mode: string, wait: Wait): Promise<Held | undefined> {
    const { timer, cutOff } = wait
    const { time } = this.#peer.jobs
    const leave = await admissionOf(this.#peer).enter({ ...wait, askedAt: time.performanceNow() })
    try {
      const signal = timer?.with(wait.signal) ?? wait.signal
      const call = { folders: await this.#folders(signal), mode, signal }
      await this.#peer.state.sync({ signal })
      if (this.#peer.state.releases.isBehind && this.#awaited(call).length > 0)
        await this.#peer.state.releases.catchUp(signal)
      // This check usually settles it without a write.
      if (this.#awaited(call).length > 0) return undefined
      for (;;) {
        const ticket = await this.#enqueue(call)
        if (ticket === undefined) continue
        if (this.#awaited(call, ticket).length === 0) return new Held(this.#peer, ticket, cutOff)
        await unlessAborted(ticket.remove(), signal)
        return undefined
      }
    } finally {
      leave()
    }
  }

  /** Lists all holders and waiters of each folder in arrival order. */
  async queue(options: AbortOptions): Promise<QueueEntry[]> {
    checkOptions(options)
    const folders = await this.#folders(options.signal)
    await this.#peer.state.sync(options)
    const list = () => folders.flatMap((folder) => this.#localQueue(folder))
    const { releases } = this.#peer.state
    if (releases.isBehind && list().length > 0) await releases.catchUp(options.signal)
    return list()
  }

  /** Reads the first contender, which is the holder, from this peer's copy. */
  localHolder(folder: string): QueueEntry | undefined {
    const front = { modes: this.#rule.modes, limit: 1, isFromFront: true }
    const [first] = nearestContenders(this.#peer.state, folder, front)
    return first && this.#entryOf(first, true)
  }

  /** Reads the first holder of each folder for which a caller has waited. */
  localHolders(): QueueEntry[] {
    return this.#awaitedFolders.flatMap((folder) => this.localHolder(folder) ?? [])
  }

  /** Whether this peer's copy shows a contender that would block a new one, in the folders of the latest wait. */
  isBusy(mode: string): boolean {
    return this.#awaited({ folders: this.#awaitedFolders, mode, signal: undefined }).length > 0
  }

  /** Removes the keys of other contenders and returns their entries. */
  async forceRelease(options: ForceReleaseOptions): Promise<QueueEntry[]> {
    checkOptions(options, 'entry')
    using _ = deferWrite(this.#peer.state)
    const { signal, entry } = options
    const queue = await this.queue({ signal })
    const chosen = queue.filter(({ path, isHolder }) =>
      entry === undefined ? isHolder : path === entry.path,
    )
    const { state } = this.#peer
    const remove = (path: string) =>
      unlessRefused(() => state.delete(path, { signal }), options, 'ERR_QUORATE_KEY_MISSING')
    await Promise.all(chosen.map(({ path }) => remove(path)))
    return chosen
  }

  /** Adds this peer's key to each queue. Returns undefined if the session ended meanwhile. */
  async #enqueue({ folders, mode, signal, line }: Call): Promise<Ticket | undefined> {
    const { name, state } = this.#peer
    const { modes, permits, checkBefore, checkAfter } = this.#rule
    const isWriter = mode === 'write' || undefined
    await checkBefore?.(signal)
    const { time } = this.#peer.jobs
    const value = (attempt: string) =>
      encodeTag({
        attempt,
        peer: { id: this.#peer.id, name },
        since: time.dateNow(),
        waitedMs: 0,
        permits,
        isWriter,
        isOverloaded: line?.isOverloaded || undefined,
      })
    const find = (folder: string, attempt: string) =>
      listContenders(state, folder, modes).findLast(
        (place) => tagOf(state.local, place)?.attempt === attempt,
      )?.path
    // A caller of `lock` sees only keys of the modes `lock` and `read`.
    const request = { folders, mode: isWriter ? 'lock' : mode, value, find, releasesEarly: true }
    const ticket = await takeTicket(this.#peer, request, signal)
    try {
      if (ticket !== undefined) checkAfter?.(ticket.path)
      return ticket
    } catch (error) {
      ticket?.abandon()
      throw error
    }
  }

  /** Waits for the grant. Returns undefined if the session ends; rejects on abort or removal. */
  async #grantOf(call: Call, ticket: Ticket): Promise<Grant | undefined> {
    const { signal } = call
    const { state } = this.#peer
    const waiter = new Waiter({ state, releases: state.releases, signal, isContinuous: true })
    const { time } = this.#peer.jobs
    const place = this.#rule.lineUp?.(ticket.path, waiter.wake)
    try {
      for (let hasWaited = false; ; hasWaited = true) {
        signal?.throwIfAborted()
        const { status, paths } = ticket
        if (status === 'session-over') return undefined
        if (status === 'removed') throw ticket.reason(status)
        const awaited = this.#awaited(call, ticket)
        if (awaited.length === 0) return { ticket, hasWaited }
        // Watch this contender's keys too, because they are deleted with the session.
        await waiter.wait({ paths: place?.isFirst === false ? paths : [...paths, ...awaited] })
        await untilSlice(time)
      }
    } finally {
      waiter.close()
      place?.leave()
    }
  }

  /** Whether the contender before this ticket belongs to another peer, which is overloaded. */
  #followsOverload({ folders }: Call, { path }: Ticket): boolean {
    const { state, id } = this.#peer
    const range = { modes: this.#rule.modes, limit: 1, before: path }
    const last = nearestContenders(state, folders[0] as string, range).at(-1)
    const tag = last && tagOf(state.local, last)
    return tag?.isOverloaded === true && tag.peer.id !== id
  }

  /** The paths that must change before this ticket, or a new one, is granted. None if it is. */
  #awaited({ folders, mode }: Call, ticket?: Ticket): string[] {
    return folders.flatMap((folder, i) => this.#rule.awaited(folder, mode, ticket?.paths[i]) ?? [])
  }

  #localQueue(folder: string): QueueEntry[] {
    const { state } = this.#peer
    const listed = listContenders(state, folder, this.#rule.modes)
    const places = listed.filter((place) => isContending(state, place))
    const holders = countHolders(places, this.#rule.rules)
    return places.map((place, i) => this.#entryOf(place, i < holders))
  }

  #entryOf(place: Contender, isHolder: boolean): QueueEntry {
    return queueEntry(place, tagOf(this.#peer.state.local, place), isHolder)
  }
}
