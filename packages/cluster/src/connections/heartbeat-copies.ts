/**
 * Keeps a leader's lease while its links stall. After a lost packet, TCP may deliver nothing for
 * 200 ms, and for 600 ms if the retransmission is lost too. That is longer than the lease on a LAN.
 * So while a voter's link does not answer, the leader also sends its heartbeats by datagram, and the
 * voter acknowledges those copies by datagram.
 *
 * A copy is an ordinary election message that took another path. The lease counts from when the
 * heartbeat was sent, so a copy may be lost, repeated or late (E3). A copy only renews what a link
 * has established: it never introduces a term or a leader.
 *
 * Datagrams carry no log entries. The copies therefore stop after a while, so that a leader whose
 * links stay blocked or fall behind loses its lease and is replaced.
 *
 * A session of a second would not outlast such a stall either. So with a safety period, learners get
 * copies too, and keep-alives and their answers are copied while heartbeats are. The holder counts
 * from when it sent a keep-alive, so these copies may be lost, repeated or late as well (S2).
 */

import {
  type Election,
  type ElectionEffect,
  type ElectionMessage,
  encodeElectionMessage,
} from '@quorate/election'
import {
  type Address,
  type Instant,
  majority,
  never,
  type PeerId,
  type Timing,
} from '@quorate/kernel'
import { encode, type StateEffect, type StateMessage } from '@quorate/replicated-state'
import type { Inbox } from '../routing/inbox.ts'
import type { StepContext } from '../routing/step-context.ts'
import { sessionBridgeMs } from '../silence/thresholds.ts'
import { datagramKinds } from '../wire/datagram-kinds.ts'
import { encodeFrame, type Part } from '../wire/frame.ts'
import type { HeartbeatCopy } from '../wire/generated/frame.js'

/** For how many heartbeat intervals copies keep the lease. A relay follows soon afterwards. */
const copiedHeartbeats = 20

export interface HeartbeatCopiesOptions {
  readonly id: PeerId
  readonly bootCounter: number
  readonly timing: Timing
  readonly election: Pick<Election, 'term' | 'leader' | 'leaderLease'>
  readonly localStatus: { readonly clusterId: string | undefined }
  readonly context: Pick<StepContext, 'push' | 'mark' | 'to'>
  readonly inbox: Pick<Inbox, 'readCopy'>
  /** Where to send a copy; undefined if the peer should get none. */
  readonly addressOf: (peer: PeerId) => Address | undefined
}

type Heartbeat = Extract<ElectionMessage, { type: 'beat' }>
type LeaderEffect = Extract<ElectionEffect, { type: 'leader' }>

export class HeartbeatCopies {
  readonly #options: HeartbeatCopiesOptions
  #voters: readonly PeerId[] = []
  /** The voters, and when the leader may next send each a copy. */
  #copyAt = new Map<PeerId, Instant>()
  /** When the leader last sent heartbeats to learners, and when it did so before that. */
  #learnersSentAt = { latest: never, previous: never }
  /** At a follower, the round that came by datagram and is not acknowledged yet. */
  #receivedRound: number | undefined
  /** At a follower, when the last heartbeat came by datagram. */
  #receivedAt: Instant = never
  /** The last leader that this peer has followed. */
  #followed: LeaderEffect | undefined

  constructor(options: HeartbeatCopiesOptions) {
    this.#options = options
  }

  onVoters(voters: readonly PeerId[]): void {
    this.#voters = voters
    this.#copyAt = new Map(voters.map((voter) => [voter, never]))
  }

  /**
   * Copies the heartbeats that need it, and returns the effects that are left to route. The answer
   * to a copy goes by datagram only, so that an answer over a link proves that links work both ways.
   */
  divert(effects: readonly ElectionEffect[], now: Instant): readonly ElectionEffect[] {
    let answer: ElectionEffect | undefined
    for (const effect of effects) {
      if (effect.type === 'role') this.#receivedRound = undefined
      if (effect.type === 'leader' && effect.leader !== undefined) this.#followed = effect
      if (effect.type !== 'send') continue
      const { to, message } = effect
      if (message.type === 'beat') this.#onHeartbeatSent(to, message, now)
      else if (message.type === 'beat-ack' && message.round === this.#receivedRound) {
        this.#receivedRound = undefined
        this.#send(to, electionPart(message))
        answer = effect
      }
    }
    return answer === undefined ? effects : effects.filter((effect) => effect !== answer)
  }

  /** Copies a keep-alive or its answer if the link is stalled. It also goes over the link. */
  onState(effect: StateEffect, now: Instant): void {
    if (effect.type !== 'send' || !isRenewal(effect.message)) return
    const { timing, election } = this.#options
    if (sessionBridgeMs(timing) === 0) return
    const isStalled =
      election.leaderLease === undefined
        ? now < this.#receivedAt + timing.leaseMs
        : this.#needsCopies(effect.to, now)
    if (isStalled) this.#send(effect.to, { kind: 'state', message: encode(effect.message) })
  }

  onCopy({ from, frame }: HeartbeatCopy, now: Instant): void {
    const { election, localStatus, context, inbox } = this.#options
    const inbound = inbox.readCopy({ from, bytes: frame }, localStatus.clusterId)
    if (inbound.type === 'mark') return context.push(inbound)
    if (inbound.type === 'state') return this.#onRenewal(from, inbound.message, now)
    const { message } = inbound
    const isFromLeader = message.type === 'beat' && this.#follows(from)
    if (message.term !== election.term || !(isFromLeader || message.type === 'beat-ack')) {
      return context.mark('heartbeat-copy-ignored')
    }
    if (isFromLeader) {
      this.#receivedRound = message.round
      this.#receivedAt = now
    }
    context.to('election', { type: 'message', from, message, isCopy: true })
  }

  /**
   * A learner gets few heartbeats, so it may have timed out before the first copy from a late leader.
   * It then returns to that leader. A peer that is a voter in its own log does not, because its timeout
   * must start an election.
   */
  #follows(peer: PeerId): boolean {
    const { id, election } = this.#options
    if (election.leader !== undefined || this.#voters.includes(id)) return peer === election.leader
    return peer === this.#followed?.leader && election.term === this.#followed.term
  }

  /** The leader limits the time itself, so that replayed datagrams cannot keep a dead peer's session. */
  #onRenewal(from: PeerId, message: StateMessage, now: Instant): void {
    const { timing, election, context } = this.#options
    const { leaderLease, leader, term } = election
    const isExpected =
      leaderLease === undefined
        ? message.type === 'keep-alive-ack' && from === leader
        : message.type === 'keep-alive' &&
          now < leaderLease.linkAcknowledgedAt(from) + sessionBridgeMs(timing)
    if (!isExpected || message.term !== term) return context.mark('heartbeat-copy-ignored')
    context.to('state', { type: 'message', from, message })
  }

  #needsCopies(peer: PeerId, now: Instant): boolean {
    const { id, timing, election } = this.#options
    const silentMs = (one: PeerId) =>
      one === id ? 0 : (election.leaderLease?.linkSilentMs(one, now) ?? 0)
    const [isVoter, ms] = [this.#voters.includes(peer), silentMs(peer)]
    const { heartbeatMs, leaseMs, electionTimeoutMs, sessionTimeoutMs } = timing
    // The copies must begin well within the lease. A learner gets two heartbeats in each.
    const firstMs = isVoter ? Math.max(2 * heartbeatMs, leaseMs / 4) : (leaseMs + heartbeatMs) / 2
    if (ms < firstMs) return false
    // Keep-alives may need a link, so a blocked leader must be replaced well before sessions expire.
    const lastMs = Math.min(
      copiedHeartbeats * heartbeatMs,
      sessionTimeoutMs / 2 - electionTimeoutMs,
    )
    if (isVoter && ms <= lastMs) return true
    if (ms > sessionBridgeMs(timing)) return false
    // Later copies must not keep a leader that cannot replicate.
    const answering = this.#voters.filter((voter) => silentMs(voter) <= Math.max(firstMs, lastMs))
    return answering.length >= majority(this.#voters.length)
  }

  /** Reads start extra rounds for voters, so at most one round in each heartbeat interval is copied. */
  #onHeartbeatSent(to: PeerId, heartbeat: Heartbeat, now: Instant): void {
    const { timing, context } = this.#options
    const copyAt = this.#copyAt.get(to)
    if (copyAt === undefined ? this.#hasLearnerAnswered(to, now) : now < copyAt) return
    if (!this.#needsCopies(to, now) || !this.#send(to, electionPart(heartbeat))) return
    if (copyAt !== undefined) this.#copyAt.set(to, now + timing.heartbeatMs)
    context.mark('heartbeat-copied')
  }

  /**
   * Notes a heartbeat to a learner, and returns whether its link has answered the one before. After a
   * pause of the leader every link looks silent, and copies to all learners would cause the next pause.
   */
  #hasLearnerAnswered(learner: PeerId, now: Instant): boolean {
    const { latest } = this.#learnersSentAt
    if (now > latest) this.#learnersSentAt = { latest: now, previous: latest }
    const lease = this.#options.election.leaderLease
    return lease === undefined || lease.linkAcknowledgedAt(learner) >= this.#learnersSentAt.previous
  }

  /** The term is durable already: a leader has stored it, and an acknowledgement waits for it. */
  #send(peer: PeerId, part: Part): boolean {
    const { id, bootCounter, localStatus, context, addressOf } = this.#options
    const to = addressOf(peer)
    if (to === undefined) return false
    const frame = encodeFrame({ clusterId: localStatus.clusterId, bootCounter, parts: [part] })
    const copy = { from: id, frame: frame as Uint8Array<ArrayBuffer> }
    context.push({ type: 'datagram', to, bytes: datagramKinds.heartbeatCopy.encode(copy) })
    return true
  }
}

function electionPart(message: ElectionMessage): Part {
  return { kind: 'election', message: encodeElectionMessage(message) }
}

function isRenewal({ type }: StateMessage): boolean {
  return type === 'keep-alive' || type === 'keep-alive-ack'
}
