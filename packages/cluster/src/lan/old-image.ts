/**
 * Finds out whether this peer has started from an old image of its disk, by polling the members of its
 * cluster. It then neither leads, votes nor stores entries, because it has forgotten what it promised.
 * A sole voter needs no other peer to lead, so it first listens for such an answer.
 */
import {
  type Address,
  earliest,
  type Instant,
  isDue,
  type PeerId,
  safetyPeriodOf,
} from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { StateEffect } from '@quorate/replicated-state'
import type { ClusterInput, RejoinCause } from '../contract/cluster.ts'
import { longestElectionTimeoutMs } from '../load/election-timeout.ts'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound, Inbox } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { CensusMessage } from '../wire/census.ts'
import { decodeTags, type Tags } from '../wire/tags.ts'
import { holdBack } from './hold-back.ts'
import { answerTimeMs } from './lan-search.ts'
import { MemberPolls } from './member-polls.ts'
import type { LeaderAnswer, RejoinRule } from './rejoin-rule.ts'

const listeningStepMs = 100
const maxPauseMs = 30_000

export interface OldImageOptions {
  readonly inbox: Inbox
  readonly bootCounter: number
  readonly poll: (address: Address) => void
}

export class OldImage implements Component, RejoinRule {
  waitReason: string | undefined
  readonly #parts: ClusterParts
  readonly #options: OldImageOptions
  readonly #polls: MemberPolls
  /** The cluster of the restored log, for as long as there is something to find out. */
  #cluster: string | undefined
  /** Whether this peer has been the sole voter since it started. */
  #isSole: boolean
  /** The tags of the members that have answered. A member with new tags is asked again. */
  readonly #answered = new WeakSet<Uint8Array>()
  #listenedMs = 0
  #listenAt: Instant | undefined
  /** When a member showed that the data is old. */
  #foundAt: Instant | undefined

  constructor(parts: ClusterParts, options: OldImageOptions) {
    this.#parts = parts
    this.#options = options
    this.#polls = new MemberPolls(options.poll, maxPauseMs)
    this.#cluster = parts.state.configuration?.foundingId
    this.#isSole = parts.state.configuration?.voters.join() === parts.id
  }

  onInput({ type }: ClusterInput, now: Instant): void {
    const begins =
      type === 'start' ? this.#isSole : type === 'moved' && this.#listenAt !== undefined
    if (!begins) return
    this.#listenedMs = 0
    this.#listenAt = now + listeningStepMs
    this.#holdBack(true)
  }

  onStatus(members: readonly Member[], now: Instant): void {
    const { id, state, localStatus } = this.#parts
    this.#isSole &&= state.configuration?.voters.join() === id
    // An operator has forced a recovery from this data.
    if (this.#cluster !== undefined && state.configuration?.foundingId !== this.#cluster) {
      this.#cluster = this.#foundAt = this.#listenAt = this.waitReason = undefined
      this.#holdBack(false)
    }
    const isAsked = (member: Member): boolean => {
      if (member.id === id || isGone(member) || this.#answered.has(member.tags)) return false
      const { clusterId, isVoter } = decodeTags(member.tags)
      return (
        clusterId === this.#cluster && (isVoter || this.#isSole) && localStatus.admits(member.id)
      )
    }
    const isOpen = this.#cluster !== undefined && this.#foundAt === undefined
    this.#polls.set(isOpen ? members.filter(isAsked) : [], now)
  }

  onState(effect: StateEffect, now: Instant): void {
    // The log accepts no session from a run whose boot counter it has seen before.
    if (effect.type !== 'session' || effect.status !== 'opened' || this.#isSole) return
    if (this.#foundAt === undefined) this.#cluster = undefined
    this.#polls.set([], now)
  }

  /** A member has heard a later run of this identity. */
  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    if (inbound.type !== 'known-boot' || inbound.latest <= this.#options.bootCounter) return
    if (!this.#isSole) this.#onFound(from, 'a later start of this peer', now)
  }

  onAnswer({ status, device }: CensusMessage, now: Instant): void {
    const member = this.#polls.members.find(({ id }) => id === status.id)
    if (member === undefined) return
    this.#answered.add(member.tags)
    this.#parts.context.statusChanged()
    if (status.cluster?.id !== this.#cluster) return
    if (!this.#isSole) {
      if (device?.isOvertaken) this.#onFound(member.id, 'a later start of this peer', now)
      return
    }
    const { election, state } = this.#parts
    // A term in which a member has only campaigned proves nothing, so the term of its log counts.
    if (status.last.term > election.term) return this.#onFound(member.id, 'a later term', now)
    // A sole voter sends only configurations that it has stored. But a member with an earlier term may
    // still have one that a later leader has overwritten.
    const { configurationIndex, first } = state.log
    const term = state.log.term(Math.max(configurationIndex, first - 1)) ?? 0
    if (status.last.term >= term && (device?.configurationIndex ?? 0) > configurationIndex)
      this.#onFound(member.id, 'a later configuration', now)
  }

  asks(_member: Member, { clusterId }: Tags): boolean {
    return this.#foundAt !== undefined && clusterId === this.#cluster
  }

  causeToJoin({ cluster }: LeaderAnswer, now: Instant): RejoinCause | undefined {
    // Until then, the leader's majority may include an acknowledgement of this peer.
    const { timing } = this.#parts
    const waitMs = longestElectionTimeoutMs(timing) + timing.electionTimeoutMs
    const trustedAt = (this.#foundAt ?? Number.POSITIVE_INFINITY) + waitMs
    return cluster === this.#cluster && now >= trustedAt ? 'old-image' : undefined
  }

  work(now: Instant): void {
    this.#polls.work(now)
    if (!isDue(this.#listenAt, now)) return
    // Counts steps instead of elapsed time, because a stalled process hears no answer.
    this.#listenedMs += listeningStepMs
    // Another voter that has not answered is suspicious. But it may be cut off, so the wait ends.
    const isInDoubt = this.#polls.members.some(({ tags }) => decodeTags(tags).isVoter)
    const isOver = this.#listenedMs >= (isInDoubt ? safetyPeriodOf(this.#parts.timing) : 0)
    this.#listenAt = isOver && this.#listenedMs >= answerTimeMs ? undefined : now + listeningStepMs
    if (this.#listenAt === undefined) this.#holdBack(false)
  }

  deadline(): Instant | undefined {
    return earliest(this.#listenAt, this.#polls.deadline)
  }

  #onFound(peer: PeerId, what: string, now: Instant): void {
    if (this.#cluster === undefined || this.#foundAt !== undefined) return
    const { context, membership } = this.#parts
    this.#foundAt = now
    this.#listenAt = undefined
    this.#holdBack(true)
    context.to('state', { type: 'give-up-session' })
    context.mark('old-image-found') // A member has shown that this peer's data is an old copy.
    context.statusChanged()
    this.waitReason =
      `this peer has started from an old copy of its storage, because ${membership.get(peer)?.name ?? peer} ` +
      `knows of ${what}; it takes no part, and rejoins with a new identity once the others have a ` +
      'leader; if they cannot elect one, run `quorate recover` for the device with the latest data'
    context.push({ type: 'refused', reason: this.waitReason })
  }

  #holdBack(isHeldBack: boolean): void {
    holdBack(this, isHeldBack, this.#parts.context, this.#options.inbox)
  }
}
