/**
 * The replicated session table: which sessions are live, how far each has got, and the results of
 * its latest operations. It is part of the state, so it is equal on every copy at the same log
 * index and never depends on a clock.
 */
import type { PeerId } from '@quorate/kernel'
import type { Outcome } from '../kv/operation.ts'
import {
  maxEndedSessionBytes,
  maxEndedSessions,
  maxOpenings,
  maxResults,
  maxSessions,
} from '../limits.ts'
import { isLaterSession, type SessionHandle, type SessionId } from '../log/entry.ts'
import { Queue } from '../queue.ts'

/** The approximate memory used by a session, by a result, and by a step of a result. */
const sessionBytes = 256
const resultBytes = 256
const stepBytes = 48

/** A live or recently ended session. */
export class Session {
  readonly handle: SessionHandle
  readonly id: SessionId
  /** Paths of its ephemeral keys. */
  readonly keys = new Set<string>()
  /** Outcomes of the sequences above `acknowledged` up to `applied`. */
  readonly outcomes = new Queue<Outcome>()
  isClosed = false
  #acknowledged: number

  constructor(handle: SessionHandle, id: SessionId, acknowledged = 0) {
    this.handle = handle
    this.id = id
    this.#acknowledged = acknowledged
  }

  /** The holder knows the results up to this sequence: they are dropped. */
  get acknowledged(): number {
    return this.#acknowledged
  }

  /** The sequence of the last operation that was applied. */
  get applied(): number {
    return this.#acknowledged + this.outcomes.length
  }

  /**
   * The approximate memory that the session's results use. It depends only on the results, so it is
   * the same on all copies, including one restored from a snapshot.
   */
  get bytes(): number {
    let bytes = sessionBytes
    for (const outcome of this.outcomes) {
      bytes += resultBytes + (outcome.ok ? stepBytes * outcome.steps.length : 0)
      if (!outcome.ok) continue
      const { lease, queue } = outcome
      bytes += resultBytes * (lease?.nodes?.length ?? 0)
      if (queue) bytes += 8 * (queue.codes.length + queue.claimed.length + queue.dropped.length)
    }
    return bytes
  }

  /** Whether the operation with this sequence is the one to apply now. */
  expects(sequence: number): boolean {
    return sequence === this.applied + 1 && this.outcomes.length < maxResults
  }

  outcome(sequence: number): Outcome | undefined {
    return sequence <= this.#acknowledged
      ? undefined
      : this.outcomes.at(sequence - this.#acknowledged - 1)
  }

  acknowledge(sequence: number): void {
    while (this.#acknowledged < sequence && this.outcomes.length > 0) {
      this.outcomes.shift()
      this.#acknowledged++
    }
  }
}

export class Sessions {
  /** @internal Rises when a session opens or ends. It is not part of the state. */
  changes = 0
  /** Alive, in the order in which they were opened. */
  readonly #alive = new Map<SessionHandle, Session>()
  readonly #byPeer = new Map<PeerId, Session>()
  /** Ended sessions, oldest first. They let a holder that returns late still learn its results. */
  readonly #ended = new Map<SessionHandle, Session>()
  #endedBytes = 0
  /** The last session that each peer opened, so that a late duplicate opening changes nothing. */
  readonly #openings = new Map<PeerId, SessionId>()

  get size(): number {
    return this.#alive.size
  }

  get(handle: SessionHandle): Session | undefined {
    return this.#alive.get(handle)
  }

  /** The live session of a peer: there is at most one. */
  of(peer: PeerId): Session | undefined {
    return this.#byPeer.get(peer)
  }

  ended(handle: SessionHandle): Session | undefined {
    return this.#ended.get(handle)
  }

  alive(): Iterable<Session> {
    return this.#alive.values()
  }

  allEnded(): Iterable<Session> {
    return this.#ended.values()
  }

  openings(): Iterable<SessionId> {
    return this.#openings.values()
  }

  /** Whether opening this session now would have an effect. */
  mayOpen(id: SessionId): boolean {
    const last = this.#openings.get(id.peer)
    if (last !== undefined && !isLaterSession(id, last)) return false
    return this.#alive.size < maxSessions || this.#byPeer.has(id.peer)
  }

  /** The peer's earlier session must have been ended before. */
  open(session: Session): void {
    this.changes++
    this.#alive.set(session.handle, session)
    this.#byPeer.set(session.id.peer, session)
    this.noteOpening(session.id)
  }

  noteOpening(id: SessionId): void {
    this.#openings.delete(id.peer)
    this.#openings.set(id.peer, id)
    while (this.#openings.size > maxOpenings) this.#forgetOldestOpening()
  }

  end(session: Session): void {
    this.changes++
    this.#alive.delete(session.handle)
    if (this.#byPeer.get(session.id.peer) === session) this.#byPeer.delete(session.id.peer)
    session.keys.clear()
    this.noteEnded(session)
  }

  /** Records an ended session. No more operations apply in it, so its size is final. */
  noteEnded(session: Session): void {
    this.#ended.set(session.handle, session)
    this.#endedBytes += session.bytes
    for (const [handle, oldest] of this.#ended) {
      const isOverByteLimit = this.#endedBytes > maxEndedSessionBytes
      if (this.#ended.size <= maxEndedSessions && !isOverByteLimit) return
      // Drop the whole session. Without its results, its operations would look unapplied.
      this.#ended.delete(handle)
      this.#endedBytes -= oldest.bytes
    }
  }

  /** Peers with a live session move to the back, because their opening is still needed. */
  #forgetOldestOpening(): void {
    for (const [peer, id] of this.#openings) {
      this.#openings.delete(peer)
      if (!this.#byPeer.has(peer)) return
      this.#openings.set(peer, id)
    }
  }
}
