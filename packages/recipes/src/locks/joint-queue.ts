/**
 * Takes several locks at once, by joining all their wait queues in one transaction.
 *
 * Two callers are then in the same order in every queue that they share, so they cannot deadlock.
 * All keys also have one revision, and so one fencing token that is valid for each lock. Taking the
 * locks one by one would give no such token.
 */
import { randomUUID } from 'node:crypto'
import { type AbortOptions, OperationAbandonedError, onAbort, realTime } from 'quorate'
import { Held } from '../ephemeral/held.ts'
import { removeIfMade } from '../ephemeral/own-key.ts'
import { abandonOwnKey, removeOwnKey } from '../ephemeral/removal.ts'
import type { KeyPeer } from '../values/key-peer.ts'
import { isSessionsEnd, retryWhileDiskFull } from '../values/outcomes.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { refuseIfStopped } from '../waiting/end-of-peer.ts'
import { paceAbort } from '../waiting/pace.ts'
import { Wakeup } from '../waiting/wakeup.ts'
import { encodeTag, listContenders, nearestContenders, tagOf } from './contenders.ts'
import { OwnKey } from './ticket.ts'

/** One key in each queue. */
type OwnKeys = readonly [OwnKey, ...OwnKey[]]

const modes = new Set(['lock'])

export class JointQueue {
  readonly #peer: KeyPeer
  readonly #folders: readonly string[]

  /** `folders` must be distinct, and at least one. */
  constructor(peer: KeyPeer, folders: readonly string[]) {
    this.#peer = peer
    this.#folders = folders
  }

  /** Waits until it is first in every queue. An aborted call leaves no key. */
  async acquire(signal: AbortSignal | undefined): Promise<Held> {
    for (;;) {
      const keys = await retryWhileDiskFull(() => this.#enqueue(signal), signal)
      if (keys === undefined) continue
      try {
        if (await this.#isGranted(keys, signal)) return new JointHeld(this.#peer, keys)
      } catch (error) {
        this.#abandon(keys)
        throw error
      }
      // The session has ended. Rejoin at the end of the queues in the next one.
      this.#abandon(keys)
    }
  }

  /** Returns undefined, and leaves no key, if any of the locks has a holder or waiter. */
  async tryAcquire(signal: AbortSignal | undefined): Promise<Held | undefined> {
    const { state } = this.#peer
    await state.sync({ signal })
    if (this.#folders.some((folder) => this.#last(folder) !== undefined)) return undefined
    for (;;) {
      const keys = await this.#enqueue(signal)
      if (keys === undefined) continue
      if (this.#blockers(keys).length === 0) return new JointHeld(this.#peer, keys)
      await unlessAborted(Promise.all(keys.map(({ path }) => removeOwnKey(state, path))), signal)
      return undefined
    }
  }

  /** Creates the keys. Returns undefined if the session ended meanwhile. */
  async #enqueue(signal: AbortSignal | undefined): Promise<OwnKeys | undefined> {
    const { id, name, state } = this.#peer
    await refuseIfStopped(this.#peer, signal)
    const attempt = randomUUID()
    const tag = encodeTag({ attempt, peer: { id, name }, since: realTime.dateNow() })
    const transaction = state.transaction()
    for (const folder of this.#folders) {
      transaction.create(`${folder}/lock-`, tag, { ephemeral: true, sequential: true })
    }
    try {
      const { revision, keys: created } = await transaction.commit({ signal })
      const keys = created.map(({ path }) => new OwnKey(this.#peer, 'lock', { path, revision }))
      if (keys.every(({ status }) => status === 'stands')) return keys as unknown as OwnKeys
      this.#abandon(keys)
      return undefined
    } catch (error) {
      if (!(error instanceof OperationAbandonedError)) throw error
      for (const folder of this.#folders) {
        void removeIfMade(state, error, () => this.#pathOfAttempt(folder, attempt))
      }
      signal?.throwIfAborted()
      await refuseIfStopped(this.#peer, signal, error)
      if (isSessionsEnd(error)) return undefined
      throw error
    }
  }

  /** Waits for the grant. Returns false if the session ends; rejects on abort or removal. */
  async #isGranted(keys: OwnKeys, signal: AbortSignal | undefined): Promise<boolean> {
    const wakeup = new Wakeup(this.#peer.state, signal)
    try {
      for (;;) {
        if (signal?.aborted) await paceAbort(signal)
        signal?.throwIfAborted()
        for (const key of keys) {
          const { status } = key
          if (status === 'session-over') return false
          if (status === 'removed') throw key.reason(status)
        }
        const blockers = this.#blockers(keys)
        if (blockers.length === 0) return true
        await wakeup.change([...keys.map(({ path }) => path), ...blockers])
      }
    } finally {
      wakeup.close()
    }
  }

  /** Returns the key right before this caller's in each queue that has one. */
  #blockers(keys: OwnKeys): string[] {
    return keys.flatMap(({ path }) => this.#last(path.slice(0, path.lastIndexOf('/')), path) ?? [])
  }

  /** The last key of a queue, or the last one before the key `before`. */
  #last(folder: string, before?: string): string | undefined {
    return nearestContenders(this.#peer.state.local, folder, { modes, limit: 1, before })[0]?.path
  }

  #pathOfAttempt(folder: string, attempt: string): string | undefined {
    const { state } = this.#peer
    return listContenders(state, folder, modes).findLast(
      (place) => tagOf(state.local, place)?.attempt === attempt,
    )?.path
  }

  #abandon(keys: readonly OwnKey[]): void {
    for (const { path } of keys) abandonOwnKey(this.#peer.state, path)
  }
}

/** Holds all its locks or none: the loss of one releases the others. */
class JointHeld extends Held {
  readonly #others: readonly Held[]
  readonly #end = new AbortController()

  constructor(peer: KeyPeer, [first, ...others]: OwnKeys) {
    super(peer, first)
    this.#others = others.map((key) => new Held(peer, key))
    for (const signal of [super.signal, ...this.#others.map((held) => held.signal)]) {
      if (signal.aborted) this.#onEnd(signal.reason)
      else onAbort(signal, () => this.#onEnd(signal.reason))
    }
  }

  override get signal(): AbortSignal {
    return this.#end.signal
  }

  override get isHeld(): boolean {
    return !this.#end.signal.aborted && super.isHeld && this.#others.every((held) => held.isHeld)
  }

  override async release(options: AbortOptions = {}): Promise<void> {
    await Promise.all([
      super.release(options),
      ...this.#others.map((held) => held.release(options)),
    ])
  }

  #onEnd(reason: unknown): void {
    if (this.#end.signal.aborted) return
    this.#end.abort(reason)
    // A caller that waits for the release gets its error from its own call.
    this.release().catch(() => {})
  }
}
