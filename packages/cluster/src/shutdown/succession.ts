/**
 * Keeps a stopping leader in the cluster until the other voters can renew sessions without it.
 *
 * Within a term, renewals need no disk. A new term needs writes at a majority, and a voter
 * acknowledges no heartbeat before it has stored that term. So the leader transfers only to a voter
 * that has just passed a `DiskProbe`. It then votes until a majority without it has stored the new
 * term. If the target stalls after all, this peer can win again and choose another.
 */
import type { ElectionEffect } from '@quorate/election'
import { type Instant, majority, type PeerId, safetyPeriodOf, type Term } from '@quorate/kernel'
import type { Autopilot } from '../autopilot/autopilot.ts'
import { isSound } from '../autopilot/conditions.ts'
import { isGone } from '../members/is-gone.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
import { DiskProbe } from './disk-probe.ts'

/** After this many safety periods, a slow successor is better than none. It gets one more period. */
const probingPeriods = 4
/** How long the best target may take before a quicker voter is chosen. */
const preferenceRounds = 2
/** If this many transfers have not helped, the cause is not a stalled disk. */
const maxTransfers = 5

export class Succession {
  readonly #parts: ClusterParts
  readonly #autopilot: Autopilot
  readonly #probesUntil: Instant
  /** The term that each voter has reported as stored. */
  readonly #storedTerms = new Map<PeerId, Term>()
  #probe: DiskProbe | undefined
  /** The targets of the transfers so far. */
  readonly #tried: PeerId[] = []
  #hasLed = false
  #leaderSeenAt: Instant = Number.NEGATIVE_INFINITY
  #askAt: Instant = Number.NEGATIVE_INFINITY

  constructor(parts: ClusterParts, autopilot: Autopilot, now: Instant) {
    this.#parts = parts
    this.#autopilot = autopilot
    this.#probesUntil = now + probingPeriods * safetyPeriodOf(parts.timing)
  }

  onElection(effects: readonly ElectionEffect[]): void {
    for (const effect of effects) {
      if (effect.type === 'transfer' && effect.outcome !== 'busy') this.#tried.push(effect.target)
    }
  }

  onStoredTerm(voter: PeerId, term: Term): void {
    this.#storedTerms.set(voter, term)
  }

  /** Probes the disks, or asks for the stored terms. Heartbeats cause enough calls. */
  work(now: Instant): void {
    const { election, timing, context } = this.#parts
    if (election.leader !== undefined) this.#leaderSeenAt = now
    if (this.#probe?.update(now) === false) this.#probe = undefined
    if (election.role === 'leader') {
      this.#hasLed = true
      if (this.#staying().some((voter) => this.#hasDisk(voter)))
        this.#probe ??= new DiskProbe(this.#parts, now)
    } else if (now >= this.#askAt && this.#hasSuccessor && this.neededUntil(now) !== undefined) {
      this.#askAt = now + timing.heartbeatMs / 2
      context.to('election', { type: 'ask-terms' })
    }
  }

  /** The voter to transfer leadership to now, if any. */
  transferee(now: Instant): PeerId | undefined {
    const bestOf = (isFit: (voter: PeerId) => boolean) =>
      this.#autopilot.transferee(now, (voter) => isFit(voter) && !this.#tried.includes(voter)) ??
      this.#autopilot.transferee(now, isFit)
    const { quick = [], startedAt = now } = this.#probe ?? {}
    const isQuick = (voter: PeerId) => quick.includes(voter) || !this.#hasDisk(voter)
    const best = bestOf(() => true)
    if (best === undefined || isQuick(best) || now >= this.#probesUntil) return best
    return now < startedAt + preferenceRounds * this.#parts.timing.roundMs
      ? undefined
      : bestOf(isQuick)
  }

  /** Until when this peer has to stay unless the cluster changes; undefined if it may leave. */
  neededUntil(now: Instant): Instant | undefined {
    const { timing } = this.#parts
    // After a session timeout without a leader, no session is left to save.
    const until = Math.min(
      this.#probesUntil + safetyPeriodOf(timing),
      this.#leaderSeenAt + timing.sessionTimeoutMs,
    )
    return this.#hasLed && now < until && this.#isNeeded() ? until : undefined
  }

  #isNeeded(): boolean {
    const { id, election, state, localStatus } = this.#parts
    const voters = state.configuration?.voters ?? []
    const staying = this.#staying()
    const needed = majority(voters.length)
    // Without a majority that stays, the sessions end anyway. Retiring shrinks that majority.
    if (!voters.includes(id) || staying.length < (localStatus.isRetiring ? 1 : needed)) return false
    if (election.role === 'leader') return this.#tried.length < maxTransfers
    const hasTerm = (voter: PeerId) =>
      !this.#hasDisk(voter) || this.#storedTerms.get(voter) === election.term
    return !this.#hasSuccessor || staying.filter(hasTerm).length < Math.min(needed, staying.length)
  }

  /** Whether the leader has committed an entry of its term. Only then does it renew sessions. */
  get #hasSuccessor(): boolean {
    const { election, state } = this.#parts
    return election.leader !== undefined && state.log.term(state.commitIndex) === election.term
  }

  /** The other voters that are sound, apart from their disks. A draining one counts until it closes its session. */
  #staying(): readonly PeerId[] {
    const { id, state, membership, connections } = this.#parts
    return (state.configuration?.voters ?? []).filter((voter) => {
      const member = membership.get(voter)
      if (voter === id || member === undefined) return false
      return isSound({
        // A suspect voter counts, because a machine whose disk stalls often pauses too.
        isPresent: !isGone(member) && connections.isOpen(voter),
        isRetiring: decodeTags(member.tags).isRetiring,
        isJoining: state.sessions.of(voter) === undefined,
      })
    })
  }

  #hasDisk(voter: PeerId): boolean {
    const member = this.#parts.membership.get(voter)
    return member !== undefined && decodeTags(member.tags).isDurable
  }
}
