/**
 * What only a replica with `bootstrap: 'auto'` does: it reads the list, starts a cluster when no
 * listed replica has one, and recovers a cluster whose majority is gone for good. The numbered rules
 * are in docs/explanation/automatic-bootstrap.md.
 */
import {
  asClockEpoch,
  assert,
  clockEpoch,
  type Instant,
  integerBelow,
  majority,
  type Ports,
  safeShareMs,
} from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { Parts } from '../routing/parts.ts'
import { changeSettings, initialVoterCount } from '../settings.ts'
import type { AutoMember, Search } from './auto-member.ts'
import { type Census, type Finding, promiseMsOf } from './census.ts'
import { Claim } from './claim.ts'
import type { Listing } from './listing.ts'
import { outranks, type ReplicaStatus } from './status.ts'
import { nextAfter } from './wake-up.ts'

/** A failover takes less than this many election timeouts, and needs no census. */
const leaderlessTimeouts = 2

/** How many probe intervals discovery gets to find peers that the list lacks, such as older releases. */
const searchIntervals = 2

const never = Number.NEGATIVE_INFINITY

export class Starter implements Component {
  readonly #parts: Parts
  readonly #member: AutoMember
  readonly #listing: Listing
  readonly #census: Census
  readonly #ports: Ports
  /** The settings of a cluster that this peer bootstraps. */
  readonly #settings: Uint8Array
  #startedAt: Instant | undefined
  #leaderlessSince: Instant | undefined
  #now: Instant = never
  #deadline: Instant | undefined

  constructor(parts: Parts, member: AutoMember, ports: Ports, settings: Uint8Array) {
    assert(member.listing !== undefined && member.census !== undefined, 'a replica has a list')
    this.#parts = parts
    this.#member = member
    this.#listing = member.listing
    this.#census = member.census
    this.#ports = ports
    this.#settings = settings
  }

  deadline(): Instant | undefined {
    return this.#deadline
  }

  work(now: Instant): void {
    this.#now = now
    this.#startedAt ??= now
    this.#deadline = undefined
    if (this.#parts.election.leader !== undefined) this.#leaderlessSince = undefined
    else this.#leaderlessSince ??= now
    const member = this.#member
    member.updatePermit()
    const isSeeking = this.#isSeeking()
    if (isSeeking && !this.#defers()) {
      member.search ??= { claim: undefined, silent: [] }
      this.#search(member.search)
    } else member.search = undefined
    if (now >= (this.#listing.dueAt(isSeeking) ?? Number.POSITIVE_INFINITY)) this.#readList()
    this.#wakeAt(this.#listing.dueAt(isSeeking))
  }

  /** Whether this replica has no working cluster, and is free to look for a way to one. */
  #isSeeking(): boolean {
    const { isStopping, holdsUntil, promises, cluster, permit } = this.#member
    const since = this.#leaderlessSince
    if (since === undefined || isStopping) return false
    // A delisted replica is invisible to the others, and one that has promised is counted as idle.
    // A claim by either could succeed beside another replica's.
    if (this.#now >= holdsUntil || this.#now < promises.until) return false
    if (cluster === undefined || permit.needsProof || !permit.mayHold) return true
    if (this.#member.isPinned) return false
    const at = since + leaderlessTimeouts * this.#parts.timing.stickinessMs
    this.#wakeAt(at)
    return this.#now >= at
  }

  /**
   * Whether to leave the census to a better replica, so that n replicas do not send n² polls. A
   * replica that needs proof must take its own, or it could never vote for a leader of its cluster.
   */
  #defers(): boolean {
    const { deferredUntil, search } = this.#member
    if (this.#now >= deferredUntil || this.#needsProof || search?.claim !== undefined) return false
    this.#wakeAt(deferredUntil)
    return true
  }

  get #needsProof(): boolean {
    return this.#member.permit.needsProof && this.#member.cluster !== undefined
  }

  #search(search: Search): void {
    const { id, timing } = this.#parts
    const members = this.#member.liveMembers()
    const addresses = new Set([...this.#listing.addresses, ...members.map((one) => one.address)])
    addresses.delete(this.#ports.address)
    this.#census.examine(addresses, this.#now)
    const validMs = safeShareMs(promiseMsOf(timing), timing.driftBound)
    const { findings, silent } = this.#census.results(this.#now - validMs)
    search.silent = silent
    const others = findings.filter(({ status }) => status?.id !== id)
    if (this.#needsProof) this.#tryToProve(search, others)
    // A replica that was listed during the claim has not been idle for all of it (rule 2).
    if (search.claim && search.claim.startedAt < this.#listing.changedAt) search.claim = undefined
    if (!this.#mayClaim(search, others)) search.claim = undefined
    // A stalled or partitioned cluster is silent too, and would go on beside the new one (rule 3).
    else if (silent.length > 0) return
    else if (search.claim === undefined) this.#startClaim(search)
    else this.#advanceClaim(search.claim, others, validMs)
  }

  /** Lets this replica lead again, unless another may be about to replace its cluster (rule 7). */
  #tryToProve({ silent }: Search, findings: readonly Finding[]): void {
    const { permit, isPinned } = this.#member
    if (findings.some(({ status }) => status?.isClaiming === true)) return
    // No replica recovers a cluster with disks, so its majority need not wait for a silent minority.
    const givesUpAt = permit.grantedAt + promiseMsOf(this.#parts.timing)
    const waitsForAll = !isPinned || this.#now < givesUpAt
    if (waitsForAll && silent.some((address) => this.#listing.addresses.has(address))) return
    permit.prove()
  }

  /** Whether nothing that is known so far speaks against starting a cluster here. */
  #mayClaim({ silent }: Search, findings: readonly Finding[]): boolean {
    const { id, state, timing } = this.#parts
    const { sightings, sessionTimeoutMs, isPinned, isSuperseded } = this.#member
    const listing = this.#listing
    const searchEndsAt = (this.#startedAt ?? never) + searchIntervals * timing.probeIntervalMs
    // A claim ends sessions. If no cluster is known, it is harmless before the list has settled.
    const settlesAt = sightings.hasSeenCluster ? listing.settlesAt(sessionTimeoutMs) : never
    const startsAt = Math.max(searchEndsAt, settlesAt)
    this.#wakeAt(startsAt)
    if (this.#now < startsAt || isPinned || !listing.addresses.has(this.#ports.address))
      return false
    const own = this.#member.status()
    // A leader or a pinned peer would not give up, and a better log has writes that this one lacks.
    const objects = (other: ReplicaStatus) =>
      other.hasLeader || other.isPinned || (other.isCandidate && outranks(other, own))
    if (findings.some(({ status }) => status !== undefined && objects(status))) return false
    const { configuration } = state
    if (configuration === undefined) return !this.#mayHideDisks(findings)
    // A newer cluster has come and gone, and only another epoch can exceed its tokens.
    if (isSuperseded) return true
    // Silence only pauses a claim. Otherwise one lost answer would make it start over.
    return silent.length > 0 || sightings.isMajorityGone(id, configuration, findings, listing)
  }

  /** Whether a cluster may be waiting on the disks of replicas that are down. */
  #mayHideDisks(findings: readonly Finding[]): boolean {
    const { addresses, kind } = this.#listing
    if (this.#member.sightings.hasSeenDisks) return true
    if (!this.#ports.storage.isDurable || kind === 'host') return false
    const down = findings.filter(
      ({ address, status }) => status === undefined && addresses.has(address),
    )
    return addresses.size - down.length < majority(addresses.size)
  }

  #startClaim(search: Search): void {
    search.claim = new Claim(this.#now)
    this.#parts.context.mark('auto-claimed')
    this.#member.updatePermit()
    this.#census.restart(this.#now)
    this.#readList()
    this.#search(search)
  }

  #advanceClaim(claim: Claim, findings: readonly Finding[], validMs: number): void {
    const listing = this.#listing
    if (findings.some(({ status, hasPromised }) => status !== undefined && !hasPromised)) return
    claim.onAllIdle(this.#now, Math.min(...findings.map(({ askedAt }) => askedAt)) + validMs)
    const timeoutMs = this.#member.sessionTimeoutMs
    const waitMs = this.#maySessionsRemain(findings) ? timeoutMs : 0
    const winsAt = Math.max(claim.winsAt(waitMs), listing.settlesAt(timeoutMs))
    this.#wakeAt(winsAt)
    // An older reading could miss a replica that was listed again and resumed the old cluster.
    if (this.#now < winsAt || listing.readAt < claim.readingFrom(waitMs, listing.lagMs)) return
    this.#startCluster()
  }

  /** Whether a peer that is not a replica, such as an observer, may still have an earlier session. */
  #maySessionsRemain(findings: readonly Finding[]): boolean {
    const { joiners } = this.#listing
    if (joiners === undefined || this.#member.sightings.hasSeenCluster) return true
    return joiners.some((joiner) => !findings.some(({ address }) => address === joiner))
  }

  #startCluster(): void {
    const { id, state, context } = this.#parts
    const { cluster, sightings, permit } = this.#member
    assert(!permit.mayHold, 'a replica holds nothing while it claims')
    const latest = Math.max(sightings.latest?.epoch ?? 0, asClockEpoch(cluster?.epoch ?? 1))
    const epoch = clockEpoch(this.#listing.wallMs(this.#now), latest)
    const digits = () => integerBelow(this.#ports.random, 65_536).toString(16).padStart(4, '0')
    const foundingId = Array.from({ length: 8 }, digits).join('')
    // The feature keeps out 0.1.0, which would compute other tokens from this epoch.
    const before = state.configuration?.settings ?? this.#settings
    const settings = changeSettings(before, { feature: 'auto' })
    if (cluster === undefined) {
      const seats = initialVoterCount(settings)
      const configuration = { foundingId, epoch, voters: [id], seats, settings }
      context.mark('auto-bootstrapped')
      context.to('state', { type: 'found', configuration })
    } else {
      context.mark('auto-recovered')
      context.to('state', { type: 'recover', foundingId, epoch, settings })
    }
    this.#member.onStarted({ id: foundingId, epoch })
  }

  #readList(): void {
    this.#listing.onAsked(this.#now)
    this.#parts.context.push({ type: 'read-list', startedAt: this.#now })
  }

  #wakeAt(at: Instant | undefined): void {
    this.#deadline = nextAfter(this.#now, this.#deadline, at)
  }
}
