/**
 * The autopilot runs at the leader. It keeps the right peers in the voter set, and transfers
 * leadership when another voter should lead. It observes members, links and the log, and only makes
 * proposals: the log and the election decide when a proposal is safe to apply.
 */
import type { ElectionEffect } from '@quorate/election'
import { earliest, type Instant, type PeerId, type ReplicaList } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { ClusterInput } from '../contract/cluster.ts'
import type { RunningTime } from '../lan/running-time.ts'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { votersHaveDisks } from '../settings/settings.ts'
import { decodeTags, type Tags } from '../wire/tags.ts'
import { Claimants } from './claimants.ts'
import { CrashLoops } from './crash-loops.ts'
import { JoinWave } from './join-wave.ts'
import { newcomersOf, notJoinedYet } from './newcomers.ts'
import { Outlook } from './outlook.ts'
import { Probation } from './probation.ts'
import { isSuccessor } from './successors.ts'
import { type Fitness, TransferPolicy } from './transfer-policy.ts'
import { type Electable, type Voter, VoterPlanner } from './voter-planner.ts'
import { mayVote } from './wanted-voters.ts'

/** What a peer on a LAN remembers of the voters. */
interface Fleet {
  readonly runningTime: RunningTime
  readonly hints: VoterHints
}

export class Autopilot implements Component {
  readonly #parts: ClusterParts
  readonly #planner: VoterPlanner
  readonly #transferPolicy: TransferPolicy
  readonly #claimants: Claimants
  readonly #crashLoops: CrashLoops
  readonly #joinWave: JoinWave
  readonly #probation: Probation
  /** Voters that died or left. Membership forgets them long before the autopilot replaces them. */
  readonly #gone = new Map<PeerId, { readonly hasLeft: boolean; readonly since: Instant }>()
  /** A stopping peer transfers leadership through its shutdown instead. */
  #isStopping = false
  readonly #isAuto: boolean
  /** Only with an external list. The others are not read while a cluster works. */
  readonly #outlook: Outlook | undefined
  /** The members that are marked for deletion, while an unmarked one can take over from them. */
  #marked: ReadonlySet<PeerId> = new Set()
  readonly #avoids: (voter: PeerId) => boolean
  readonly #fleet: Fleet | undefined

  /**
   * `list`: the kind of this peer's list of replicas; undefined without `bootstrap: 'auto'`.
   * `avoids`: whether a voter must not become the leader, although it is healthy.
   */
  constructor(
    parts: ClusterParts,
    list?: ReplicaList['kind'],
    avoids = (_voter: PeerId) => false,
    fleet?: Fleet,
  ) {
    const { id, timing } = parts
    this.#avoids = avoids
    this.#fleet = fleet
    this.#parts = parts
    this.#isAuto = list !== undefined
    this.#outlook = list === 'external' ? new Outlook() : undefined
    this.#planner = new VoterPlanner(parts)
    this.#claimants = new Claimants(parts)
    this.#crashLoops = new CrashLoops(timing)
    this.#joinWave = new JoinWave(timing)
    this.#probation = new Probation(parts)
    this.#transferPolicy = new TransferPolicy({
      id,
      timing,
      fitnessOf: (peer, now) => this.#fitnessOf(peer, now),
    })
  }

  /** A review that is due waits for the step of the next heartbeat, which saves a wake-up. */
  deadline(): Instant | undefined {
    const reviewAt = this.#planner.deadline
    const latestAt = reviewAt === undefined ? undefined : reviewAt + this.#parts.timing.beatMs
    return earliest(latestAt, this.#transferPolicy.deadline())
  }

  dueAt(now: Instant): Instant | undefined {
    if (this.#probation.isRunning) return now
    return this.#planner.dueAt(now)
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'leave') this.#isStopping = true
    if (input.type !== 'listed' || this.#outlook === undefined) return
    const isNews = this.#outlook.onReading(input)
    this.#updateMarked()
    if (isNews && this.#marked.size > 0 && this.#isLeading) this.#planner.hurry(now)
  }

  onElection(effects: readonly ElectionEffect[], now: Instant): void {
    const { election } = this.#parts
    this.#transferPolicy.onElection(effects, now)
    for (const effect of effects) {
      if (effect.type === 'leader' && effect.leader) this.#crashLoops.onLeader(effect.leader)
    }
    this.#planner.onLeader(election.leader, now)
    this.#planner.onLeadership(election.role === 'leader' ? election.term : undefined, now)
    // The former leader may have handed over in order to retire.
    if (!effects.some((effect) => effect.type === 'role' && effect.role === 'leader')) return
    const voters = this.#parts.state.configuration?.voters ?? []
    if (voters.some((voter) => this.#isRetiring(voter))) this.#planner.hurry(now)
  }

  /** Tracks a member's status. Followers do this too, because they may become the next leader. */
  onMember(member: Member, now: Instant): void {
    const { id, status } = member
    this.#crashLoops.onMember(member, now)
    const voters = this.#parts.state.configuration?.voters ?? []
    if (isGone(member) && voters.includes(id)) {
      this.#gone.set(id, { hasLeft: status === 'left', since: this.#gone.get(id)?.since ?? now })
    } else this.#gone.delete(id)
    if (status !== 'alive' || !this.#isLeading) return
    const { isRetiring, joinedAt } = decodeTags(member.tags)
    if (isRetiring || (joinedAt ?? notJoinedYet) !== notJoinedYet) this.#planner.hurry(now)
  }

  /**
   * Tracks a new voter set. Some voters may have gone before this peer met them or knew they were
   * voters.
   */
  onConfiguration({ voters }: Configuration, now: Instant): void {
    const { id, membership } = this.#parts
    this.#claimants.onVoters(voters)
    for (const peer of this.#gone.keys()) if (!voters.includes(peer)) this.#gone.delete(peer)
    for (const peer of voters) {
      const member = membership.get(peer)
      const isHere = peer === id || (member !== undefined && !isGone(member))
      if (!isHere && !this.#gone.has(peer)) this.#gone.set(peer, { hasLeft: false, since: now })
    }
    this.onStatus()
  }

  /** Passes on the voter priorities that the election does not know yet. */
  onStatus(): void {
    const { state, localStatus, membership, context } = this.#parts
    this.#updateMarked()
    const voters = state.configuration?.voters ?? []
    const priorities = localStatus.priorities(voters, (peer) => membership.get(peer))
    for (const [peer, priority] of this.#transferPolicy.learn(priorities)) {
      context.to('election', { type: 'priority', peer, priority })
    }
  }

  /** Proposes the changes that are due. */
  work(now: Instant): void {
    const { id, localStatus, context } = this.#parts
    this.#probation.work(this.#claimants.isSwapping, now)
    const wasAsking = this.#planner.needsHeartbeat(now)
    const voters = this.#reviewVoters(now)
    if (voters !== undefined) context.to('state', { type: 'reconfigure', voters })
    if (!wasAsking && this.#planner.needsHeartbeat(now))
      context.to('election', { type: 'heartbeat' })
    const mayTransfer = this.#isLeading && !this.#isStopping
    const to =
      mayTransfer && (this.#marked.has(id) || localStatus.declinesLeadership)
        ? this.#transferPolicy.nextBeforeEnd(now)
        : this.#transferPolicy.next(now, mayTransfer, localStatus.isFull)
    if (to !== undefined) context.to('election', { type: 'transfer', to })
  }

  /**
   * The voter to transfer leadership to at shutdown; undefined if there is none or this peer is not
   * the leader.
   */
  transferee(now: Instant, isAllowed?: (voter: PeerId) => boolean): PeerId | undefined {
    return this.#isLeading ? this.#transferPolicy.transferee(now, isAllowed) : undefined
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
    return !others.some((other) => !isGone(other) && this.#mayVote(other.id))
  }

  get #isLeading(): boolean {
    return this.#parts.election.role === 'leader'
  }

  #reviewVoters(now: Instant): readonly PeerId[] | undefined {
    // Only the leader reviews the voter set.
    if (this.#planner.deadline === undefined) return undefined
    const { id, state, localStatus } = this.#parts
    const { configuration, commitIndex, leading } = state
    const isFree = leading?.mayReconfigure === true && !localStatus.isFull
    if (!this.#planner.isDue(now, isFree)) return undefined
    if (configuration === undefined || leading === undefined) {
      this.#planner.postpone(now)
      return undefined
    }
    const voters = configuration.voters.map((voter) => this.#asVoter(voter, now))
    const learners = localStatus.learners
      .filter((learner) => this.#isElectable(learner, now))
      .map((learner) => ({
        id: learner,
        stored: leading.stored(learner),
        heardAt: this.#heardAt(learner),
        succeeds: this.#predecessorsOf(learner),
      }))
    if (this.#awaitsJoins(voters, now)) {
      this.#planner.postpone(now)
      return undefined
    }
    const { seats, foundingId } = configuration
    const targetVoters = this.#probation.isRunning ? Math.max(seats, 2) : seats
    const members = this.#parts.membership.members().filter((one) => !this.#marked.has(one.id))
    const newcomers = newcomersOf(members, foundingId)
    const mayBePair = this.#mayBePair(voters)
    const claimants = this.#claimantsAmong(learners, voters, now)
    const isSwapping = this.#claimants.isSwapping && !this.#probation.isRunning
    const peers = { self: id, voters, learners, newcomers, claimants }
    const view = { ...peers, targetVoters, commitIndex, isFree, mayBePair, isSwapping }
    const next = this.#planner.review(view, now)
    for (const added of claimants.filter((claimant) => next?.includes(claimant))) {
      this.#claimants.onAdded(added)
      this.#crashLoops.onLeader(added)
    }
    return next
  }

  #predecessorsOf(learner: PeerId): PeerId[] {
    const member = this.#parts.membership.get(learner)
    const hints = this.#fleet?.hints.all ?? []
    return hints.filter((voter) => member && isSuccessor(member, voter)).map(({ id }) => id)
  }

  /** Whether many members are joining, and no voter needs to be replaced meanwhile. */
  #awaitsJoins(voters: readonly Voter[], now: Instant): boolean {
    const { membership, state } = this.#parts
    const isWaiting = (one: Member) => !isGone(one) && state.sessions.of(one.id) === undefined
    const isRunning = this.#joinWave.isRunning(membership.members().filter(isWaiting).length, now)
    const isLeaving = ({ id, isRetiring }: Voter) => isRetiring || this.#gone.has(id)
    return isRunning && !this.#isStopping && !voters.some(isLeaving)
  }

  #claimantsAmong(
    learners: readonly Electable[],
    voters: readonly Voter[],
    now: Instant,
  ): PeerId[] {
    const rivals = voters.filter(
      ({ id, isPresent }) =>
        id === this.#parts.id || (isPresent && this.#crashLoops.isStable(id, now)),
    )
    const preferred = learners.map(({ id }) => id).filter((id) => this.#isPreferred(id, now))
    return this.#claimants.review(
      preferred,
      Math.max(...rivals.map(({ priority = 0 }) => priority)),
      now,
    )
  }

  /** Whether this leader would transfer leadership to `peer` for its priority. */
  #isPreferred(peer: PeerId, now: Instant): boolean {
    const isHigher = this.#tagsOf(peer).priority > this.#tagsOf(this.#parts.id).priority
    if (!isHigher || this.#isStopping || this.#parts.localStatus.stalled.includes(peer))
      return false
    return this.#transferPolicy.mayPrefer(peer, now)
  }

  /**
   * A third voter that is missing may only be cut off. It has ended for good if the list names just
   * those that are present.
   */
  #mayBePair(voters: readonly Voter[]): boolean {
    if (!this.#isAuto || this.#votersHaveDisks) return false
    const present = voters.filter(({ isPresent }) => isPresent)
    if (present.some(({ id }) => this.#tagsOf(id).isAuto !== true)) return false
    const addresses = present.map(({ id }) => this.#parts.membership.get(id)?.address)
    return voters.length === 2 || this.#outlook?.namesOnly(addresses) === true
  }

  /**
   * A replica that is marked for deletion may lose its network before it is told to stop, for example
   * when a mesh's proxy ends first. So it counts as retiring from the mark on. With disks, a mark
   * usually means a restart.
   */
  #updateMarked(): void {
    const { membership, state } = this.#parts
    const { configuration } = state
    const ending = this.#outlook?.ending
    if (this.#marked.size > 0) this.#marked = new Set()
    if (!ending?.size || configuration === undefined || this.#votersHaveDisks) return
    const members = membership.members()
    const hasHeir = members.some(({ address, status, tags }) => {
      const decoded = decodeTags(tags)
      const isStaying = status === 'alive' && !ending.has(address)
      const hasJoined = decoded.clusterId === configuration.foundingId
      return isStaying && hasJoined && mayVote(decoded, configuration)
    })
    if (!hasHeir) return
    this.#marked = new Set(members.filter(({ address }) => ending.has(address)).map(({ id }) => id))
  }

  #isRetiring(peer: PeerId): boolean {
    return this.#tagsOf(peer).isRetiring || this.#marked.has(peer)
  }

  /**
   * Whether `peer` can become a voter: it is present, is staying, and its storage is at least as
   * durable as that of the initial voters.
   */
  #isElectable(peer: PeerId, now: Instant): boolean {
    return this.#isPresent(peer, now) && this.#mayVote(peer)
  }

  #mayVote(peer: PeerId): boolean {
    const { configuration } = this.#parts.state
    if (configuration === undefined || this.#marked.has(peer)) return false
    return mayVote(this.#tagsOf(peer), configuration)
  }

  /** Whether all voters use disk storage. */
  get #votersHaveDisks(): boolean {
    const { configuration } = this.#parts.state
    return configuration !== undefined && votersHaveDisks(configuration.settings)
  }

  #asVoter(peer: PeerId, now: Instant): Voter {
    const { isDurable, isRetiring, isFull, priority } = this.#tagsOf(peer)
    const gone = this.#gone.get(peer)
    return {
      id: peer,
      isPresent: peer === this.#parts.id || this.#isPresent(peer, now),
      heardAt: this.#heardAt(peer),
      isFull,
      isStoring: this.#parts.state.leading?.isStoring(peer) === true,
      isRetiring: this.#isRetiring(peer),
      isOnlyMarked: !isRetiring && this.#marked.has(peer),
      // This peer has no tags for a voter that it has never met.
      isDurable: isDurable || this.#votersHaveDisks,
      hasLeft: gone?.hasLeft === true,
      goneSince: gone?.since ?? Number.POSITIVE_INFINITY,
      isOverdue: this.#fleet?.runningTime.isOverdue(peer) === true,
      hasCrashed: this.#parts.connections.hasCrashed(peer),
      session: this.#parts.state.leading?.sessionOf(peer),
      priority,
      isPreferred: this.#isPreferred(peer, now),
    }
  }

  /**
   * A peer is unfit to lead if it cannot write, or is stopping (its session is closed or it is
   * retiring).
   */
  #fitnessOf(peer: PeerId, now: Instant): Fitness {
    const { state } = this.#parts
    const { isFull, slowSyncMs = 0 } = this.#tagsOf(peer)
    const isStaying = state.sessions.of(peer) !== undefined && !this.#isRetiring(peer) && !isFull
    const lag = state.leading?.isReady === true ? state.leading.lagOf(peer) : undefined
    const isStable = this.#crashLoops.isStable(peer, now)
    const isPending = !(state.leading?.mayReconfigure && state.leading.isStoring(peer))
    const isReachable = isStaying && !this.#avoids(peer) && this.#isPresent(peer, now)
    return { isReachable, lag, slowSyncMs, isStable, isPending }
  }

  /**
   * Requires a recent acknowledgement: after a power loss a member looks alive for seconds, but its
   * acknowledgements stop immediately.
   */
  #isPresent(peer: PeerId, now: Instant): boolean {
    const { election, connections } = this.#parts
    const isHeard = election.leaderLease?.isAnswering(peer, now) ?? true
    return isHeard && this.#isAlive(peer) && connections.isOpen(peer)
  }

  #heardAt(peer: PeerId): Instant {
    return this.#parts.election.leaderLease?.linkAcknowledgedAt(peer) ?? Number.NEGATIVE_INFINITY
  }

  #isAlive(peer: PeerId): boolean {
    return this.#parts.membership.get(peer)?.status === 'alive'
  }

  #tagsOf(peer: PeerId): Tags {
    return decodeTags(this.#parts.membership.get(peer)?.tags ?? new Uint8Array(0))
  }
}
