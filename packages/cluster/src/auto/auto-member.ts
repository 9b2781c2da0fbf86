/**
 * What every peer does for `bootstrap: 'auto'`, with or without the option: it answers polls, holds
 * nothing while its cluster may be replaced, and leaves a cluster that a newer one has replaced.
 * Only a replica has a list and a `Starter`. The safety argument, with the numbered rules, is in
 * docs/explanation/automatic-bootstrap.md.
 */
import {
  type Address,
  assert,
  type Instant,
  isClockEpoch,
  type PeerId,
  type Ports,
} from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { type Configuration, epochOf, type StateEffect } from '@quorate/replicated-state'
import type { ClusterInput } from '../contract.ts'
import { isGone } from '../lifecycle/local-status.ts'
import type { Component } from '../routing/component.ts'
import type { Parts } from '../routing/parts.ts'
import { areOfDisks } from '../settings.ts'
import { type CensusMessage, decodeCensus, encodeCensus, isCensus } from '../wire/census.ts'
import { decodeTags } from '../wire/tags.ts'
import { Census, promiseMsOf } from './census.ts'
import type { Claim } from './claim.ts'
import { Listing, type ListingOptions } from './listing.ts'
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
import { nextAfter } from './wake-up.ts'

export interface AutoMemberOptions extends Pick<ListingOptions, 'ownTimeoutMs' | 'maxTimeoutMs'> {
  /** The name of the cluster. */
  readonly name: string
  /** `auto`, `expect`, or neither for a peer that only joins. */
  readonly mode: 'auto' | 'expect' | 'join'
}

/** The state of a replica that is taking a census, because it has no working cluster. */
export interface Search {
  claim: Claim | undefined
  /** The addresses that have neither answered nor refused a connection. */
  silent: readonly Address[]
}

/** How many members of a newer cluster are polled. */
const maxPolled = 3

const never = Number.NEGATIVE_INFINITY
const noAddresses: ReadonlySet<Address> = new Set()

export class AutoMember implements Component {
  /** Only at a replica. */
  readonly listing: Listing | undefined
  /** Undefined with `expect`: such a peer never leaves its cluster, so it polls no other. */
  readonly census: Census | undefined
  readonly permit: Permit
  readonly promises = new Promises()
  readonly sightings = new Sightings()
  /** Set by the `Starter` while it uses the census. */
  search: Search | undefined
  readonly #parts: Parts
  readonly #ports: Ports
  readonly #options: AutoMemberOptions
  #cluster: ClusterName | undefined
  #origin: ReplicaStatus['origin']
  #replaced: ReplacedNotice | undefined
  #deferredUntil: Instant = never
  #isStopping = false
  #isRegistered = false
  #now: Instant = never
  #deadline: Instant | undefined

  constructor(parts: Parts, ports: Ports, options: AutoMemberOptions) {
    this.#parts = parts
    this.#ports = ports
    this.#options = options
    const { timing, context } = parts
    const { list, address } = ports
    if (options.mode === 'auto' && list !== undefined) {
      this.listing = new Listing({
        kind: list.kind,
        lagMs: list.lagMs,
        address,
        timing,
        ...options,
      })
    }
    this.permit = new Permit(context)
    if (options.mode === 'expect') return
    this.census = new Census({
      timing,
      poll: (to, now) => this.#poll(to, now),
      probe: (effect) => context.push(effect),
    })
  }

  /** The cluster that this peer's log belongs to. */
  get cluster(): ClusterName | undefined {
    return this.#cluster
  }

  /** Until when a better replica is known to be polling, so that this one need not. */
  get deferredUntil(): Instant {
    return this.#deferredUntil
  }

  get isStopping(): boolean {
    return this.#isStopping
  }

  get wantsSession(): boolean {
    return this.permit.mayHold && !this.#isStopping
  }

  /** When this peer's lease and session end at the latest. */
  get holdsUntil(): Instant {
    return this.listing?.confirmedUntil ?? Number.POSITIVE_INFINITY
  }

  /** Whether this peer is not a replica, and its leader may be one. */
  get hasLimitedGrants(): boolean {
    const { latest, hasSeenReplica } = this.sightings
    return this.listing === undefined && (latest !== undefined || hasSeenReplica)
  }

  /** A census finds every replica, but may miss other peers. So only their sessions are limited. */
  maxGrantMs(holder: PeerId): number | undefined {
    if (this.listing === undefined) return undefined
    const { id, membership } = this.#parts
    const tags = membership.get(holder)?.tags
    const isReplica = holder === id || (tags !== undefined && decodeTags(tags).isAuto)
    return isReplica ? Number.POSITIVE_INFINITY : this.listing.maxGrantMs(this.#now)
  }

  /** Why this peer takes no part in a cluster, as far as the list and the census explain it. */
  get waitReason(): string | undefined {
    const isWorking = this.permit.mayHold && this.#parts.election.leader !== undefined
    if (isWorking || (this.listing === undefined && !this.isSuperseded)) return undefined
    return waitReason({
      address: this.#ports.address,
      listing: this.listing,
      now: this.#now,
      newer: this.isSuperseded ? this.sightings.latest : undefined,
      isPinned: this.isPinned,
      hasLog: this.#cluster !== undefined,
      isSettled: this.#now >= (this.listing?.settlesAt(this.sessionTimeoutMs) ?? never),
      isRecovering: this.search?.claim !== undefined || this.#now < this.promises.until,
      silent: this.search?.silent ?? [],
    })
  }

  deadline(): Instant | undefined {
    return this.#deadline
  }

  /** Checks the permit before every input, so that no late reading of the list can hide a lapse. */
  begin(now: Instant): void {
    this.#now = now
    this.updatePermit()
  }

  onInput(input: ClusterInput, now: Instant): void {
    switch (input.type) {
      case 'leave':
        this.#isStopping = true
        return
      case 'resumed':
        // Findings and promises from before a suspension are older than the clock shows.
        this.listing?.resumed(input.lostMs, now)
        this.#dropClaim()
        this.census?.restart(now)
        return this.updatePermit()
      case 'listed':
        return this.listing?.onReading(input, now)
      case 'probed':
        if (input.result === 'silent') return
        return this.census?.onProbed(
          input.address,
          input.result === 'absent' && input.isRefused === true,
        )
      case 'datagram':
        return isCensus(input.bytes) ? this.#onDatagram(input.from, input.bytes) : undefined
      default:
    }
  }

  onMember(member: Member): void {
    this.sightings.onMember(member, this.#parts.state.configuration?.voters ?? [])
  }

  onConfiguration(configuration: Configuration): void {
    this.#cluster = { id: configuration.foundingId, epoch: epochOf(configuration) }
    this.sightings.onCluster(this.#cluster)
    this.promises.release(this.#cluster, configuration.voters)
    this.sightings.onVoters(configuration.voters, (peer) => this.#parts.membership.get(peer))
    this.updatePermit()
  }

  /** Called when an operator has forced a recovery at this peer. */
  onForcedRecovery(): void {
    const { id } = this.#cluster ?? {}
    if (id !== undefined) this.#origin = { id, revision: this.#parts.state.tree.revision }
    this.permit.prove()
  }

  onState(effect: StateEffect): void {
    if (effect.type !== 'session' || effect.status !== 'opened') return
    // Only a permitted leader opens a session, so this cluster has not been replaced (rule 7).
    this.permit.prove()
    if (this.#replaced !== undefined) this.#parts.context.push(this.#replaced)
    this.#replaced = undefined
  }

  #onDatagram(from: Address, bytes: Uint8Array): void {
    const { name } = this.#options
    const message = decodeCensus(name, bytes)
    if (message === undefined) return this.#parts.context.mark('message-unreadable')
    const wasIdle = !this.permit.mayHold
    this.sightings.onStatus(message.status)
    if (!message.isAnswer) return this.#onPoll(from, message)
    const { address, nonce, askedAt, promiseMs, status } = message
    // An answer to an earlier process run carries an instant from another clock.
    if (nonce !== this.#ports.boot.nonce || askedAt > this.#now) return
    const hasPromised = promiseMs >= promiseMsOf(this.#parts.timing)
    this.census?.onAnswer({ address, askedAt, status, hasPromised })
    // The old log stays until the new cluster is seen to work, because it may be needed again.
    const isCurrent = status.hasLeader && status.cluster?.id === this.sightings.latest?.id
    if (wasIdle && isCurrent && this.isSuperseded && !this.isPinned) this.#abandon(status)
  }

  work(now: Instant): void {
    this.updatePermit()
    this.#registerIfNeeded()
    if (this.search === undefined) this.#pollNewerCluster()
    this.#deadline = nextAfter(now, this.census?.deadline, this.promises.until, this.holdsUntil)
  }

  /** Called when the `Starter` has replaced this peer's log by one of a new cluster. */
  onStarted(cluster: ClusterName): void {
    const { state, context } = this.#parts
    assert(this.search?.claim !== undefined, 'only a claim starts a cluster')
    if (this.#cluster !== undefined) {
      this.#origin = { id: this.#cluster.id, revision: state.tree.revision }
      this.#noteReplaced(this.#cluster)
    }
    context.to('election', { type: 'given-up' })
    this.#cluster = cluster
    this.sightings.onCluster(cluster)
    this.search = undefined
    this.permit.grant(this.#now, true)
    // The old voter set must not let this peer campaign before the new one arrives.
    context.to('election', { type: 'voters', voters: [] })
    this.permit.prove()
  }

  liveMembers(): Member[] {
    const { id, membership } = this.#parts
    return membership.members().filter((member) => member.id !== id && !isGone(member))
  }

  /** Whether this peer has heard of a newer cluster than its own, and so may hold nothing. */
  get isSuperseded(): boolean {
    const cluster = this.#cluster
    if (cluster === undefined || !isNewer(this.sightings.latest, cluster)) return false
    // `advance` raises the epoch of a cluster that stays the same.
    if (this.sightings.latest?.id === cluster.id) return false
    const { mode } = this.#options
    return mode === 'auto' || (mode === 'join' && isClockEpoch(cluster.epoch))
  }

  /** Whether this peer rules out an automatic replacement of its cluster. */
  get isPinned(): boolean {
    const { mode } = this.#options
    const { configuration } = this.#parts.state
    if (mode === 'expect') return true
    if (configuration === undefined) return false
    if (this.#ports.storage.isDurable || areOfDisks(configuration.settings)) return true
    // Its leader may have no list, and would then go on beside a replacement.
    return mode === 'join' && !isClockEpoch(epochOf(configuration))
  }

  /** The longest session to wait for. It includes the options', because the log may lack an increase. */
  get sessionTimeoutMs(): number {
    const { ownTimeoutMs, maxTimeoutMs } = this.#options
    return Math.max(maxTimeoutMs(), this.sightings.sessionTimeoutMs, ownTimeoutMs)
  }

  status(): ReplicaStatus {
    const { id, state, election } = this.#parts
    const isListed = this.listing !== undefined && this.#now < this.holdsUntil
    return {
      id,
      cluster: this.#cluster,
      last: state.log.last,
      latest: this.sightings.latest,
      origin: this.#origin,
      hasLeader: election.leader !== undefined,
      isCandidate: isListed && !this.#isStopping,
      isClaiming: this.search?.claim !== undefined,
      isPinned: this.isPinned,
      sessionTimeoutMs: this.#options.maxTimeoutMs(),
    }
  }

  /** A limited session opens a round trip after this, so the host lists its holder by then. */
  #registerIfNeeded(): void {
    if (this.#isRegistered || !this.hasLimitedGrants) return
    this.#isRegistered = true
    this.#parts.context.push({ type: 'register-joiner' })
  }

  updatePermit(): void {
    const now = this.#now
    const isIdle = this.search?.claim !== undefined || now < this.promises.until
    const mayHold = now < this.holdsUntil && !isIdle && !this.isSuperseded
    if (mayHold === this.permit.mayHold) return
    if (!mayHold) {
      if (this.#cluster !== undefined) this.#parts.context.mark('auto-gave-up')
      return this.permit.revoke()
    }
    this.permit.grant(now, this.#cluster !== undefined && !this.#isStopping)
    this.census?.restart(now)
  }

  #onPoll(from: Address, poll: CensusMessage): void {
    const own = this.status()
    const yields = poll.status.isCandidate && (!own.isCandidate || outranks(poll.status, own))
    // Of two claimants, only the worse one promises, so they cannot both start a cluster. A peer with
    // a leader or with disks never promises, or one stray claimant could stop a working cluster.
    const promises = yields && poll.status.isClaiming && !own.hasLeader && !own.isPinned
    if (yields) this.#deferredUntil = this.#now + promiseMsOf(this.#parts.timing)
    if (promises) {
      this.#dropClaim()
      this.promises.give(poll.status, this.#now, poll.promiseMs)
    }
    this.updatePermit()
    const promiseMs = promises ? poll.promiseMs : 0
    this.#send(from, { ...poll, isAnswer: true, promiseMs, status: this.status() })
  }

  #poll(address: Address, askedAt: Instant): void {
    const { nonce } = this.#ports.boot
    const promiseMs = promiseMsOf(this.#parts.timing)
    const status = this.status()
    this.#send(address, { isAnswer: false, address, nonce, askedAt, promiseMs, status })
  }

  #send(to: Address, message: CensusMessage): void {
    this.#parts.context.push({
      type: 'datagram',
      to,
      bytes: encodeCensus(this.#options.name, message),
    })
  }

  #dropClaim(): void {
    if (this.search !== undefined) this.search.claim = undefined
  }

  /** Polls only the members of a newer cluster, to learn when it can be joined. */
  #pollNewerCluster(): void {
    const { latest } = this.sightings
    const isOfLatest = ({ tags }: Member) => decodeTags(tags).clusterId === latest?.id
    const mayJoin = this.isSuperseded && !this.isPinned
    const members = mayJoin ? this.liveMembers().filter(isOfLatest).slice(0, maxPolled) : undefined
    this.census?.examine(
      members ? new Set(members.map((one) => one.address)) : noAddresses,
      this.#now,
    )
  }

  /** Discards the log, so that this peer joins the newer cluster as a new peer would. */
  #abandon({ origin }: ReplicaStatus): void {
    const { context, localStatus } = this.#parts
    this.#origin = origin
    if (this.#cluster !== undefined) this.#noteReplaced(this.#cluster)
    this.#cluster = undefined
    context.mark('auto-rejoined')
    localStatus.forgetCluster()
    context.to('election', { type: 'voters', voters: [] })
    context.to('election', { type: 'given-up' })
    context.to('state', { type: 'abandon-cluster' })
  }

  /** If a second replacement comes before the first was reported, the report covers both. */
  #noteReplaced({ id, epoch }: ClusterName): void {
    const keptRevision = this.#origin?.id === id ? this.#origin.revision : 0
    const { revision } = this.#parts.state.tree
    this.#replaced = {
      type: 'replaced',
      previous: this.#replaced?.previous ?? { cluster: id, epoch, revision },
      keptRevision: Math.min(keptRevision, this.#replaced?.keptRevision ?? keptRevision),
    }
  }
}
