/**
 * This peer's own key in a wait queue, from the moment the local replica has it.
 *
 * Safety: the peer owns its position exactly while the key exists in the log, and the key is
 * deleted with the session. The session's local deadline passes before the cluster may end it.
 * `status` therefore changes before another contender can be granted, even if no more messages
 * arrive: it checks the clocks, and uses the replica only to detect other removals.
 */
import type { RecipePeer } from '../arguments.ts'
import { forceReleasedError, sessionLapsedError } from '../errors.ts'
import { fencingToken } from '../fencing/token.ts'

/** The result of creating the key. */
interface Created {
  readonly path: string
  readonly revision: number
}

export type OwnKeyStatus = 'stands' | 'session-over' | 'removed'

export class OwnKey {
  readonly path: string
  readonly mode: string
  /** Aborts when the session that owns the key ends. */
  readonly sessionSignal: AbortSignal
  readonly #peer: RecipePeer
  readonly #session: string
  readonly #revision: number

  /** Must be called in the event-loop iteration in which the replica applied the creation. */
  constructor(peer: RecipePeer, mode: string, { path, revision }: Created) {
    const { state } = peer
    this.path = path
    this.mode = mode
    this.#revision = revision
    this.sessionSignal = state.session.signal
    this.#peer = peer
    this.#session = state.session.id
  }

  /** Read it at the grant: `peer.advance` may raise the epoch while a contender waits. */
  get fencingToken(): bigint {
    return fencingToken(this.#peer.state.cursor, this.#revision)
  }

  /** The ticket's status, checked against the clocks and this replica on each read. */
  get status(): OwnKeyStatus {
    const { session, local } = this.#peer.state
    // A later session owns nothing of this one, and an end reported too early is still final.
    const isOver = session.id !== this.#session || this.sessionSignal.aborted
    if (isOver || !session.isHeld) return 'session-over'
    return local.get(this.path) === undefined ? 'removed' : 'stands'
  }

  /** Returns the error that explains why the ticket is no longer valid. */
  reason(status: Exclude<OwnKeyStatus, 'stands'>): unknown {
    if (status === 'removed') return forceReleasedError(this.path)
    const { aborted, reason } = this.sessionSignal
    return aborted ? reason : sessionLapsedError(this.#session)
  }
}
