/**
 * This peer's own ephemeral key, from the moment the local copy has it. A lock of several names
 * has one key for each. One transaction created them, so they share a session and a revision.
 *
 * Safety: the peer owns its position exactly while the key exists in the log, and the key is
 * deleted with the session. The session's local deadline passes before the cluster may end it.
 * `status` therefore changes before another contender can be granted, even if no more messages
 * arrive: it checks the clocks, and uses the copy only to detect other removals.
 */
import type { RecipePeer } from '../arguments.ts'
import { forceReleasedError, sessionLapsedError } from '../errors.ts'
import { deferredWrites } from '../peer/deferred-writes.ts'
import { releaseKey, removeKey } from './removal.ts'

export type TicketStatus = 'valid' | 'session-over' | 'removed'

export class Ticket {
  /** At least one. */
  readonly paths: readonly string[]
  /** Aborts when the session that owns the key ends. */
  readonly sessionSignal: AbortSignal
  readonly #peer: RecipePeer
  readonly #session: string
  readonly #revision: number
  readonly #releasesEarly: boolean

  /**
   * Must be called in the event-loop iteration in which the copy applied the creation. `releasesEarly`
   * is only for a wait queue, because other recipes do not skip released keys.
   */
  constructor(peer: RecipePeer, paths: readonly string[], revision: number, releasesEarly = false) {
    const { state } = peer
    this.paths = paths
    this.#revision = revision
    this.#releasesEarly = releasesEarly
    this.sessionSignal = state.session.signal
    this.#peer = peer
    this.#session = state.session.id
  }

  /** The first key, and for most tickets the only one. */
  get path(): string {
    return this.paths[0] as string
  }

  /**
   * The revision that created the key, on the cluster's token scale. A later contender has a later
   * key and therefore a higher token.
   *
   * Read it at the grant: the scale may be raised while a contender waits. The previous holder read
   * the scale while its copy still had its key, and this peer's copy has applied every change of the
   * scale before that key's deletion, so its scale is at least as high.
   */
  get fencingToken(): bigint {
    return this.#peer.state.tokenOf(this.#revision)
  }

  /** The ticket's status, checked against the clocks and this peer's copy on each read. */
  get status(): TicketStatus {
    const { session } = this.#peer.state
    // A later session owns nothing of this one, and an end reported too early is still final.
    const isOver = session.id !== this.#session || this.sessionSignal.aborted
    if (isOver || !session.isHeld) return 'session-over'
    return this.#missing() === undefined ? 'valid' : 'removed'
  }

  /** Returns the error that explains why the ticket is no longer valid. */
  reason(status: Exclude<TicketStatus, 'valid'>): unknown {
    if (status === 'removed') return forceReleasedError(this.#missing() ?? this.path)
    const { aborted, reason } = this.sessionSignal
    return aborted ? reason : sessionLapsedError(this.#session)
  }

  /** Resolves when every key is deleted or released, or the session has ended. */
  async remove(): Promise<void> {
    await Promise.all(this.paths.map((path) => this.#remove(path)))
  }

  /** Like `remove`, after a hold. In a wait queue, the holder's writes go first. */
  release(): Promise<void> {
    const writes = this.#releasesEarly ? deferredWrites(this.#peer.state) : undefined
    return writes?.then(() => this.remove()) ?? this.remove()
  }

  /** Removes the keys in the background. */
  abandon(): void {
    // Any refusal comes from another version's rule. The key then ends with the session.
    this.remove().catch(() => {})
  }

  #remove(path: string): Promise<void> {
    if (this.#releasesEarly) return releaseKey(this.#peer, path, this.#session)
    return removeKey(this.#peer.state, path, this.#session)
  }

  #missing(): string | undefined {
    return this.paths.find((path) => this.#peer.state.local.get(path) === undefined)
  }
}
