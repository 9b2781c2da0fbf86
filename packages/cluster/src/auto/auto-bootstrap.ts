/**
 * `bootstrap: 'auto'`: starts a cluster when no listed replica has one, recovers one whose majority is
 * gone for good, and leaves one that a newer cluster has replaced. The safety argument is in
 * docs/explanation/automatic-bootstrap.md.
 *
 * A peer without the option has no list. It only answers polls, and follows an automatic cluster
 * through its recoveries.
 */
import {
  type Address,
  asClockEpoch,
  clockEpoch,
  earliest,
  type Instant,
  integerBelow,
  isClockEpoch,
  type ListReading,
  majority,
  type NetworkInput,
  type PeerId,
  type Ports,
  safeShareMs,
  type Timing,
} from '@quorate/kernel'
import type { Member, Membership } from '@quorate/membership'
import { type Configuration, epochOf, type ReplicatedState } from '@quorate/replicated-state'
import { isGone, type LocalStatus } from '../lifecycle/local-status.ts'
import type { StepContext } from '../routing/step-context.ts'
import { areOfDisks, changeSettings, initialVoterCount } from '../settings.ts'
import { type CensusMessage, decodeCensus, encodeCensus } from '../wire/census.ts'
import { decodeTags } from '../wire/tags.ts'
import { Census, type Finding } from './census.ts'
import { Claim } from './claim.ts'
import { Listing } from './listing.ts'
import { Permit } from './permit.ts'
import { Promises } from './promises.ts'
import { Sightings } from './sightings.ts'
import {
  type ClusterName,
  isNewer,
  outranks,
  type ReplacedNotice,
  type ReplicaStatus,
} from './status.ts'
import { waitReason } from './wait-reason.ts'

export interface AutoBootstrapOptions {
  readonly ports: Pick<Ports, 'id' | 'address' | 'boot' | 'random' | 'list' | 'storage'>
  /** The name of the cluster. */
  readonly name: string
  /** `auto`, `expect`, or neither for a peer that only joins. */
  readonly mode: 'auto' | 'expect' | 'join'
  readonly timing: Timing
  /** The settings of a cluster that this peer bootstraps. */
  readonly settings: Uint8Array
  /** The session timeout in this peer's options, which the cluster's may differ from. */
  readonly ownTimeoutMs: number
  readonly maxSessionTimeoutMs: () => number
  readonly context: StepContext
  readonly membership: Pick<Membership, 'members' | 'get'>
  readonly election: { readonly leader: PeerId | undefined }
  readonly state: Pick<ReplicatedState, 'configuration' | 'log' | 'tree'>
  readonly standing: Pick<LocalStatus, 'forgetCluster'>
}

/** A failover takes less than this many election timeouts, and needs no census. */
const leaderlessTimeouts = 2

/** How many probe intervals discovery gets to find peers that the list lacks, such as older releases. */
const searchIntervals = 2

const never = Number.NEGATIVE_INFINITY
const noAddresses: ReadonlySet<Address> = new Set()

export class AutoBootstrap {
  readonly #options: AutoBootstrapOptions
  readonly #listing: Listing | undefined
  readonly #census: Census
  readonly #permit: Permit
  readonly #promises = new Promises()
  readonly #sightings = new Sightings()
  #cluster: ClusterName | undefined
  #origin: ReplicaStatus['origin']
  #replaced: ReplacedNotice | undefined
  #claim: Claim | undefined
  /** A better replica is polling, so this one need not. */
  #deferredUntil: Instant = never
  #startedAt: Instant | undefined
  #leaderlessSince: Instant | undefined
  #silent: readonly Address[] = []
  #isStopping = false
  #isRegistered = false
  #now: Instant = never
  #deadline: Instant | undefined

  constructor(options: AutoBootstrapOptions) {
    this.#options = options
    const { ports, mode, timing, context } = options
    const { list, address } = ports
    if (mode === 'auto' && list !== undefined) {
      const { kind, lagMs } = list
      const timeouts = {
        ownTimeoutMs: options.ownTimeoutMs,
        maxTimeoutMs: options.maxSessionTimeoutMs,
      }
      this.#listing = new Listing({ kind, lagMs, address, timing, ...timeouts })
    }
    this.#permit = new Permit(context)
    this.#census = new Census({
      timing,
      poll: (to, now) => this.#poll(to, now),
      probe: (effect) => context.push(effect),
    })
  }

  get deadline(): Instant | undefined {
    return this.#deadline
  }

  get mayHold(): boolean {
    return this.#permit.mayHold
  }

  /** When this peer's lease and session end at the latest. */
  get holdsUntil(): Instant {
    return this.#listing?.confirmedUntil ?? Number.POSITIVE_INFINITY
  }

  /** Whether this peer is not a replica, and its leader may be one. */
  get hasLimitedGrants(): boolean {
    const { latest, hasSeenReplica } = this.#sightings
    return this.#listing === undefined && (latest !== undefined || hasSeenReplica)
  }

  /** A census finds every replica, but may miss other peers. So only their sessions are limited. */
  maxGrantMs(holder: PeerId): number | undefined {
    if (this.#listing === undefined) return undefined
    const { ports, membership } = this.#options
    const tags = membership.get(holder)?.tags
    const isReplica = holder === ports.id || (tags !== undefined && decodeTags(tags).isAuto)
    return isReplica ? Number.POSITIVE_INFINITY : this.#listing.maxGrantMs(this.#now)
  }

  /** Why this peer takes no part in a cluster, as far as the list and the census explain it. */
  get waitReason(): string | undefined {
    const isWell = this.mayHold && this.#options.election.leader !== undefined
    if (isWell || (this.#listing === undefined && !this.isSuperseded)) return undefined
    return waitReason({
      address: this.#options.ports.address,
      listing: this.#listing,
      now: this.#now,
      newer: this.isSuperseded ? this.#sightings.latest : undefined,
      isPinned: this.#isPinned,
      hasLog: this.#cluster !== undefined,
      isSettled: this.#now >= (this.#listing?.settlesAt(this.#sessionTimeoutMs) ?? never),
      isRecovering: this.#claim !== undefined || this.#now < this.#promises.until,
      silent: this.#silent,
    })
  }

  /** Call before every input, so that no late reading can bridge a lapse. */
  begin(now: Instant): void {
    this.#now = now
    this.#startedAt ??= now
    this.#updatePermit()
  }

  stop(): void {
    this.#isStopping = true
  }

  resumed(lostMs: number): void {
    this.#listing?.resumed(lostMs, this.#now)
    this.#claim = undefined
    this.#census.restart(this.#now)
    this.#updatePermit()
  }

  onReading(reading: ListReading): void {
    this.#listing?.onReading(reading, this.#now)
  }

  onProbed(probed: Extract<NetworkInput, { type: 'probed' }>): void {
    if (probed.result === 'silent') return
    this.#census.onProbed(probed.address, probed.result === 'absent' && probed.isRefused === true)
  }

  onMember(member: Member): void {
    this.#sightings.onMember(member, this.#options.state.configuration?.voters ?? [])
  }

  onConfiguration(configuration: Configuration): void {
    this.#cluster = { id: configuration.foundingId, epoch: epochOf(configuration) }
    this.#sightings.onCluster(this.#cluster)
    this.#promises.release(this.#cluster, configuration.voters)
    this.#sightings.onVoters(configuration.voters, (peer) => this.#options.membership.get(peer))
    this.#updatePermit()
  }

  /** Called when an operator has forced a recovery at this peer. */
  onForcedRecovery(): void {
    const { id } = this.#cluster ?? {}
    if (id !== undefined) this.#origin = { id, revision: this.#options.state.tree.revision }
    this.#permit.prove()
  }

  onSessionOpened(): void {
    this.#permit.prove()
    if (this.#replaced !== undefined) this.#options.context.push(this.#replaced)
    this.#replaced = undefined
  }

  onDatagram(from: Address, bytes: Uint8Array): void {
    const { name, ports, context } = this.#options
    const message = decodeCensus(name, bytes)
    if (message === undefined) return context.mark('message-unreadable')
    const wasIdle = !this.mayHold
    this.#sightings.onStatus(message.status)
    if (!message.isAnswer) return this.#onPoll(from, message)
    const { address, nonce, askedAt, promiseMs, status } = message
    if (nonce !== ports.boot.nonce || askedAt > this.#now) return
    const hasPromised = promiseMs >= this.#census.promiseMs
    this.#census.onAnswer({ address, askedAt, status, hasPromised })
    // The old log stays until the new cluster is seen to work, because it may be needed again.
    const isCurrent = status.hasLeader && status.cluster?.id === this.#sightings.latest?.id
    if (wasIdle && isCurrent && this.isSuperseded && !this.#isPinned) this.#abandon(status)
  }

  /** Call after every input. */
  work(): void {
    const now = this.#now
    if (this.#options.election.leader !== undefined) this.#leaderlessSince = undefined
    else this.#leaderlessSince ??= now
    this.#updatePermit()
    this.#registerIfNeeded()
    this.#deadline = undefined
    const listing = this.#listing
    const isSeeking = listing !== undefined && this.#isSeeking()
    if (isSeeking) this.#seek(listing)
    else this.#rest()
    if (listing !== undefined) this.#readIfDue(listing, isSeeking)
    this.#wakeAt(this.#census.deadline, this.#promises.until, this.holdsUntil)
    this.#updatePermit()
  }

  /** Whether this peer has heard of a newer cluster than its own, and so may hold nothing. */
  get isSuperseded(): boolean {
    const cluster = this.#cluster
    if (cluster === undefined || !isNewer(this.#sightings.latest, cluster)) return false
    // `advance` raises the epoch of a cluster that stays the same.
    if (this.#sightings.latest?.id === cluster.id) return false
    const { mode } = this.#options
    return mode === 'auto' || (mode === 'join' && isClockEpoch(cluster.epoch))
  }

  /** Whether this peer rules out an automatic replacement of its cluster. */
  get #isPinned(): boolean {
    const { mode, state, ports } = this.#options
    const { configuration } = state
    if (mode === 'expect') return true
    if (configuration === undefined) return false
    if (ports.storage.isDurable || areOfDisks(configuration.settings)) return true
    return mode === 'join' && !isClockEpoch(epochOf(configuration))
  }

  /** The longest session to wait for. It includes the options', because the log may lack an increase. */
  get #sessionTimeoutMs(): number {
    const { ownTimeoutMs, maxSessionTimeoutMs } = this.#options
    return Math.max(maxSessionTimeoutMs(), this.#sightings.sessionTimeoutMs, ownTimeoutMs)
  }

  #status(): ReplicaStatus {
    const { ports, state, election, maxSessionTimeoutMs } = this.#options
    const isListed = this.#listing !== undefined && this.#now < this.holdsUntil
    return {
      id: ports.id,
      cluster: this.#cluster,
      last: state.log.last,
      latest: this.#sightings.latest,
      origin: this.#origin,
      hasLeader: election.leader !== undefined,
      isCandidate: isListed && !this.#isStopping,
      isClaiming: this.#claim !== undefined,
      isPinned: this.#isPinned,
      sessionTimeoutMs: maxSessionTimeoutMs(),
    }
  }

  /** A limited session opens a round trip after this, so the host lists its holder by then. */
  #registerIfNeeded(): void {
    if (this.#isRegistered || !this.hasLimitedGrants) return
    this.#isRegistered = true
    this.#options.context.push({ type: 'register-joiner' })
  }

  #updatePermit(): void {
    const now = this.#now
    const isIdle = this.#claim !== undefined || now < this.#promises.until
    const mayHold = now < this.holdsUntil && !isIdle && !this.isSuperseded
    if (mayHold === this.#permit.mayHold) return
    if (!mayHold) {
      if (this.#cluster !== undefined) this.#options.context.mark('auto-gave-up')
      return this.#permit.revoke()
    }
    this.#permit.grant(now, this.#cluster !== undefined && !this.#isStopping)
    this.#census.restart(now)
  }

  #onPoll(from: Address, poll: CensusMessage): void {
    const own = this.#status()
    const yields = poll.status.isCandidate && (!own.isCandidate || outranks(poll.status, own))
    const promises = yields && poll.status.isClaiming && !own.hasLeader && !own.isPinned
    if (yields) this.#deferredUntil = this.#now + this.#census.promiseMs
    if (promises) {
      this.#claim = undefined
      this.#promises.give(poll.status, this.#now, poll.promiseMs)
    }
    this.#updatePermit()
    const promiseMs = promises ? poll.promiseMs : 0
    this.#send(from, { ...poll, isAnswer: true, promiseMs, status: this.#status() })
  }

  #poll(address: Address, askedAt: Instant): void {
    const { nonce } = this.#options.ports.boot
    const { promiseMs } = this.#census
    const status = this.#status()
    this.#send(address, { isAnswer: false, address, nonce, askedAt, promiseMs, status })
  }

  #send(to: Address, message: CensusMessage): void {
    const { name, context } = this.#options
    context.push({ type: 'datagram', to, bytes: encodeCensus(name, message) })
  }

  /** Whether this replica has no working cluster, and is free to look for a way to one. */
  #isSeeking(): boolean {
    const now = this.#now
    const since = this.#leaderlessSince
    if (since === undefined || this.#isStopping) return false
    if (now >= this.holdsUntil || now < this.#promises.until) return false
    if (this.#cluster === undefined || this.#permit.needsProof || !this.mayHold) return true
    if (this.#isPinned) return false
    const at = since + leaderlessTimeouts * this.#options.timing.stickinessMs
    this.#wakeAt(at)
    return now >= at
  }

  /** Polls only the members of a newer cluster, to learn when it can be joined. */
  #rest(): void {
    this.#claim = undefined
    this.#silent = []
    const { latest } = this.#sightings
    const isOfLatest = ({ tags }: Member) => decodeTags(tags).clusterId === latest?.id
    const mayJoin = this.isSuperseded && !this.#isPinned
    const members = mayJoin ? this.#liveMembers().filter(isOfLatest).slice(0, 3) : undefined
    const addresses =
      members === undefined ? noAddresses : new Set(members.map((one) => one.address))
    this.#census.examine(addresses, this.#now)
  }

  #seek(listing: Listing): void {
    const now = this.#now
    const { timing, ports } = this.#options
    const needsProof = this.#permit.needsProof && this.#cluster !== undefined
    if (now < this.#deferredUntil && !needsProof && this.#claim === undefined) {
      this.#wakeAt(this.#deferredUntil)
      return this.#rest()
    }
    const addresses = new Set([...listing.addresses, ...this.#liveMembers().map((m) => m.address)])
    addresses.delete(ports.address)
    this.#census.examine(addresses, now)
    const validMs = safeShareMs(this.#census.promiseMs, timing.driftBound)
    const { findings, silent } = this.#census.results(now - validMs)
    this.#silent = silent
    const others = findings.filter(({ status }) => status?.id !== ports.id)
    if (needsProof) this.#tryToProve(listing, others)
    if (this.#claim !== undefined && this.#claim.startedAt < listing.changedAt)
      this.#claim = undefined
    if (!this.#mayClaim(listing, others)) this.#claim = undefined
    else if (silent.length > 0) return
    else if (this.#claim === undefined) this.#startClaim(listing)
    else this.#advanceClaim(this.#claim, listing, others, validMs)
  }

  #tryToProve(listing: Listing, findings: readonly Finding[]): void {
    if (findings.some(({ status }) => status?.isClaiming === true)) return
    // No replica recovers a cluster with disks, so its majority need not wait for a silent minority.
    const givesUpAt = this.#permit.grantedAt + this.#census.promiseMs
    const isPatient = !this.#isPinned || this.#now < givesUpAt
    if (isPatient && this.#silent.some((address) => listing.addresses.has(address))) return
    this.#permit.prove()
  }

  /** Whether nothing that is known so far speaks against starting a cluster here. */
  #mayClaim(listing: Listing, findings: readonly Finding[]): boolean {
    const { state, ports, timing } = this.#options
    const searchEndsAt = (this.#startedAt ?? never) + searchIntervals * timing.probeIntervalMs
    // A claim ends sessions. If no cluster is known, it is harmless before the list has settled.
    const { hasSeenCluster } = this.#sightings
    const settlesAt = hasSeenCluster ? listing.settlesAt(this.#sessionTimeoutMs) : never
    const startsAt = Math.max(searchEndsAt, settlesAt)
    this.#wakeAt(startsAt)
    if (this.#now < startsAt || this.#isPinned || !listing.addresses.has(ports.address))
      return false
    const own = this.#status()
    const objects = (other: ReplicaStatus) =>
      other.hasLeader || other.isPinned || (other.isCandidate && outranks(other, own))
    if (findings.some(({ status }) => status !== undefined && objects(status))) return false
    const { configuration } = state
    if (configuration === undefined) return !this.#mayHideDisks(listing, findings)
    // A newer cluster has come and gone, and only another epoch can exceed its tokens.
    if (this.isSuperseded || this.#silent.length > 0) return true
    return this.#sightings.isMajorityGone(ports.id, configuration, findings, listing)
  }

  /** Whether a cluster may be waiting on the disks of replicas that are down. */
  #mayHideDisks({ addresses, kind }: Listing, findings: readonly Finding[]): boolean {
    if (this.#sightings.hasSeenDisks) return true
    if (!this.#options.ports.storage.isDurable || kind === 'host') return false
    const down = findings.filter(
      ({ address, status }) => status === undefined && addresses.has(address),
    )
    return addresses.size - down.length < majority(addresses.size)
  }

  #startClaim(listing: Listing): void {
    this.#claim = new Claim(this.#now)
    this.#options.context.mark('auto-claimed')
    this.#updatePermit()
    this.#census.restart(this.#now)
    this.#read(listing)
    this.#seek(listing)
  }

  #advanceClaim(
    claim: Claim,
    listing: Listing,
    findings: readonly Finding[],
    validMs: number,
  ): void {
    const now = this.#now
    if (findings.some(({ status, hasPromised }) => status !== undefined && !hasPromised)) return
    claim.onAllIdle(now, Math.min(...findings.map(({ askedAt }) => askedAt)) + validMs)
    const timeoutMs = this.#sessionTimeoutMs
    const waitMs = this.#maySessionsRemain(listing, findings) ? timeoutMs : 0
    const winsAt = Math.max(claim.winsAt(waitMs), listing.settlesAt(timeoutMs))
    this.#wakeAt(winsAt)
    if (now < winsAt || listing.readAt < claim.readingFrom(waitMs, listing.lagMs)) return
    this.#startCluster(listing)
  }

  /** Whether a peer that is not a replica, such as an observer, may still have an earlier session. */
  #maySessionsRemain({ joiners }: Listing, findings: readonly Finding[]): boolean {
    if (joiners === undefined || this.#sightings.hasSeenCluster) return true
    return joiners.some((joiner) => !findings.some(({ address }) => address === joiner))
  }

  #startCluster(listing: Listing): void {
    const { ports, state, context } = this.#options
    const latest = Math.max(
      this.#sightings.latest?.epoch ?? 0,
      asClockEpoch(this.#cluster?.epoch ?? 1),
    )
    const epoch = clockEpoch(listing.wallMs(this.#now), latest)
    const digits = () => integerBelow(ports.random, 65_536).toString(16).padStart(4, '0')
    const foundingId = Array.from({ length: 8 }, digits).join('')
    // The feature keeps out earlier releases, which would compute other tokens from this epoch.
    const before = state.configuration?.settings ?? this.#options.settings
    const settings = changeSettings(before, { feature: 'auto' })
    if (this.#cluster === undefined) {
      const seats = initialVoterCount(settings)
      const configuration = { foundingId, epoch, voters: [ports.id], seats, settings }
      context.mark('auto-bootstrapped')
      context.to('state', { type: 'found', configuration })
    } else {
      this.#origin = { id: this.#cluster.id, revision: state.tree.revision }
      this.#noteReplaced(this.#cluster)
      context.mark('auto-recovered')
      context.to('state', { type: 'recover', foundingId, epoch, settings })
    }
    context.to('election', { type: 'given-up' })
    this.#cluster = { id: foundingId, epoch }
    this.#sightings.onCluster(this.#cluster)
    this.#rest()
    this.#permit.grant(this.#now, true)
    // The old voter set must not let this peer campaign before the new one arrives.
    context.to('election', { type: 'voters', voters: [] })
    this.#permit.prove()
  }

  /** Discards the log, so that this peer joins the newer cluster as a new peer would. */
  #abandon({ origin }: ReplicaStatus): void {
    const { context, standing } = this.#options
    this.#origin = origin
    if (this.#cluster !== undefined) this.#noteReplaced(this.#cluster)
    this.#cluster = undefined
    context.mark('auto-rejoined')
    standing.forgetCluster()
    context.to('election', { type: 'voters', voters: [] })
    context.to('election', { type: 'given-up' })
    context.to('state', { type: 'abandon-cluster' })
  }

  /** If a second replacement comes before the first was reported, the report covers both. */
  #noteReplaced({ id, epoch }: ClusterName): void {
    const keptRevision = this.#origin?.id === id ? this.#origin.revision : 0
    const { revision } = this.#options.state.tree
    this.#replaced = {
      type: 'replaced',
      previous: this.#replaced?.previous ?? { cluster: id, epoch, revision },
      keptRevision: Math.min(keptRevision, this.#replaced?.keptRevision ?? keptRevision),
    }
  }

  #readIfDue(listing: Listing, isSeeking: boolean): void {
    if (this.#now >= (listing.dueAt(isSeeking) ?? Number.POSITIVE_INFINITY)) this.#read(listing)
    this.#wakeAt(listing.dueAt(isSeeking))
  }

  #read(listing: Listing): void {
    listing.onAsked(this.#now)
    this.#options.context.push({ type: 'read-list', startedAt: this.#now })
  }

  #liveMembers(): Member[] {
    const { membership, ports } = this.#options
    return membership.members().filter((member) => member.id !== ports.id && !isGone(member))
  }

  #wakeAt(...instants: readonly (Instant | undefined)[]): void {
    for (const at of instants) {
      if (at === undefined || at <= this.#now || at === Number.POSITIVE_INFINITY) continue
      this.#deadline = earliest(this.#deadline, at)
    }
  }
}
