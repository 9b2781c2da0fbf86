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
 */
import {
  type Election,
  type ElectionEffect,
  type ElectionMessage,
  encodeElectionMessage,
} from '@quorate/election'
import type { Address, Instant, PeerId, Timing } from '@quorate/kernel'
import type { Inbox } from '../routing/inbox.ts'
import type { StepContext } from '../routing/step-context.ts'
import { encodeFrame } from '../wire/frame.ts'
import { decodeHeartbeatCopy, encodeHeartbeatCopy } from '../wire/heartbeat-copy.ts'

/** For how many heartbeat intervals a silent link is bridged. A relay follows soon afterwards. */
const copiedBeats = 20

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

export class HeartbeatCopies {
  readonly #options: HeartbeatCopiesOptions
  /** The voters, and when the leader may next send each a copy. */
  #copyAt = new Map<PeerId, Instant>()
  /** At a follower, the round that came by datagram and is not acknowledged yet. */
  #receivedRound: number | undefined

  constructor(options: HeartbeatCopiesOptions) {
    this.#options = options
  }

  /** Only voters get copies, because learners are many and do not affect the lease. */
  onVoters(voters: readonly PeerId[]): void {
    this.#copyAt = new Map(voters.map((voter) => [voter, Number.NEGATIVE_INFINITY]))
  }

  /**
   * Copies the heartbeats that need it, and returns the effects that are left to route. The answer
   * to a copy goes by datagram only, so that an answer over a link proves that links work both ways.
   */
  divert(effects: readonly ElectionEffect[], now: Instant): readonly ElectionEffect[] {
    let answer: ElectionEffect | undefined
    for (const effect of effects) {
      if (effect.type === 'role') this.#receivedRound = undefined
      if (effect.type !== 'send') continue
      const { to, message } = effect
      if (message.type === 'beat') this.#onHeartbeatSent(to, message, now)
      else if (message.type === 'beat-ack' && message.round === this.#receivedRound) {
        this.#receivedRound = undefined
        this.#send(to, message)
        answer = effect
      }
    }
    return answer === undefined ? effects : effects.filter((effect) => effect !== answer)
  }

  onDatagram(datagram: Uint8Array): void {
    const { election, localStatus, context, inbox } = this.#options
    const copy = decodeHeartbeatCopy(datagram)
    if (copy === undefined) return context.mark('datagram-dropped-malformed')
    const inbound = inbox.readCopy(copy, localStatus.clusterId)
    if (inbound.type === 'mark') return context.push(inbound)
    const { from } = copy
    const { message } = inbound
    const isFromLeader = message.type === 'beat' && from === election.leader
    if (message.term !== election.term || !(isFromLeader || message.type === 'beat-ack')) {
      return context.mark('heartbeat-copy-ignored')
    }
    if (isFromLeader) this.#receivedRound = message.round
    context.to('election', { type: 'message', from, message, isCopy: true })
  }

  /** Reads start extra rounds, so at most one round in each heartbeat interval is copied. */
  #onHeartbeatSent(to: PeerId, heartbeat: Heartbeat, now: Instant): void {
    const { timing, election, context } = this.#options
    const copyAt = this.#copyAt.get(to)
    if (copyAt === undefined || now < copyAt) return
    const silentMs = election.leaderLease?.linkSilentMs(to, now) ?? 0
    if (!needsCopy(silentMs, timing) || !this.#send(to, heartbeat)) return
    this.#copyAt.set(to, now + timing.beatMs)
    context.mark('heartbeat-copied')
  }

  /** The term is durable already: a leader has stored it, and an acknowledgement waits for it. */
  #send(peer: PeerId, message: ElectionMessage): boolean {
    const { id, bootCounter, localStatus, context, addressOf } = this.#options
    const to = addressOf(peer)
    if (to === undefined) return false
    const parts = [{ kind: 'election', message: encodeElectionMessage(message) }] as const
    const frame = encodeFrame({ clusterId: localStatus.clusterId, bootCounter, parts })
    context.push({ type: 'datagram', to, bytes: encodeHeartbeatCopy({ from: id, bytes: frame }) })
    return true
  }
}

/** `silentMs` is the age of the latest heartbeat that the voter has acknowledged over a link. */
function needsCopy(silentMs: number, timing: Timing): boolean {
  const { beatMs, leaseMs, stickinessMs, sessionTimeoutMs } = timing
  // On a slow network, a working link always has several heartbeats in flight.
  const firstMs = Math.max(2 * beatMs, leaseMs / 4)
  // Keep-alives need a link, so a blocked leader must be replaced well before sessions expire.
  const lastMs = Math.min(copiedBeats * beatMs, sessionTimeoutMs / 2 - stickinessMs)
  return firstMs <= silentMs && silentMs <= lastMs
}
