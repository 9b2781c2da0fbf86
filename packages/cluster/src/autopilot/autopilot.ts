/**
 * The autopilot runs at the leader. It keeps the right peers in the voter set, and transfers
 * leadership when another voter should lead. It observes members, links and the log, and only makes
 * proposals: the log and the election decide when a proposal is safe to apply.
 */
import type { ElectionEffect } from '@quorate/election'
import { earliest, type Instant, type PeerId, type ReplicaList } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import type { ClusterInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags, notJoinedYet } from '../wire/tags.ts'
import { IdleLeader, workRankOf } from './idle-leader.ts'
import { PeerFacts } from './peer-facts.ts'
import { TransferPolicy } from './transfer-policy.ts'
import { VoterChanges } from './voter-changes.ts'
import { VoterPlanner } from './voter-planner.ts'
import type { Fleet } from './voter-view.ts'

export class Autopilot implements Component {
  readonly peers: PeerFacts
  readonly #parts: ClusterParts
  readonly #planner: VoterPlanner
  readonly #transferPolicy: TransferPolicy
  readonly #changes: VoterChanges
  readonly #idle = new IdleLeader()

  /**
   * `list`: the kind of this peer's list of replicas; undefined without `bootstrap: 'auto'`.
   * `leaderWork` says whether a voter must not become the leader, although it is healthy.
   */
  constructor(
    parts: ClusterParts,
    list?: ReplicaList['kind'],
    leaderWork = { avoids: (_voter: PeerId) => false },
    fleet?: Fleet,
  ) {
    const fitnessOf = (peer: PeerId, now: Instant) =>
      this.peers.fitnessOf(peer, leaderWork.avoids(peer), now)
    this.#parts = parts
    this.peers = new PeerFacts(parts, list)
    this.#planner = new VoterPlanner(parts, fleet)
    this.#transferPolicy = new TransferPolicy({ id: parts.id, timing: parts.timing, fitnessOf })
    this.#changes = new VoterChanges(parts, this.peers, this.#transferPolicy)
  }

  /** A review that is due waits for the step of the next heartbeat, which saves a wake-up. */
  deadline(): Instant | undefined {
    const reviewAt = this.#planner.schedule.deadline
    const latestAt = reviewAt === undefined ? undefined : reviewAt + this.#parts.timing.heartbeatMs
    return earliest(latestAt, this.#transferPolicy.deadline())
  }

  dueAt(now: Instant): Instant | undefined {
    if (this.#changes.probation.isRunning) return now
    return earliest(this.#planner.schedule.dueAt(now), this.#idle.dueAt(now))
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'leader-work') this.#idle.status = input.status
    if (input.type === 'leave') this.peers.isStopping = true
    if (input.type !== 'listed' || this.peers.outlook === undefined) return
    const isNews = this.peers.outlook.onReading(input)
    this.peers.updateMarked()
    if (isNews && this.peers.marked.size > 0 && this.#isLeading) this.#planner.schedule.hurry(now)
  }

  onElection(effects: readonly ElectionEffect[], now: Instant): void {
    const { election } = this.#parts
    this.#transferPolicy.onElection(effects, now)
    for (const effect of effects) {
      if (effect.type === 'leader' && effect.leader) this.peers.crashLoops.onLeader(effect.leader)
    }
    this.#planner.onLeader(election.leader, now)
    this.#planner.onLeadership(election.role === 'leader' ? election.term : undefined, now)
    // The former leader may have handed over in order to retire.
    if (!effects.some((effect) => effect.type === 'role' && effect.role === 'leader')) return
    const voters = this.#parts.state.configuration?.voters ?? []
    if (voters.some((voter) => this.peers.isRetiring(voter))) this.#planner.schedule.hurry(now)
  }

  onMember(member: Member, now: Instant): void {
    this.peers.onMember(member, now)
    if (member.status !== 'alive' || !this.#isLeading) return
    const { isRetiring, joinedAt } = decodeTags(member.tags)
    if (isRetiring || (joinedAt ?? notJoinedYet) !== notJoinedYet) this.#planner.schedule.hurry(now)
  }

  onConfiguration({ voters }: Configuration, now: Instant): void {
    this.#changes.latest.onVoters(voters)
    this.peers.onVoters(voters, now)
    this.onStatus()
  }

  /** Passes on the voter priorities that the election does not know yet. */
  onStatus(): void {
    const { state, localStatus, membership, context } = this.#parts
    this.peers.updateMarked()
    const voters = state.configuration?.voters ?? []
    const priorities = localStatus.priorities(voters, (peer) => membership.get(peer))
    for (const [peer, priority] of this.#transferPolicy.learn(priorities)) {
      context.to('election', { type: 'priority', peer, priority })
    }
  }

  /** Proposes the changes that are due. */
  work(now: Instant): void {
    const { id, localStatus, context } = this.#parts
    this.#changes.work(this.#planner, now)
    const mayTransfer = this.#isLeading && !this.peers.isStopping
    const rank = this.#idle.rankToBeat(mayTransfer, () => this.peers.tagsOf(id), now)
    const isBusier =
      rank === undefined
        ? undefined
        : (voter: PeerId) => workRankOf(this.peers.tagsOf(voter)) > rank
    const isEnding = this.#planner.mustTransfer || this.peers.marked.has(id)
    const to =
      mayTransfer && (isEnding || localStatus.declinesLeadership)
        ? this.#transferPolicy.nextBeforeEnd(now)
        : this.#transferPolicy.next(now, mayTransfer, localStatus.isFull, isBusier)
    if (to !== undefined) context.to('election', { type: 'transfer', to })
  }

  /** The voter to transfer leadership to at shutdown, if this peer is the leader and has one. */
  transferee(now: Instant, isAllowed?: (voter: PeerId) => boolean): PeerId | undefined {
    return this.#isLeading ? this.#transferPolicy.transferee(now, isAllowed) : undefined
  }

  /** Whether the voter set is even because the latest change added a voter. */
  get hasGrown(): boolean {
    return this.#changes.latest.hasGrown
  }

  /** Whether there is no other voter, and no peer that could become one. */
  isAlone(): boolean {
    const { id, state, localStatus, membership } = this.#parts
    const voters = state.configuration?.voters ?? []
    if (voters.some((voter) => voter !== id)) return false
    // A peer that just joined may not have acknowledged anything yet, or may have requested the log
    // only from another voter. Its session shows that it joined. A member that is neither a learner
    // nor has a session may never be admitted.
    const hasJoined = (peer: PeerId) =>
      state.sessions.of(peer) !== undefined || localStatus.learners.includes(peer)
    const others = membership.members().filter((member) => member.id !== id && hasJoined(member.id))
    return !others.some((other) => !isGone(other) && this.peers.mayVote(other.id))
  }

  get #isLeading(): boolean {
    return this.#parts.election.role === 'leader'
  }
}
