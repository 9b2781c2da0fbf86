/** Computes the state of this peer and of each link, and looks up their rules in the table. */
import { type Instant, never, type PeerId } from '@quorate/kernel'
import type { ClusterInput } from '../contract/cluster.ts'
import { maxElectionTimeoutMs } from '../load/election-timeout.ts'
import type { Load } from '../load/load.ts'
import type { BaseParts } from '../routing/base-parts.ts'
import type { Component } from '../routing/component.ts'
import {
  type LinkRules,
  type LinkState,
  linkTable,
  type PeerRules,
  type PeerState,
  peerTable,
} from './table.ts'
import { lateMs, recoveryMs, sessionBridgeMs, silentMs } from './thresholds.ts'

interface Parts extends BaseParts {
  readonly load: Load
  readonly hasEnded: (peer: PeerId) => boolean
  readonly relayOf: (peer: PeerId) => PeerId | undefined
}

/** For how long a report of excess calls counts. The stalls that they cause can delay the next report. */
const excessCallsMs = 3_000

export class Silence implements Component {
  /** When a test last found a stalled link. That counts as an outage. */
  stalledAt: Instant = never
  readonly #parts: Parts
  #now: Instant = never
  #electionTimeoutMs: number | undefined
  #excessCallsUntil: Instant = never
  #expectedStalls = false
  #lastLeader: PeerId | undefined
  /** Until when the latest change of leader explains a silence. */
  #changeEndsAt: Instant = never
  /** When the leader of a large group last crashed. */
  #crashedAt: Instant = never

  constructor(parts: Parts) {
    this.#parts = parts
  }

  get state(): PeerState {
    const { membership, load, timing } = this.#parts
    const { isCutOff, heardAgainAt } = membership.isolation
    if (isCutOff) return 'cutOff'
    const isSlow = membership.loadFactor(this.#now) > 1
    const isBusy = isSlow && load.hasUrgentWork
    if (this.#now >= this.recoversAt) return isBusy ? 'busy' : isSlow ? 'slow' : 'healthy'
    // One member's link may stall again and again, and that leaves no backlog.
    const wasCutOff = this.#now < heardAgainAt + recoveryMs(timing)
    return isBusy || (isSlow && wasCutOff) ? 'backlogged' : 'recovering'
  }

  get rules(): PeerRules {
    return peerTable[this.state]
  }

  /** Whether spare dials wait, and with them all work that needs a new connection. */
  get shedsWork(): boolean {
    return this.rules.dial !== 'all'
  }

  /** When the latest outage stops counting. */
  get recoversAt(): Instant {
    const { membership, timing } = this.#parts
    return Math.max(membership.isolation.heardAgainAt, this.stalledAt) + recoveryMs(timing)
  }

  stateOf(peer: PeerId): LinkState {
    const { election, timing } = this.#parts
    const lease = election.leaderLease
    const now = this.#now
    if (peer === this.#parts.id) return 'answering'
    if (lease === undefined)
      return now >= this.unansweredAt && this.#isVital(peer) ? 'unanswered' : 'answering'
    const [linkMs, anyMs] = [lease.linkSilentMs(peer, now), lease.silentMs(peer, now)]
    if (linkMs < lateMs(timing)) return 'answering'
    const isLong = Math.max(anyMs, linkMs - sessionBridgeMs(timing)) >= silentMs(timing)
    if (isLong && now >= this.#changeEndsAt) return 'silent'
    const isOverdue = linkMs >= 3 * timing.heartbeatMs
    if (anyMs < lateMs(timing)) return isOverdue ? 'bridged' : 'answering'
    return isOverdue ? 'overdue' : 'late'
  }

  rulesOf(peer: PeerId): LinkRules {
    return linkTable[this.stateOf(peer)]
  }

  /** From when a peer that does not lead has gone for too long without a leader, or without its answers. */
  get unansweredAt(): Instant {
    const { election, state, timing } = this.#parts
    const renewedAt = state.session?.renewedAt ?? never
    // A crash explains the silence, and a slow election must not get more work.
    const explainedUntil = this.#crashedAt + timing.sessionTimeoutMs
    if (renewedAt < this.#crashedAt && this.#now < explainedUntil) return explainedUntil
    // A keep-alive leaves every tenth of the timeout.
    const pauseMs = silentMs(timing) + timing.sessionTimeoutMs / 10
    const at = (renewedAt === never ? this.#now : renewedAt) + pauseMs
    return election.leader === undefined ? Math.min(at, this.#changeEndsAt) : at
  }

  /**
   * From when the session cannot wait for TCP any longer. With the default timing, Linux has just sent
   * the first lost keep-alive for the fourth time again, and its next try would be too late.
   */
  get endingAt(): Instant {
    const { state, timing } = this.#parts
    return (state.session?.deadline ?? never) - timing.sessionTimeoutMs / 6
  }

  /** Tells the election of overload. A session must outlast more than two election timeouts. */
  begin(now: Instant): void {
    const { membership, election, timing, context } = this.#parts
    this.#now = now
    const longMs = Math.min(timing.sessionTimeoutMs / 3, maxElectionTimeoutMs)
    // Membership misses the short stalls that fall between its timers.
    const isOverloaded = membership.isOverloaded(now) || election.isStalledByWork(now)
    const canGrow = longMs > timing.electionTimeoutMs
    // The garbage collector stalls a process in which thousands of calls wait.
    const expectsStalls = canGrow && now < this.#excessCallsUntil
    const isNeeded = isOverloaded || expectsStalls || this.state === 'backlogged'
    const electionTimeoutMs = isNeeded && canGrow ? longMs : undefined
    if (electionTimeoutMs === this.#electionTimeoutMs && expectsStalls === this.#expectedStalls)
      return
    this.#electionTimeoutMs = electionTimeoutMs
    this.#expectedStalls = expectsStalls
    context.to('election', {
      type: 'overload',
      ...(electionTimeoutMs && { electionTimeoutMs }),
      ...(expectsStalls && { expectsStalls }),
    })
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'excess-calls') this.#excessCallsUntil = now + excessCallsMs
  }

  /** Call this when the election has changed its leader. */
  onLeader(former: PeerId | undefined): void {
    const { election, hasEnded, load, timing } = this.#parts
    const now = this.#now
    if (former !== undefined && load.isLarge && hasEnded(former)) this.#crashedAt = now
    this.#lastLeader = election.leader ?? this.#lastLeader
    // An election that has waited for the end of an outage leaves no time for patience.
    if (former === undefined && now >= this.#changeEndsAt && this.rules.test === 'quick') return
    // The change itself has followed an election timeout of silence.
    this.#changeEndsAt =
      now + Math.max(timing.heartbeatMs, silentMs(timing) - timing.electionTimeoutMs)
  }

  #isVoter(peer: PeerId): boolean {
    return this.#parts.state.configuration?.voters.includes(peer) === true
  }

  /**
   * Whether this peer's session depends on the link now. A voter without a leader needs the other voters.
   * A learner leaves the processors to them for as long as it can, because TCP usually recovers in time.
   */
  #isVital(peer: PeerId): boolean {
    const { id, election, relayOf } = this.#parts
    const [last, isLeaderless] = [this.#lastLeader, election.leader === undefined]
    const mayWait = isLeaderless || this.state === 'backlogged'
    if (!this.#isVoter(id) && mayWait && this.#now < this.endingAt) return false
    if (last === undefined || (isLeaderless && this.#isVoter(id))) return this.#isVoter(peer)
    return peer === last || peer === relayOf(last)
  }
}
