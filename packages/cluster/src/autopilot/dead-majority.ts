/**
 * Lets the leader of an in-memory automatic cluster on one host go on when most voters have ended.
 * It makes itself the only voter, and the autopilot grows the set again.
 *
 * While a leader holds its lease, no later leader has been elected, so it has every committed entry.
 * If it also has proof that too few voters are left for an election, none ever will be, except by
 * the voter sets that it appends from then on.
 *
 * On several hosts one firewall could fake the proof for all voters, so this is for one host only.
 */
import {
  type Address,
  type Instant,
  type ListReading,
  majority,
  never,
  type PeerId,
} from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration } from '@quorate/replicated-state'
import type { ClusterInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { votersHaveDisks } from '../settings/settings.ts'
import { decodeTags } from '../wire/tags.ts'

/** After this many unanswered heartbeats, the leader looks a voter up in the registry. */
const silentHeartbeats = 2

/** A peer in memory, which cannot come back once its process has ended. */
interface Tracked {
  readonly address: Address
  readonly knownAt: Instant
  /**
   * What the host's registry shows. Only an entry that was seen and is now `removed` proves an end,
   * because a replica with another kind of list never registers.
   */
  entry: 'unread' | 'none' | 'listed' | 'removed'
}

export interface SurvivorsView {
  readonly self: PeerId
  readonly isDead: (voter: PeerId) => boolean
  /** Whether the voter has acknowledged a heartbeat so recently that it supports no candidate yet. */
  readonly hasPromised: (voter: PeerId) => boolean
}

/** Whether these voters lack a majority for good, and cannot complete an election that has begun. */
export function isMajorityDead(voters: readonly PeerId[], view: SurvivorsView): boolean {
  const survivors = voters.filter((voter) => !view.isDead(voter))
  return survivors.length < majority(voters.length) && electsNoOther(voters, view)
}

/**
 * Whether these voters can never elect another leader without this one's vote. It gives that vote to
 * no candidate that lacks its last entry.
 */
function electsNoOther(voters: readonly PeerId[], view: SurvivorsView): boolean {
  const { self, isDead, hasPromised } = view
  const needed = majority(voters.length)
  const survivors = voters.filter((voter) => voter !== self && !isDead(voter))
  if (survivors.length >= needed) return false
  if (survivors.every(hasPromised)) return true
  // A silent survivor may be a candidate, with the votes of voters that were silent before they died.
  const mayHelp = (voter: PeerId) => voter !== self && !(isDead(voter) && hasPromised(voter))
  return voters.filter(mayHelp).length < needed
}

export class DeadMajority implements Component {
  readonly #parts: ClusterParts
  /**
   * The voters of the last two sets, whose votes may remain after membership has forgotten them.
   * Live replicas are here too, so that the registry has shown them before they get a vote.
   */
  readonly #tracked = new Map<PeerId, Tracked>()
  #voters: readonly PeerId[] = []
  #formerVoters: readonly PeerId[] = []
  #isInMemory = false
  #hasUnread = false
  #askedAt: Instant = never
  /** When the latest reading of the registry began. */
  #readAt: Instant = never

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  onConfiguration({ voters, settings }: Configuration, now: Instant): void {
    const { membership, context } = this.#parts
    this.#isInMemory = !votersHaveDisks(settings)
    context.to('election', { type: 'outlast-links', isEnabled: this.#isInMemory })
    this.#formerVoters = this.#voters
    this.#voters = voters
    for (const peer of this.#tracked.keys()) this.#forgetIfGone(peer)
    for (const voter of voters) {
      const tracked = this.#tracked.get(voter)
      // Without a vote, it answered no heartbeat that could have disproved the reading.
      if (tracked?.entry === 'removed' && !this.#formerVoters.includes(voter))
        tracked.entry = 'listed'
      const member = membership.get(voter)
      if (member !== undefined) this.onMember(member, now)
    }
  }

  /** Followers track the voters too, because they may become the next leader. */
  onMember(member: Member, now: Instant): void {
    const { id, address, tags } = member
    if (this.#tracked.has(id)) return this.#forgetIfGone(id)
    const { isDurable, isAuto = false, boot } = decodeTags(tags)
    // Tags without a boot counter are missing or unreadable, and say nothing about storage.
    if (id === this.#parts.id || isDurable || boot === 0) return
    if (!this.#voters.includes(id) && (!isAuto || isGone(member))) return
    this.#tracked.set(id, { address, knownAt: now, entry: isAuto ? 'unread' : 'none' })
    this.#hasUnread ||= isAuto
  }

  onInput(input: ClusterInput): void {
    if (input.type === 'listed' && input.startedAt >= this.#readAt) this.#onReading(input)
  }

  /** When the first voter can count as silent. */
  dueAt(now: Instant): Instant | undefined {
    const { id, election, timing } = this.#parts
    if (this.#hasUnread && this.#voters.includes(id)) return now
    const lease = election.leaderLease
    if (lease === undefined) return undefined
    const heardAt = this.#voters.map((voter) => (voter === id ? now : lease.acknowledgedAt(voter)))
    const areAnswering = this.#voters.every((voter) => this.#isAnswering(voter, now))
    return areAnswering ? Math.min(...heardAt) + silentHeartbeats * timing.heartbeatMs : now
  }

  work(now: Instant): void {
    if (!this.#isInMemory) return
    const { id, election, state, context } = this.#parts
    if (this.#hasUnread && this.#voters.includes(id)) this.#read(now)
    const lease = election.leaderLease
    if (lease === undefined || !election.isLeader(now) || state.leading?.isReady !== true) return
    let answering = 0
    for (const voter of this.#voters) if (this.#isAnswering(voter, now)) answering++
    if (answering >= majority(this.#voters.length)) return
    const view: SurvivorsView = {
      self: id,
      isDead: (voter) => this.#isDead(voter, now),
      hasPromised: (voter) => now < lease.promisedUntil(voter),
    }
    // The set before an uncommitted change may have a live majority, such as this leader by itself.
    const [latest = [], former = []] = state.leading.voterSets
    if (isMajorityDead(latest, view) && electsNoOther(former, view)) {
      context.to('state', { type: 'continue-alone' })
    } else this.#read(now)
  }

  #hasVote(peer: PeerId): boolean {
    return this.#voters.includes(peer) || this.#formerVoters.includes(peer)
  }

  #forgetIfGone(peer: PeerId): void {
    if (this.#hasVote(peer)) return
    const member = this.#parts.membership.get(peer)
    if (member === undefined || isGone(member)) this.#tracked.delete(peer)
  }

  #isAnswering(voter: PeerId, now: Instant): boolean {
    const { id, timing, election, connections } = this.#parts
    if (voter === id) return true
    const silentMs = election.leaderLease?.silentMs(voter, now) ?? 0
    return connections.isOpen(voter) && silentMs < silentHeartbeats * timing.heartbeatMs
  }

  /**
   * A voter that has announced that it leaves still votes until its process closes its sockets, so
   * it needs the same proof.
   */
  #isDead(voter: PeerId, now: Instant): boolean {
    const { election, connections } = this.#parts
    const tracked = this.#tracked.get(voter)
    if (tracked === undefined) return false
    if (connections.hasCrashed(voter)) return true
    // A reading can skip an entry while many sockets close, so the voter must be silent too.
    const heardAt = election.leaderLease?.acknowledgedAt(voter) ?? never
    return tracked.entry === 'removed' && heardAt < this.#readAt && !this.#isAnswering(voter, now)
  }

  #onReading({ startedAt, addresses }: ListReading): void {
    this.#readAt = startedAt
    this.#hasUnread = false
    for (const [peer, tracked] of this.#tracked) {
      if (tracked.entry === 'none') continue
      // An earlier reading may lack the voter, or show an earlier process at its address.
      if (startedAt < tracked.knownAt) this.#hasUnread = true
      else if (addresses.includes(tracked.address)) tracked.entry = 'listed'
      else if (tracked.entry === 'unread') tracked.entry = 'none'
      // A learner answers no heartbeat that could disprove a skipped entry.
      else if (this.#hasVote(peer)) tracked.entry = 'removed'
    }
  }

  /** Needs no deadline: heartbeats cause a step at every voter. */
  #read(now: Instant): void {
    if (now < this.#askedAt + this.#parts.timing.heartbeatMs) return
    this.#askedAt = now
    this.#parts.context.push({ type: 'read-list', startedAt: now })
  }
}
