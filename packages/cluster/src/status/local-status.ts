/**
 * This peer's status: outside any cluster, waiting to bootstrap, or a voter or learner in a
 * cluster. The status determines the tags that it gossips and the peers it keeps links to.
 */
import type { PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { type Configuration, epochOf } from '@quorate/replicated-state'
import { equals } from 'uint8arrays/equals'
import type { MachineInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import { isAutomatic } from '../tokens/scale.ts'
import { decodeTags, digestOfId, encodeTags, type Tags } from '../wire/tags.ts'
import {
  type Admits,
  type Affiliation,
  clustersOf,
  type Found,
  isForeign,
  type OwnTags,
} from './affiliation.ts'
import { type BootstrapCandidates, candidates, waitingPeers } from './candidates.ts'
import { Conflicts, type NotAdmitted } from './conflicts.ts'
import { wantedLinks } from './wanted-links.ts'

/** What a peer without a log decided after it examined the members. */
export interface Adoption {
  /** Whether it stopped joining the cluster it was joining. */
  readonly hasGivenUp: boolean
  /** Whether it is a bootstrap candidate again. */
  readonly mayBootstrap: boolean
  /** The cluster that it starts to join; undefined if none or unchanged. */
  readonly joined: string | undefined
}

export class LocalStatus {
  /** Peers that follow the log without a vote, as far as this voter knows. */
  learners: readonly PeerId[] = []
  /**
   * The members that this leader dials although they have not registered; see `invitations`.
   * @internal
   */
  invited: readonly PeerId[] = []
  /** Whether this peer is leaving permanently. */
  isRetiring = false
  /** Whether this peer is finishing its jobs before it stops. */
  isDraining = false
  /** Whether this peer has work for the leader, but has begun a drain and so does no more of it. */
  declinesLeadership = false
  leaderWork: Tags['leaderWork'] = 'none'
  /** @internal */
  lifelines: Tags['lifelines']
  /** @internal */
  isSteadyLeader = false
  /** @internal */
  isStopping = false
  /** @internal */
  hasStayed = false
  /** For how long the main thread has not answered this peer's worker thread; 0 if it answers. */
  mainBlockedSeconds = 0
  /** The peers that this one finds stalled, which may include itself; see `StallWatch`. */
  stalled: readonly PeerId[] = []
  /** The voters that this peer may succeed; see `UnmetVoters`. */
  unmetVoters: readonly PeerId[] = []
  /** Whether this peer is currently out of disk space. */
  isFull = false
  /**
   * Whether this peer's in-memory cluster seems lost, and this peer no longer holds anything from
   * it.
   */
  isLost = false
  /** About how long this peer's disk writes take; 0 if they are not slow. */
  slowSyncMs = 0
  /** The longest session timeout or safety period that may be in use; 0 without a log. */
  maxTimeoutMs = 0
  /** The log index at which this peer joined; 0 unless it is a newcomer or `notJoinedYet`. */
  joinedAt = 0
  /** This peer's part in broadcasts. */
  messageBits = 0
  /** Whether the survivors of a forced recovery can join it without a restart, as on a LAN. */
  mayRejoin = false
  /** Whether this peer's cluster is likely to yield to another. `MistakenFirst` then gives the advice. */
  expectsToYield = (): boolean => false
  /** The cluster to join as long as it has a live voter, whatever other clusters there are. */
  preferredCluster: string | undefined
  readonly #self: Affiliation
  readonly #conflicts = new Conflicts()
  /** Whether the voters of the cluster being joined can come back. Used until this peer has a log. */
  #mayReturn = false
  #publishedTags: Uint8Array = new Uint8Array(0)

  /** `admits`: whether a link to a peer is allowed. @default all peers */
  constructor(id: PeerId, expect: number | undefined, own: OwnTags, admits: Admits = () => true) {
    this.#self = { id, own, admits, bootstrap: expect, expect, epoch: 1, formerVoters: [] }
  }

  /** The bootstrap id of the cluster that this peer belongs to or is joining. */
  get clusterId(): string | undefined {
    return this.#self.clusterId
  }

  /** Whether this peer has no cluster and may still bootstrap one. */
  get mayBootstrap(): boolean {
    return this.#self.clusterId === undefined && this.#self.expect !== undefined
  }

  /**
   * Chooses the cluster to join while this peer has no log: the one with the highest epoch among
   * those with live voters, or none if there is a tie. The peer stops joining a cluster that loses
   * all live voters before its log arrives, or that turns out to have been recovered since. If
   * those voters had no disk storage, this peer may then bootstrap as if it had just started.
   */
  adopt(members: readonly Member[]): Adoption {
    const found = this.#clustersToJoin(members)
    const latest = Math.max(...Array.from(found.values(), ({ epoch }) => epoch))
    const own = this.#self.clusterId
    const hasGivenUp = own !== undefined && found.get(own)?.epoch !== latest
    if (hasGivenUp) {
      this.#self.clusterId = undefined
      if (!this.#mayReturn) this.#self.expect = this.#self.bootstrap
    }
    const candidates = [...found].filter(([, { epoch }]) => epoch === latest)
    const [first] = candidates
    if (this.#self.clusterId !== undefined || first === undefined || candidates.length > 1) {
      const mayBootstrap = hasGivenUp && this.#self.expect !== undefined
      return { hasGivenUp, mayBootstrap, joined: undefined }
    }
    this.#self.clusterId = first[0]
    this.#mayReturn = first[1].isDurable
    this.#self.expect = undefined
    return { hasGivenUp, mayBootstrap: false, joined: first[0] }
  }

  /**
   * Reports the known clusters while this peer is bound to a proposal. If the proposal produced one
   * of them, its initial voters may all have been replaced since, and no other peer would tell this
   * one.
   */
  bootstrapInputs(members: readonly Member[]): MachineInput[] {
    const foundingIds = [...clustersOf(this.#self, members).keys()]
    return foundingIds.map((foundingId) => ({
      machine: 'bootstrap',
      input: { type: 'heard-founded', foundingId },
    }))
  }

  conflict(members: readonly Member[]): string | undefined {
    if (this.expectsToYield()) return undefined
    return this.#conflicts.next(this.#self, members, this.mayRejoin)
  }

  /** Whether there is a live member that this peer could open a link to. */
  hasReachableMember(members: readonly Member[]): boolean {
    return members.some(
      (one) => one.id !== this.#self.id && !isGone(one) && !isForeign(this.#self, one),
    )
  }

  newForeign(members: readonly Member[]): NotAdmitted[] {
    return this.#conflicts.newForeign(this.#self, members)
  }

  /** Whether this peer may open a link to the member, and shares its transport. */
  canLinkTo(member: Member): boolean {
    return this.admits(member.id) && !isForeign(this.#self, member)
  }

  admits(peer: PeerId): boolean {
    return this.#self.admits(peer)
  }

  /**
   * The clusters with a voter that this peer admits. If there is none, returns all clusters, so
   * that this peer waits for them: a second cluster would be worse.
   */
  #clustersToJoin(members: readonly Member[]): Map<string, Found> {
    const found = clustersOf(
      this.#self,
      members.filter(({ id }) => this.#self.admits(id)),
    )
    const preferred = [...found].filter(([id]) => id === this.preferredCluster)
    if (preferred.length > 0) return new Map(preferred)
    return found.size > 0 ? found : clustersOf(this.#self, members)
  }

  configure(configuration: Omit<Configuration, 'seats'>): void {
    this.#self.clusterId = configuration.foundingId
    this.#self.epoch = epochOf(configuration)
    this.#self.isAutomatic = isAutomatic(configuration)
    if (configuration.voters !== this.#self.voters)
      this.#self.formerVoters = this.#self.voters ?? []
    this.#self.voters = configuration.voters
  }

  /** Called when the log is discarded. */
  forgetCluster(): void {
    this.#self.clusterId = undefined
    this.#self.epoch = 1
    this.#self.isAutomatic = false
    this.#self.voters = undefined
  }

  candidates(members: readonly Member[]): BootstrapCandidates {
    return candidates(this.#self, members)
  }

  /** Whether this peer may bootstrap, and enough peers are waiting to bootstrap. */
  hasBootstrapPeers(members: readonly Member[]): boolean {
    const { expect } = this.#self
    return expect !== undefined && this.candidates(members).peers.length >= expect
  }

  /** The priorities that the voters gossip; 0 for voters that membership does not know. */
  priorities(
    voters: readonly PeerId[],
    memberOf: (peer: PeerId) => Pick<Member, 'tags'> | undefined,
  ): Map<PeerId, number> {
    const priorities = new Map<PeerId, number>()
    for (const voter of voters) {
      const member = voter === this.#self.id ? undefined : memberOf(voter)
      const gossiped = member === undefined ? 0 : decodeTags(member.tags).priority
      priorities.set(voter, voter === this.#self.id ? this.#self.own.priority : gossiped)
    }
    return priorities
  }

  /** The new tags to gossip; undefined if they have not changed. */
  tagsIfChanged(): Uint8Array | undefined {
    const tags = encodeTags({
      // Most public fields are tags of the same name.
      ...this,
      expect: this.#self.clusterId === undefined ? this.#self.expect : undefined,
      clusterId: this.#self.clusterId,
      isVoter: this.#self.voters?.includes(this.#self.id) ?? false,
      stalled: this.stalled.map(digestOfId),
      unmetVoters: this.unmetVoters.map(digestOfId),
      // Only a peer with a `bootstrap` option becomes a newcomer.
      hasBootstrap: this.joinedAt > 0,
      epoch: this.#self.epoch,
      isClusterAutomatic: this.#self.isAutomatic === true,
      ...this.#self.own,
    })
    if (equals(tags, this.#publishedTags)) return undefined
    this.#publishedTags = tags
    return tags
  }

  /** The longest sync time that this peer or another bootstrap candidate reports. */
  slowestSyncMs(members: readonly Member[]): number {
    const times = waitingPeers(this.#self, members).map(
      ({ tags }) => decodeTags(tags).slowSyncMs ?? 0,
    )
    return Math.max(this.slowSyncMs, ...times)
  }

  wantedLinks(members: readonly Member[]): ReadonlySet<PeerId> {
    return wantedLinks(this.#self, members, [...this.learners, ...this.invited])
  }
}
