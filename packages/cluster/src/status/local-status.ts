/**
 * This peer's status: outside any cluster, waiting to bootstrap, or a voter or learner in a
 * cluster. The status determines the tags that it gossips and the peers it keeps links to.
 */
import { forgetOldest, isClockEpoch, type NetworkInput, type PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { type Configuration, epochOf } from '@quorate/replicated-state'
import { equals } from 'uint8arrays/equals'
import type { MachineInput } from '../contract/cluster.ts'
import { messageBits } from '../contract/messages.ts'
import { isGone } from '../members/is-gone.ts'
import { decodeTags, digestOfId, encodeTags, type Tags } from '../wire/tags.ts'

type NotAdmitted = Extract<NetworkInput, { type: 'not-admitted' }>

/** The tags that never change. */
type OwnTags = Pick<
  Tags,
  | 'transport'
  | 'isDurable'
  | 'priority'
  | 'isForwarded'
  | 'boot'
  | 'featureBits'
  | 'isObserver'
  | 'isAuto'
  | 'hasPermits'
  | 'awaitsDrains'
  | 'claimsVote'
  | 'readsLastFrames'
  | 'hostDigest'
>

type Admits = (peer: PeerId) => boolean

/** A cluster in which another member is a voter. */
interface Found {
  /** The name of one of its voters. */
  readonly name: string
  readonly epoch: number
  /** Whether its voters can come back from a crash with their state. */
  readonly isDurable: boolean
}

/** The peers that are waiting to bootstrap, according to membership. */
export interface BootstrapCandidates {
  /** This peer, and the admitted peers with the same `expect`. */
  readonly peers: readonly PeerId[]
  /** How many other peers are waiting, with a different `expect` or not admitted. */
  readonly unlike: number
}

/** What a peer without a log decided after it examined the members. */
export interface Adoption {
  /** Whether it stopped joining the cluster it was joining. */
  readonly hasGivenUp: boolean
  /** Whether it is a bootstrap candidate again. */
  readonly mayBootstrap: boolean
  /** The cluster that it starts to join; undefined if none or unchanged. */
  readonly joined: string | undefined
}

/** How many reported conflicts are remembered. */
const maxReported = 1_024

const joinAdvice =
  'choose the one to keep, stop all peers of the other, rename their storage directories to keep ' +
  'the old data, and start them without the bootstrap option'

export class LocalStatus {
  /** Peers that follow the log without a vote, as far as this voter knows. */
  learners: readonly PeerId[] = []
  /** Whether this peer is leaving permanently. */
  isRetiring = false
  /** Whether this peer is finishing its jobs before it stops. */
  isDraining = false
  /** Whether this peer has work for the leader, but has begun a drain and so does no more of it. */
  declinesLeadership = false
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
  /** The longest session timeout that may be in use; 0 unless the cluster was reconfigured. */
  reconfiguredTimeoutMs = 0
  /** The log index at which this peer joined; 0 unless it is a newcomer or `notJoinedYet`. */
  joinedAt = 0
  /** This peer's part in broadcasts. */
  messageBits: number = messageBits.isSupported
  /** Whether the survivors of a forced recovery can join it without a restart, as on a LAN. */
  mayRejoin = false
  /** The cluster to join as long as it has a live voter, whatever other clusters there are. */
  preferredCluster: string | undefined
  readonly #id: PeerId
  readonly #own: OwnTags
  readonly #admits: Admits
  readonly #bootstrap: number | undefined
  /** The `expect` value, set while this peer may bootstrap a cluster. */
  #expect: number | undefined
  #clusterId: string | undefined
  /** The cluster's epoch according to the local log. */
  #epoch = 1
  /**
   * Whether the voters of the cluster being joined can come back. Used until this peer has a log.
   */
  #mayReturn = false
  #voters: readonly PeerId[] | undefined
  /** The voters before the latest configuration. */
  #formerVoters: readonly PeerId[] = []
  #publishedTags: Uint8Array = new Uint8Array(0)
  readonly #reported = new Set<string>()
  /** The members with another transport that have been reported. */
  #foreign: ReadonlySet<PeerId> = new Set()

  /** `admits`: whether a link to a peer is allowed. @default all peers */
  constructor(id: PeerId, expect: number | undefined, own: OwnTags, admits: Admits = () => true) {
    this.#id = id
    this.#own = own
    this.#admits = admits
    this.#bootstrap = expect
    this.#expect = expect
  }

  /** The bootstrap id of the cluster that this peer belongs to or is joining. */
  get clusterId(): string | undefined {
    return this.#clusterId
  }

  /** Whether this peer has no cluster and may still bootstrap one. */
  get mayBootstrap(): boolean {
    return this.#clusterId === undefined && this.#expect !== undefined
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
    const own = this.#clusterId
    const hasGivenUp = own !== undefined && found.get(own)?.epoch !== latest
    if (hasGivenUp) {
      this.#clusterId = undefined
      if (!this.#mayReturn) this.#expect = this.#bootstrap
    }
    const candidates = [...found].filter(([, { epoch }]) => epoch === latest)
    const [first] = candidates
    if (this.#clusterId !== undefined || first === undefined || candidates.length > 1) {
      const mayBootstrap = hasGivenUp && this.#expect !== undefined
      return { hasGivenUp, mayBootstrap, joined: undefined }
    }
    this.#clusterId = first[0]
    this.#mayReturn = first[1].isDurable
    this.#expect = undefined
    return { hasGivenUp, mayBootstrap: false, joined: first[0] }
  }

  /**
   * Reports the known clusters while this peer is bound to a proposal. If the proposal produced one
   * of them, its initial voters may all have been replaced since, and no other peer would tell this
   * one.
   */
  bootstrapInputs(members: readonly Member[]): MachineInput[] {
    const foundingIds = [...this.#clustersOf(members).keys()]
    return foundingIds.map((foundingId) => ({
      machine: 'bootstrap',
      input: { type: 'heard-founded', foundingId },
    }))
  }

  /** @deprecated Use `bootstrapInputs`. This is its name and its result in 0.1.0. */
  foundings(
    members: readonly Member[],
  ): { room: 'founding'; input: { type: 'heard-founded'; foundingId: string } }[] {
    return [...this.#clustersOf(members).keys()].map((foundingId) => ({
      room: 'founding',
      input: { type: 'heard-founded', foundingId },
    }))
  }

  /**
   * Returns a warning if another cluster has the same name (clusters never merge), or if a peer has
   * a different `expect`. Each conflict is reported once.
   */
  conflict(members: readonly Member[]): string | undefined {
    const unlike = this.#waitingPeers(members).find((one) => this.#isUnlike(one))
    if (unlike !== undefined && !this.#reported.has(unlike.id)) {
      this.#report(unlike.id)
      return `${unlike.name} expects another number of initial voters; set the same bootstrap.expect on all of them`
    }
    const found = this.#clustersOf(members)
    const own = this.#clusterId
    // The peers of automatic clusters settle this themselves, or say how an operator can.
    const epochs = [this.#epoch, ...Array.from(found.values(), ({ epoch }) => epoch)]
    const isAutomatic = this.#bootstrap === undefined && epochs.some(isClockEpoch)
    if (isAutomatic && (this.#own.isAuto === true || !this.#own.isDurable)) return undefined
    if (own === undefined && found.size < 2) return undefined
    for (const [clusterId, other] of found) {
      if (clusterId === own || this.#reported.has(clusterId)) continue
      this.#report(clusterId)
      return this.#conflictWith(clusterId, other)
    }
    return undefined
  }

  /**
   * Bounds the set, because a peer that keeps restarting may bootstrap a cluster with a new id each
   * time.
   */
  #report(id: string): void {
    this.#reported.add(id)
    forgetOldest(this.#reported, maxReported)
  }

  #conflictWith(clusterId: string, { name, epoch }: Found): string {
    const text = `${name} votes in another cluster of this name (${clusterId}`
    if (this.#voters === undefined || epoch === this.#epoch) {
      return `${text}): clusters never merge; ${joinAdvice}`
    }
    const both = `${text}, epoch ${epoch}; this one has epoch ${this.#epoch}): clusters never merge`
    const [older, newer] = epoch > this.#epoch ? ['this peer', 'that one'] : [name, 'this one']
    const advice = `${both}; ${older} joins ${newer} only after a restart with an empty directory`
    const recovered = 'unless it is a survivor of the same forced recovery'
    return this.mayRejoin ? `${advice}, ${recovered} (see quorate keep)` : advice
  }

  /** Whether there is a live member that this peer could open a link to. */
  hasReachableMember(members: readonly Member[]): boolean {
    return members.some((one) => one.id !== this.#id && !isGone(one) && !this.#isForeign(one))
  }

  /** Another name for `hasReachableMember`. */
  canMeetAnybody(members: readonly Member[]): boolean {
    return this.hasReachableMember(members)
  }

  /**
   * Reports members that use another transport, once each while they are present. No link to them
   * can open. They still count when deciding whether to bootstrap, because two clusters would be
   * worse than none.
   */
  newForeign(members: readonly Member[]): NotAdmitted[] {
    const foreign = members.filter((member) => !isGone(member) && this.#isForeign(member))
    const reported = this.#foreign
    this.#foreign = new Set(foreign.map(({ id }) => id))
    return foreign.filter(({ id }) => !reported.has(id)).map((member) => this.#refusalOf(member))
  }

  #refusalOf({ name, address }: Member): NotAdmitted {
    const [own, other] = this.#own.transport === 'tcp' ? ['TCP', 'QUIC'] : ['QUIC', 'TCP']
    const text = `${name} at ${address} has its links over ${other}, and this peer over ${own}: use the same transport on all peers of a cluster`
    return { type: 'not-admitted', address, reason: 'other-transport', text }
  }

  /** Whether this peer may open a link to the member, and shares its transport. */
  canLinkTo(member: Member): boolean {
    return this.admits(member.id) && !this.#isForeign(member)
  }

  admits(peer: PeerId): boolean {
    return this.#admits(peer)
  }

  #isForeign({ id, tags }: Member): boolean {
    return id !== this.#id && decodeTags(tags).transport !== this.#own.transport
  }

  /**
   * The clusters with a voter that this peer admits. If there is none, returns all clusters, so
   * that this peer waits for them: a second cluster would be worse.
   */
  #clustersToJoin(members: readonly Member[]): Map<string, Found> {
    const found = this.#clustersOf(members.filter(({ id }) => this.#admits(id)))
    const preferred = [...found].filter(([id]) => id === this.preferredCluster)
    if (preferred.length > 0) return new Map(preferred)
    return found.size > 0 ? found : this.#clustersOf(members)
  }

  /** The clusters that have a live voter. */
  #clustersOf(members: readonly Member[]): Map<string, Found> {
    const found = new Map<string, Found>()
    for (const member of members) {
      if (member.id === this.#id || isGone(member)) continue
      const { clusterId, isVoter, epoch, isDurable } = decodeTags(member.tags)
      if (clusterId === undefined || !isVoter) continue
      found.set(clusterId, { name: member.name, epoch, isDurable })
    }
    return found
  }

  configure(configuration: Pick<Configuration, 'foundingId' | 'epoch' | 'voters'>): void {
    this.#clusterId = configuration.foundingId
    this.#epoch = epochOf(configuration)
    if (configuration.voters !== this.#voters) this.#formerVoters = this.#voters ?? []
    this.#voters = configuration.voters
  }

  /** Called when the log is discarded. */
  forgetCluster(): void {
    this.#clusterId = undefined
    this.#epoch = 1
    this.#voters = undefined
  }

  /**
   * Returns the bootstrap candidates. Suspected members count only if they are needed, because a
   * peer that keeps crashing and restarting appears as several members until its earlier runs are
   * declared dead.
   */
  candidates(members: readonly Member[]): BootstrapCandidates {
    const present = this.#candidatesAmong(members.filter(({ status }) => status === 'alive'))
    const areEnough = present.peers.length >= (this.#expect ?? 1)
    return areEnough ? present : this.#candidatesAmong(members)
  }

  #candidatesAmong(members: readonly Member[]): BootstrapCandidates {
    const others = this.#waitingPeers(members)
    const alike = others.filter((member) => !this.#isUnlike(member) && this.#admits(member.id))
    const peers = [this.#id, ...alike.map(({ id }) => id)]
    return { peers, unlike: others.length - alike.length }
  }

  /** Whether this peer expects other peers, and enough of them are waiting to bootstrap. */
  hasBootstrapPeers(members: readonly Member[]): boolean {
    const expect = this.#expect ?? 1
    return expect > 1 && this.candidates(members).peers.length >= expect
  }

  /** @deprecated Use `hasBootstrapPeers`. This is its name in 0.1.0. */
  hasFounders(members: readonly Member[]): boolean {
    return this.hasBootstrapPeers(members)
  }

  #waitingPeers(members: readonly Member[]): Member[] {
    return members.filter((member) => {
      if (member.id === this.#id || isGone(member)) return false
      const tags = decodeTags(member.tags)
      return tags.expect !== undefined && tags.clusterId === undefined
    })
  }

  #isUnlike({ tags }: Member): boolean {
    return this.#expect !== undefined && decodeTags(tags).expect !== this.#expect
  }

  /** The priorities that the voters gossip; 0 for voters that membership does not know. */
  priorities(
    voters: readonly PeerId[],
    memberOf: (peer: PeerId) => Pick<Member, 'tags'> | undefined,
  ): Map<PeerId, number> {
    const priorities = new Map<PeerId, number>()
    for (const voter of voters) {
      const member = voter === this.#id ? undefined : memberOf(voter)
      const gossiped = member === undefined ? 0 : decodeTags(member.tags).priority
      priorities.set(voter, voter === this.#id ? this.#own.priority : gossiped)
    }
    return priorities
  }

  /** The new tags to gossip; undefined if they have not changed. */
  tagsIfChanged(): Uint8Array | undefined {
    const tags = encodeTags({
      expect: this.#clusterId === undefined ? this.#expect : undefined,
      clusterId: this.#clusterId,
      isVoter: this.#voters?.includes(this.#id) ?? false,
      isRetiring: this.isRetiring,
      isDraining: this.isDraining,
      declinesLeadership: this.declinesLeadership,
      mainBlockedSeconds: this.mainBlockedSeconds,
      stalled: this.stalled.map(digestOfId),
      unmetVoters: this.unmetVoters.map(digestOfId),
      isFull: this.isFull,
      isLost: this.isLost,
      slowSyncMs: this.slowSyncMs,
      reconfiguredTimeoutMs: this.reconfiguredTimeoutMs,
      joinedAt: this.joinedAt,
      messageBits: this.messageBits,
      // Only a peer with a `bootstrap` option becomes a newcomer.
      hasBootstrap: this.joinedAt > 0,
      epoch: this.#epoch,
      ...this.#own,
    })
    if (equals(tags, this.#publishedTags)) return undefined
    this.#publishedTags = tags
    return tags
  }

  /** The longest sync time that this peer or another bootstrap candidate reports. */
  slowestSyncMs(members: readonly Member[]): number {
    const times = this.#waitingPeers(members).map(({ tags }) => decodeTags(tags).slowSyncMs ?? 0)
    return Math.max(this.slowSyncMs, ...times)
  }

  /** The peers to keep links to. */
  wantedLinks(members: readonly Member[]): ReadonlySet<PeerId> {
    const voters = this.#voters ?? []
    const wanted = new Set<PeerId>(voters)
    const isVoter = wanted.has(this.#id)
    if (isVoter) for (const learner of this.learners) wanted.add(learner)
    for (const { id, status } of members) {
      // A learner that has left stays registered for a while, and need not be dialled.
      if (status === 'left' && !voters.includes(id)) wanted.delete(id)
      // A removed voter would lose its link before it registers as a learner.
      if (status === 'alive' && isVoter && this.#formerVoters.includes(id)) wanted.add(id)
    }
    // The local voter set may be missing or outdated, so also link to members tagged as voters.
    for (const member of members) {
      if (!isGone(member) && this.#isWorthLinking(member)) wanted.add(member.id)
    }
    wanted.delete(this.#id)
    return wanted
  }

  /**
   * Whether to link to a member: a voter of this peer's cluster or, without a cluster, a fellow
   * candidate.
   */
  #isWorthLinking(member: Member): boolean {
    if (this.#isForeign(member)) return false
    const tags = decodeTags(member.tags)
    if (this.#clusterId !== undefined) return tags.isVoter && tags.clusterId === this.#clusterId
    return this.#expect !== undefined && tags.expect === this.#expect
  }
}
