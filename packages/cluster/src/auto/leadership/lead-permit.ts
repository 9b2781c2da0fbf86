/**
 * Decides until when this replica may lead an in-memory cluster (rules 1 to 3). A permit is the
 * certainty that no other replica can start a replacement before it ends. Every grant of a leader ends
 * with its permit, so nothing else depends on the list.
 *
 * A replica is an *anchor* while its own entry in the list gives it that certainty: any replica that
 * starts a cluster must first hear from every listed address.
 */

import { type Address, assert, type Instant, never, safeShareMs } from '@quorate/kernel'
import type { CensusResult, Finding } from '../../census/census.ts'
import { mayBeWorking } from '../../wire/replica-status.ts'
import { decodeTags } from '../../wire/tags.ts'
import * as clause from '../clauses/index.ts'
import { knownAddresses, liveMembers, type Replica } from '../replica.ts'
import { nextAfter } from '../wake-up.ts'

/** An anchor looks for other evidence once its reading is this many intervals old. */
const staleIntervals = 1.5

/** How many probe timeouts an address gets to answer before it counts as silent. */
const answerTimeouts = 2

export class LeadPermit {
  /** The addresses that keep this replica from renewing its permit. */
  silent: readonly Address[] = []
  readonly #replica: Replica
  #until: Instant = never
  /** When the latest reading began that made this replica an anchor. */
  #anchoredAt: Instant = never
  /** The addresses known then, while nothing suggests that one of them started a cluster. */
  #excused: ReadonlySet<Address> = new Set()
  /** Whether this process has, since its last permit, been suspended for long enough to be replaced. */
  #hasStalled = false
  /** Since when the census has found nothing against going on. */
  #unopposedSince: Instant | undefined
  #deadline: Instant | undefined

  constructor(replica: Replica) {
    this.#replica = replica
  }

  get until(): Instant {
    return this.#until
  }

  get deadline(): Instant | undefined {
    return this.#deadline
  }

  /** From when the latest reading is too old, so that a census has to renew the permit. */
  get staleAt(): Instant {
    if (this.#until === Number.POSITIVE_INFINITY) return this.#until
    return this.#anchoredAt + staleIntervals * this.#replica.listing.intervalMs
  }

  isAnchor(now: Instant): boolean {
    return now < Math.min(this.#until, this.#anchoredAt + this.#replica.listing.permitMs)
  }

  /** Called when it is certain that this replica's cluster is the only one. */
  grant(now: Instant): void {
    const { listing } = this.#replica
    if (listing.isExact || listing.isListed(now)) this.#anchor()
    else this.#extend(now)
  }

  /** Called when another cluster may start or has started with this replica's knowledge. */
  revoke(): void {
    this.#until = never
    this.#anchoredAt = never
    this.#excused = new Set()
    this.#unopposedSince = undefined
    this.#deadline = undefined
  }

  /** Called when this process has not run for `stalledMs`. Its clock missed `lostMs` of that. */
  onStalled(stalledMs: number, lostMs: number): void {
    const { minLagMs: lagMs, permitMs } = this.#replica.listing
    this.#until -= lostMs
    this.#anchoredAt -= lostMs
    this.#hasStalled ||= clause.doubtAfterSuspension({ stalledMs, lagMs, permitMs })
    this.#unopposedSince = undefined
  }

  work(now: Instant): void {
    this.#deadline = undefined
    if (this.#until === Number.POSITIVE_INFINITY) return
    this.#renewByListing(now)
    const census = now >= this.staleAt ? this.#shareByCensus(now) : undefined
    if (census !== undefined) this.#resume(census, now)
    else this.#unopposedSince = undefined
    this.#deadline = nextAfter(now, this.#deadline, this.staleAt, this.#until)
  }

  #renewByListing(now: Instant): void {
    const { listing, rivals } = this.#replica
    const { hasSelf, readAt, minLagMs: lagMs, permitMs } = listing
    assert(this.#anchoredAt <= readAt, 'an anchor rests on no later reading than the latest')
    const isListEmpty = listing.addresses.size === 0
    const sinceAnchoredMs = readAt - this.#anchoredAt
    const reading = { hasSelf, isListEmpty, sinceAnchoredMs, lagMs, permitMs }
    if (clause.listingEvidence(reading) && clause.anchors(reading)) this.#anchor()
    else if (listing.isListed(now) && this.#isVouchedForByLeader()) this.#anchor()
    // After a meeting with another cluster, any silent address may run it.
    const endsExcuses = clause.doubtAfterDelisting(reading) || !rivals.isEmpty
    if (endsExcuses && this.#excused.size > 0) this.#excused = new Set()
  }

  /**
   * Whether this replica has a session from a leader that needs no anchor: one that an exact list
   * always shows, or one that has no permits, because it has `expect`.
   */
  #isVouchedForByLeader(): boolean {
    const { listing, parts } = this.#replica
    const { leader } = parts.election
    if (this.#anchoredAt === listing.readAt || leader === undefined) return false
    const tags = parts.membership.get(leader)?.tags
    const hasPermits = tags === undefined || decodeTags(tags).hasPermits === true
    return (listing.isExact || !hasPermits) && parts.state.session !== undefined
  }

  /** Takes over what other replicas are certain of. Returns the census if it covers all of them. */
  #shareByCensus(now: Instant): CensusResult | undefined {
    const { parts, listing, census } = this.#replica
    const { id, state, election, membership } = parts
    const voters = state.configuration?.voters ?? []
    const isLeaderless = election.leader === undefined
    const isVoter = voters.includes(id)
    // A learner without a current reading could not know a replacement, yet its voters would share its permit.
    if (listing.isExact ? !isLeaderless : !isVoter && !listing.isListed(now)) return undefined
    // Learners are many, so they leave the full census to the voters if those are listed.
    const ofVoters = voters.flatMap((voter) => membership.get(voter)?.address ?? [])
    const isFull = isVoter || listing.isExact || !ofVoters.some((one) => listing.addresses.has(one))
    const result = census.examine(isFull ? this.#replicaAddresses(now) : new Set(ofVoters), now)
    this.silent = result.silent
    for (const address of result.silent) listing.onSilent(address)
    for (const finding of result.findings) this.#share(finding, now)
    return isFull ? result : undefined
  }

  #replicaAddresses(now: Instant): Set<Address> {
    const { parts, listing } = this.#replica
    const replicas = liveMembers(parts).filter(({ tags }) => decodeTags(tags).isAuto === true)
    const addresses = knownAddresses(this.#replica, replicas)
    // While the list works and still shows the address, a new process may have started there.
    if (!listing.isFailing(now)) return addresses
    for (const address of addresses) if (listing.hasEnded(address)) addresses.delete(address)
    return addresses
  }

  /** Takes over what another replica of this cluster is certain of. */
  #share({ address, askedAt, status }: Finding, now: Instant): void {
    const { parts, listing } = this.#replica
    if (status === undefined) return
    const isOfOwnCluster = status.cluster?.id === parts.localStatus.clusterId
    if (clause.sharing({ isOfOwnCluster, permitLeftMs: status.permitMs })) {
      const sharedMs = safeShareMs(status.permitMs, parts.timing.driftBound)
      this.#until = Math.max(this.#until, askedAt + Math.min(sharedMs, listing.permitMs))
      this.#hasStalled = false
    }
    const isListed = listing.isListed(now)
    const isOtherAnchor = isOfOwnCluster && status.isAnchor
    const isOtherListed = listing.addresses.has(address)
    if (clause.commonReading({ isListed, isOtherAnchor, isOtherListed })) this.#anchor()
  }

  /** Goes on without an anchor: at once if its permit still runs, and otherwise after a wait. */
  #resume({ findings, silent }: CensusResult, now: Instant): void {
    const { parts, listing } = this.#replica
    const { isExact } = listing
    const hasPermit = now < this.#until
    const isListed = listing.isListed(now)
    const isCensusEvidence = clause.censusEvidence({ silent, isListed, isExact })
    const isSilenceHarmless = isListed ? this.#excusesAll(silent, hasPermit) : isCensusEvidence
    const mustStayStopped = !isListed && this.#needsListing(hasPermit, now)
    if (!isSilenceHarmless || mustStayStopped || this.#isOpposed(findings, hasPermit)) {
      this.#unopposedSince = undefined
      return
    }
    this.#unopposedSince ??= now
    const waits = clause.waitToResume({ hasPermit, isExact })
    const answerMs =
      hasPermit && silent.length > 0 ? answerTimeouts * parts.timing.probeTimeoutMs : 0
    const waitMs = waits ? this.#settleMs(this.#unopposedSince) : answerMs
    this.#deadline = this.#unopposedSince + waitMs
    if (now < this.#deadline) return
    if (waits) parts.context.mark('auto-resumed') // The cluster had stopped.
    if (isListed && !this.#seesWorkingRival(findings)) this.#anchor()
    if (!isCensusEvidence) return
    // A reading that is still to come may show a new replica that already counts this one as gone.
    const informedAt = this.#mayIgnoreList(now) ? now : listing.readAt
    this.#extend(Math.min(informedAt, ...findings.map(({ askedAt }) => askedAt)))
  }

  /** Whether a listed replica can be sure that none of these addresses runs a replacement. */
  #excusesAll(silent: readonly Address[], hasPermit: boolean): boolean {
    const excused = this.#excused
    assert(excused.size === 0 || this.#anchoredAt !== never, 'only an anchor gives excuses')
    return !silent.some((address) => {
      const isInList = this.#replica.listing.addresses.has(address)
      const silence = { isInList, isExcused: clause.excuses({ address, excused, hasPermit }) }
      return clause.doubtOfNewAddresses(silence) || clause.doubtOfDroppedAddresses(silence)
    })
  }

  /** Whether no census can help this replica until a reading lists it. */
  #needsListing(hasPermit: boolean, now: Instant): boolean {
    const mayIgnoreList = this.#mayIgnoreList(now)
    return this.#hasStalled || clause.stayingStopped({ hasPermit, mayIgnoreList })
  }

  /** Whether a census counts although no reading follows it. Only the list could show a replacement. */
  #mayIgnoreList(now: Instant): boolean {
    const { parts, listing } = this.#replica
    const voters = parts.state.configuration?.voters ?? []
    if (clause.learnersNeedReading({ id: parts.id, voters })) return false
    // A replica that ignores this one starts a cluster without hearing from it.
    if (listing.reading.mayBeIgnored === true) return false
    return listing.isFailing(now) && !listing.isRemoved
  }

  #isOpposed(findings: readonly Finding[], hasPermit: boolean): boolean {
    const { parts, isOutrankedBy } = this.#replica
    const answers = findings.flatMap(({ status }) => status ?? [])
    const seesClaim = answers.some(({ isClaiming }) => isClaiming)
    const seesWinningRival = answers.some((other) => {
      const isOfOtherCluster = other.cluster?.id !== parts.localStatus.clusterId
      const mayReplace = other.hasLeader || other.isCandidate
      return isOfOtherCluster && mayReplace && isOutrankedBy(other)
    })
    return !clause.resuming({ hasPermit, seesClaim, seesWinningRival })
  }

  #seesWorkingRival(findings: readonly Finding[]): boolean {
    const { clusterId } = this.#replica.parts.localStatus
    return findings.some(({ status }) => {
      if (status?.cluster === undefined) return false
      const isOfOtherCluster = status.cluster.id !== clusterId
      return clause.doubtOfRivals({ isOfOtherCluster, mayBeWorking: mayBeWorking(status) })
    })
  }

  /**
   * How long it takes until a replacement has either seen this replica in the list, or has ended with
   * its sessions. A short gap leaves a replacement little time to come and go unseen.
   */
  #settleMs(unopposedSince: Instant): number {
    const { listing, sightings } = this.#replica
    const permitUntil = this.#until
    const gapMs = clause.waitForGap({ permitUntil, unopposedSince })
      ? unopposedSince - permitUntil
      : 0
    return Math.min(listing.maxLagMs, gapMs) + sightings.maxTimeoutMs
  }

  #anchor(): void {
    const { listing } = this.#replica
    assert(listing.isExact || listing.hasSelf, 'an anchor is in its own list')
    if (this.#anchoredAt === listing.readAt) return
    this.#anchoredAt = listing.readAt
    this.#excused = new Set([...listing.addresses, ...listing.absent])
    this.#extend(listing.isExact ? Number.POSITIVE_INFINITY : listing.readAt)
  }

  #extend(evidenceAt: Instant): void {
    this.#until = Math.max(this.#until, evidenceAt + this.#replica.listing.permitMs)
    this.#hasStalled = false
  }
}
