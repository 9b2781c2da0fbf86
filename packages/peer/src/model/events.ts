/**
 * The events of a peer. Unlike Node's EventEmitter, the emitter logs a listener that throws or
 * rejects and then continues. Otherwise a faulty listener could crash the peer or the application.
 */

import type { PeerId, Term } from '@quorate/kernel'
import type { Cursor } from '@quorate/replicated-state'
import { GuardedEmitter } from '../reporting/guarded-emitter.ts'
import { type Logger, messageOf } from '../reporting/logger.ts'
import type { Member } from './copies.ts'
import type { Quorum } from './quorum.ts'

/** The leader, as far as this peer knows. */
export interface Leader {
  readonly id: PeerId
  readonly name: string
  readonly term: Term
}

export interface PeerEvents {
  'member:join': [{ member: Member }]
  'member:suspect': [{ member: Member }]
  'member:alive': [{ member: Member }]
  'member:dead': [{ member: Member }]
  'member:leave': [{ member: Member }]
  'member:update': [{ member: Member }]
  /** `leader` is undefined while no leader is known. */
  'leader:change': [{ leader: Leader | undefined; term: Term }]
  /**
   * For two election timeouts there was no leader, or no majority could write to disk. Writes have
   * stopped.
   */
  'quorum:lost': [Pick<Quorum, 'voters' | 'missing'>]
  /** There is a leader again, and a majority can write to disk. */
  'quorum:regained': [Pick<Quorum, 'voters' | 'missing'>]
  'session:open': [{ id: string }]
  /** The session has not been renewed for a while. Unless it is, it expires at `deadline`. */
  'session:suspend': [{ id: string; deadline: number }]
  'session:resume': [{ id: string; deadline: number }]
  /** Everything held through this session is lost. The peer is opening a new session. */
  'session:expire': [{ id: string }]
  /**
   * With `bootstrap: 'auto'`, this peer has joined a cluster that replaced its previous one. Changes
   * after `keptRevision` may be lost, even acknowledged ones. If it is 0, none of the data was kept.
   */
  'cluster:recover': [{ previous: Cursor; current: Cursor; keptRevision: number }]
  /** A misconfiguration keeps this peer out of the cluster. The peer keeps trying. */
  refused: [{ reason: string }]
  /**
   * The disk is full, a write has stalled, or the directory was deleted; `error` says which. Until it can write again, this
   * peer serves reads but neither votes nor leads.
   */
  'storage:full': [{ error: Error }]
  /** The blocked writes have completed. */
  'storage:freed': [Record<never, never>]
  /**
   * The peer has stopped permanently, because of a bug or options that do not match the cluster's.
   */
  fatal: [{ error: unknown }]
}

/** The compiler rejects this table if it lacks an event of `PeerEvents`. */
const events: Record<keyof PeerEvents, true> = {
  'member:join': true,
  'member:suspect': true,
  'member:alive': true,
  'member:dead': true,
  'member:leave': true,
  'member:update': true,
  'leader:change': true,
  'quorum:lost': true,
  'quorum:regained': true,
  'session:open': true,
  'session:suspend': true,
  'session:resume': true,
  'session:expire': true,
  'cluster:recover': true,
  refused: true,
  'storage:full': true,
  'storage:freed': true,
  fatal: true,
}

export class PeerEmitter extends GuardedEmitter<PeerEvents> {
  constructor(logger: Logger) {
    super({
      events,
      onListenerError: (err, event) =>
        logger.error({ err, event }, `a listener of ${String(event)} failed: ${messageOf(err)}`),
    })
  }
}
