/** Gives the `VoterPlanner` its view whenever a review is due, and proposes the change to the log. */
import type { Instant, PeerId } from '@quorate/kernel'
import type { ClusterParts } from '../routing/parts.ts'
import { Claimants } from './claimants.ts'
import { LatestChange } from './latest-change.ts'
import { newcomersOf } from './newcomers.ts'
import type { PeerFacts } from './peer-facts.ts'
import { Probation } from './probation.ts'
import type { TransferPolicy } from './transfer-policy.ts'
import type { VoterPlanner } from './voter-planner.ts'
import type { Electable, Voter } from './voter-view.ts'
import { fewestTolerant } from './wanted-voters.ts'

export class VoterChanges {
  readonly #claimants: Claimants
  readonly latest: LatestChange
  readonly probation: Probation
  readonly #parts: ClusterParts
  readonly #peers: PeerFacts
  readonly #transferPolicy: TransferPolicy

  constructor(parts: ClusterParts, peers: PeerFacts, transferPolicy: TransferPolicy) {
    this.#parts = parts
    this.#peers = peers
    this.#transferPolicy = transferPolicy
    this.#claimants = new Claimants(parts)
    this.latest = new LatestChange(parts)
    this.probation = new Probation(parts)
  }

  work(planner: VoterPlanner, now: Instant): void {
    const { context } = this.#parts
    this.probation.work(this.latest.isSwapping, now)
    const wasAsking = planner.schedule.needsHeartbeat(now)
    const voters = this.#review(planner, now)
    if (voters !== undefined) context.to('state', { type: 'reconfigure', voters })
    if (!wasAsking && planner.schedule.needsHeartbeat(now))
      context.to('election', { type: 'heartbeat' })
  }

  #review(planner: VoterPlanner, now: Instant): readonly PeerId[] | undefined {
    const { id, state, localStatus, membership } = this.#parts
    const { configuration, commitIndex, leading } = state
    const isFree = leading?.mayReconfigure === true && !localStatus.isFull
    if (!planner.schedule.isDue(now, isFree)) return undefined
    const voters = (configuration?.voters ?? []).map((voter) => ({
      ...this.#peers.asVoter(voter, now),
      isPreferred: this.#isPreferred(voter, now),
    }))
    if (configuration === undefined || leading === undefined || this.#awaitsJoins(voters)) {
      planner.schedule.postpone(now)
      return undefined
    }
    const { movesVotes } = this.#peers
    // One or two voters are better off with any learner than without it.
    const takesAny = !movesVotes || voters.length < fewestTolerant
    const learners = localStatus.learners
      .filter((one) => this.#peers.isPresent(one, now) && this.#peers.mayVote(one))
      .filter((one) => takesAny || this.#peers.isSoundLearner(one))
      .map((one) => this.#peers.asLearner(one, leading.stored(one), now))
    const { seats, foundingId } = configuration
    const targetVoters = this.probation.isRunning ? Math.max(seats, 2) : seats
    const members = membership.members().filter((one) => !this.#peers.marked.has(one.id))
    const newcomers = newcomersOf(members, foundingId)
    const mayBePair = this.#peers.mayBePair(voters)
    const claimants = this.#claimantsAmong(learners, voters, now)
    const isSwapping = this.latest.isSwapping && !this.probation.isRunning
    const peers = { self: id, voters, learners, newcomers, claimants }
    const change = { isSwapping, hasGrown: this.latest.hasGrown, movesVotes }
    const view = { ...peers, ...change, targetVoters, commitIndex, isFree, mayBePair }
    const next = planner.review(view, now)
    for (const added of claimants.filter((claimant) => next?.includes(claimant))) {
      this.#claimants.onAdded(added)
      this.#peers.crashLoops.onLeader(added)
    }
    return next
  }

  /**
   * Whether many members are joining, and no voter needs to be replaced meanwhile. Each later group of
   * newcomers would move the votes again. The wait is safe, because their `ready()` waits for the votes.
   */
  #awaitsJoins(voters: readonly Voter[]): boolean {
    const isLeaving = (one: Voter) =>
      one.isRetiring || one.isLeaving || this.#peers.gone.has(one.id)
    return this.#parts.load.isJoining && !this.#peers.isStopping && !voters.some(isLeaving)
  }

  #claimantsAmong(learners: Electable[], voters: Voter[], now: Instant): PeerId[] {
    const rivals = voters.filter(
      ({ id, isPresent }) =>
        id === this.#parts.id || (isPresent && this.#peers.crashLoops.isStable(id, now)),
    )
    const preferred = learners.map(({ id }) => id).filter((id) => this.#isPreferred(id, now))
    const highest = Math.max(...rivals.map(({ priority = 0 }) => priority))
    return this.#claimants.review(preferred, highest, now)
  }

  /** Whether this leader would transfer leadership to `peer` for its priority. */
  #isPreferred(peer: PeerId, now: Instant): boolean {
    const { id, localStatus } = this.#parts
    const isHigher = this.#peers.tagsOf(peer).priority > this.#peers.tagsOf(id).priority
    if (!isHigher || this.#peers.isStopping || localStatus.stalled.includes(peer)) return false
    return this.#transferPolicy.mayPrefer(peer, now)
  }
}
