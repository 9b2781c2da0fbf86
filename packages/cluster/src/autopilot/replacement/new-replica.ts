/**
 * Makes `ready()` of a replica that joins on an empty disk wait until the voters survive one more loss.
 * The replica may replace a machine whose vote would otherwise stay for minutes, and the operator stops
 * the next machine once it is ready. While it waits, the leader replaces missing voters early.
 *
 * The wait is stored, because a supervisor may restart the process before it is ready.
 */
import {
  type Address,
  type Instant,
  isDue,
  majority,
  type PeerId,
  type Stored,
  safetyPeriodOf,
} from '@quorate/kernel'
import type { Configuration, StateEffect } from '@quorate/replicated-state'
import type { VoterHints } from '../../connections/voter-hints.ts'
import type { ClusterInput } from '../../contract/cluster.ts'
import { missingVoters } from '../../health/missing-voters.ts'
import { stalledVoters } from '../../health/stalled-voters.ts'
import { isGone } from '../../members/is-gone.ts'
import type { Component } from '../../routing/component.ts'
import type { Inbound } from '../../routing/inbox.ts'
import type { ClusterParts } from '../../routing/parts.ts'
import { votersHaveDisks } from '../../settings/settings.ts'
import type { HeardReply } from '../../wire/generated/admin.js'
import { decodeTags, type Tags } from '../../wire/tags.ts'
import { fewestTolerant, mayVote } from '../wanted-voters.ts'
import { type HeardVoters, maxAskBeats } from './heard-voters.ts'

const valueName = 'awaits-voters'

const waitText = 'ready() waits until the cluster can lose one more voter'
const unansweredText = `${waitText}, which the leader has not confirmed; stop no other replica meanwhile`

export class NewReplica implements Component {
  /** Why `ready()` has to wait; undefined once it need not. */
  reason: string | undefined
  readonly #parts: ClusterParts
  readonly #hints: VoterHints
  readonly #heard: HeardVoters
  #isStored: boolean
  #joinedAt: Instant | undefined
  /** When a vote could last move. A silent voter then gets one more safety period to answer. */
  #movableAt: Instant | undefined
  #askAt: Instant | undefined
  #askedTimes = 0
  /** Whether an answer has named too few voters. */
  #isWaiting = false
  /** The addresses of the replicas that are marked for deletion. */
  #ending: readonly Address[] = []
  readonly #drainsUntil = new Map<PeerId, Instant>()

  constructor(parts: ClusterParts, hints: VoterHints, heard: HeardVoters, stored?: Stored) {
    this.#parts = parts
    this.#hints = hints
    this.#heard = heard
    this.#isStored = stored?.values.get(valueName)?.[0] === 1
    if (this.#isStored || parts.state.configuration === undefined) this.reason = unansweredText
  }

  deadline(): Instant | undefined {
    return this.reason === undefined ? undefined : this.#askAt
  }

  onInput(input: ClusterInput): void {
    if (input.type === 'listed') this.#ending = input.ending ?? []
  }

  /** An initial voter replaces no other, and `toleratesFailure` covers the voters in memory. */
  onConfiguration({ voters, settings }: Configuration): void {
    if (this.reason === undefined || this.#isStored) return
    if (voters.includes(this.#parts.id) || !votersHaveDisks(settings)) this.#explain(undefined)
    else this.#store(true)
  }

  onState(effect: StateEffect, now: Instant): void {
    if (effect.type !== 'session' || effect.status !== 'opened') return
    this.#joinedAt ??= now
    this.#askAt ??= now
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    const reply = inbound.type === 'admin' ? inbound.message.heardReply : undefined
    if (reply !== undefined && from === this.#parts.election.leader) this.#onReply(reply, now)
  }

  work(now: Instant): void {
    if (!isDue(this.deadline(), now)) return
    const { id, state, election, connections, load, timing } = this.#parts
    this.#askAt = now + Math.min(++this.#askedTimes, maxAskBeats) * timing.beatMs
    const { leader } = election
    const voters = state.configuration?.voters
    if (voters === undefined || leader === undefined || load.isJoining) return
    const askHeard = { isWaiting: this.#isWaiting }
    if (voters.length < fewestTolerant && !this.#mayMoveVote()) this.#explain(undefined)
    else if (leader === id) this.#onReply(this.#heard.answer(id, askHeard, now), now)
    else if (this.#tagsOf(leader).reportsHeard) connections.sendAdmin(leader, { askHeard }, now)
    else if (now >= (this.#joinedAt ?? now) + safetyPeriodOf(timing)) {
      // A leader of 0.7.0 or earlier does not answer. By now, membership has missed a silent voter.
      const missing = missingVoters(this.#parts)
      const heard = voters.filter((voter) => !missing.includes(voter) && state.sessions.of(voter))
      this.#judge([...heard, ...this.#unwritable(voters)], now)
    }
  }

  #onReply(reply: HeardReply | undefined, now: Instant): void {
    if (reply?.configurationIndex === this.#parts.state.log.configurationIndex)
      this.#judge(reply.voters, now)
  }

  #judge(heard: readonly PeerId[], now: Instant): void {
    const { state, context, timing } = this.#parts
    const { configuration } = state
    if (this.reason === undefined || configuration === undefined) return
    const { voters } = configuration
    const lacking = this.#lacking(configuration, heard, now)
    const isTolerant = voters.length - lacking.length > majority(voters.length)
    const names = lacking.map((voter) => this.#hints.of(voter)?.name ?? voter).join(', ')
    const cause = names
      ? `${lacking.length} of ${voters.length} voters are missing or stopping: ${names}`
      : `only ${voters.length} of its peers vote`
    if (this.#movableAt === undefined || this.#mayMoveVote()) this.#movableAt = now
    this.#isWaiting = !isTolerant && now - this.#movableAt < safetyPeriodOf(timing)
    const advice = 'stop no other replica meanwhile, and check `quorate status`'
    this.#explain(this.#isWaiting ? `${waitText}, but ${cause}; ${advice}` : undefined)
    if (isTolerant || this.#isWaiting) return
    const text = `one more failure stops the cluster, because ${cause}; restore them, or add a replica, before you stop another`
    context.push({ type: 'replication-warning', text })
  }

  /** A full or stalled voter keeps its vote, so it is a reason to wait only while another vote moves. */
  #lacking({ voters, seats }: Configuration, heard: readonly PeerId[], now: Instant): PeerId[] {
    const going = voters.filter((voter) => this.#isLeaving(voter, now) || !heard.includes(voter))
    const hasVacancy = voters.length % 2 === 0 && voters.length < seats && this.#mayMoveVote()
    if (going.length === 0 && !hasVacancy) return []
    return [...new Set([...going, ...this.#unwritable(voters)])]
  }

  /** The voters that run, but whose disk is full or stalled. */
  #unwritable(voters: readonly PeerId[]): PeerId[] {
    const { membership } = this.#parts
    const stalled = stalledVoters(voters, membership)
    return voters
      .filter((voter) => membership.get(voter)?.status === 'alive')
      .filter((voter) => stalled.includes(voter) || this.#tagsOf(voter).isFull)
  }

  /** Whether a learner could get a vote, in a set that tolerates a failure. */
  #mayMoveVote(): boolean {
    const { state, membership } = this.#parts
    const { configuration } = state
    if (configuration === undefined || configuration.seats < fewestTolerant) return false
    const { voters } = configuration
    const spares = membership
      .members()
      .filter((one) => !isGone(one) && !voters.includes(one.id))
      .filter(({ id }) => id === this.#parts.id || state.sessions.of(id) !== undefined)
      .filter(({ tags }) => mayVote(decodeTags(tags), configuration))
    return spares.length > 0 && voters.length + spares.length >= fewestTolerant
  }

  /** A voter that is about to stop still answers, so the operator would stop a second one beside it. */
  #isLeaving(voter: PeerId, now: Instant): boolean {
    const { isDraining, isRetiring } = this.#tagsOf(voter)
    // A drain ends a moment before the session does.
    if (isDraining) this.#drainsUntil.set(voter, now + safetyPeriodOf(this.#parts.timing))
    const isMarked = this.#ending.includes(this.#hints.of(voter)?.address ?? '')
    return isRetiring || isMarked || now < (this.#drainsUntil.get(voter) ?? now)
  }

  #tagsOf(peer: PeerId): Tags {
    return decodeTags(this.#parts.membership.get(peer)?.tags ?? new Uint8Array(0))
  }

  #explain(reason: string | undefined): void {
    if (reason !== this.reason) this.#parts.context.noteNews()
    this.reason = reason
    if (reason === undefined && this.#isStored) this.#store(false)
  }

  #store(isWaiting: boolean): void {
    this.#isStored = isWaiting
    this.#parts.context.store(valueName, Uint8Array.of(Number(isWaiting)))
  }
}
