/**
 * Makes `ready()` of a replica with a disk and without a vote wait for the voters. The replica may
 * replace a machine, and the operator stops the next one once it is ready. So it waits until every
 * voter keeps its vote, or until it votes itself and the cluster has a spare. Meanwhile it presses the leader.
 * It gives up with a warning if no vote moves, as when no learner's disk keeps up with the log.
 *
 * A replica that began with an empty disk stores its wait, because a supervisor may restart it.
 */
import {
  type Instant,
  isDue,
  majority,
  type PeerId,
  type Stored,
  safetyPeriodOf,
} from '@quorate/kernel'
import type { Configuration, StateEffect } from '@quorate/replicated-state'
import { isSound, keepsVote, maxKeptPeriods } from '../autopilot/conditions.ts'
import type { PeerFacts } from '../autopilot/peer-facts.ts'
import { fewestTolerant } from '../autopilot/wanted-voters.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { votersHaveDisks } from '../settings/settings.ts'
import type { HeardReply } from '../wire/generated/admin.js'
import { type HeardVoters, maxAskHeartbeats } from './heard-voters.ts'

const valueName = 'awaits-voters'

/** With healthy disks and links, a leader that is pressed moves a vote within three safety periods. */
const maxIdlePeriods = 4

const waitText = 'ready() waits until the cluster can lose one more voter'
const unansweredText = `${waitText}, which the leader has not confirmed; stop no other replica meanwhile`

export class VoteWait implements Component {
  /** Why `ready()` has to wait; undefined once it need not. */
  reason: string | undefined
  readonly #parts: ClusterParts & { readonly hints: VoterHints }
  readonly #peers: PeerFacts
  readonly #heard: HeardVoters
  #isStored: boolean
  #joinedAt: Instant | undefined
  /** When a vote could last move. A silent voter then gets one more safety period to answer. */
  #movableAt: Instant | undefined
  #askAt: Instant | undefined
  #askedTimes = 0
  /** Whether an answer has named too few voters. */
  #isWaiting = false
  /** What the last answer lacked. */
  #cause = 'the leader has not confirmed the voters'
  /** How much of its time the leader has used since the voters last changed, from 0 to 1. */
  #idleShare = 0
  #voters: readonly PeerId[] = []

  constructor(
    parts: ClusterParts & { readonly hints: VoterHints },
    peers: PeerFacts,
    heard: HeardVoters,
    stored?: Stored,
  ) {
    this.#parts = parts
    this.#peers = peers
    this.#heard = heard
    this.#isStored = stored?.values.get(valueName)?.[0] === 1
    if (this.#isStored || parts.state.configuration === undefined) this.reason = unansweredText
  }

  deadline(): Instant | undefined {
    return this.reason === undefined ? undefined : this.#askAt
  }

  /** An initial voter replaces no other, and `toleratesFailure` covers the voters in memory. */
  onConfiguration({ voters, settings }: Configuration): void {
    if (voters.join() !== this.#voters.join()) this.#idleShare = 0
    this.#voters = voters
    if (this.reason === undefined || this.#isStored || this.#joinedAt !== undefined) return
    if (voters.includes(this.#parts.id) || !votersHaveDisks(settings)) this.#explain(undefined)
    else this.#store(true)
  }

  /** The stored voter set may be out of date, but the one that precedes the session is current. */
  onState(effect: StateEffect, now: Instant): void {
    if (effect.type !== 'session' || effect.status !== 'opened' || this.#joinedAt !== undefined)
      return
    this.#joinedAt = this.#askAt = now
    const isVoter = this.#parts.state.configuration?.voters.includes(this.#parts.id)
    if (!isVoter && this.#peers.movesVotes && this.#leaderMovesVotes) this.#explain(unansweredText)
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    const reply = inbound.type === 'admin' ? inbound.message.heardReply : undefined
    if (reply !== undefined && from === this.#parts.election.leader) this.#onReply(reply, now)
  }

  work(now: Instant): void {
    if (!isDue(this.deadline(), now)) return
    const { id, state, election, connections, load, timing } = this.#parts
    const intervalMs = Math.min(++this.#askedTimes, maxAskHeartbeats) * timing.heartbeatMs
    this.#askAt = now + intervalMs
    const { leader } = election
    const voters = state.configuration?.voters
    if (voters === undefined || leader === undefined || load.isJoining) return
    const askHeard = { isWaiting: this.#isWaiting }
    if (voters.length < fewestTolerant && this.#candidates().length === 0) this.#explain(undefined)
    else if (this.#idleShare >= 1) this.#giveUp()
    else if (leader === id) this.#onReply(this.#heard.answer(id, askHeard, now), now)
    else if (this.#peers.tagsOf(leader).reportsHeard)
      connections.sendAdmin(leader, { askHeard }, now)
    // A leader without `reportsHeard` does not answer. By now, membership has missed a silent voter.
    else if (now >= (this.#joinedAt ?? now) + safetyPeriodOf(timing)) this.#judge(undefined, now)
    // Only time in which a vote could have moved counts. A leader without `movesVotes` is never pressed.
    const periods = maxIdlePeriods + (this.#leaderMovesVotes ? 0 : maxKeptPeriods)
    if (!load.isSettling) this.#idleShare += intervalMs / (periods * safetyPeriodOf(timing))
  }

  #giveUp(): void {
    this.#explain(undefined)
    const text = `ready() has stopped waiting because no vote has moved, and ${this.#cause}; stop no other replica, and check with \`quorate doctor\` that the disks and links of all replicas keep up with the writes`
    this.#parts.context.push({ type: 'replication-warning', text })
  }

  #onReply(reply: HeardReply | undefined, now: Instant): void {
    if (reply?.configurationIndex === this.#parts.state.log.configurationIndex)
      this.#judge(reply.voters, now)
  }

  #judge(heard: readonly PeerId[] | undefined, now: Instant): void {
    const { id, state, hints, context, timing } = this.#parts
    if (this.reason === undefined || state.configuration === undefined) return
    const { voters: ids, seats } = state.configuration
    const voters = ids
      .map((voter) => this.#peers.asVoter(voter, now))
      .map((voter) => ({ ...voter, isPresent: heard?.includes(voter.id) ?? voter.isPresent }))
    const candidates = this.#candidates()
    const isReplacing = !voters.every(keepsVote)
    const hasVacancy = ids.length % 2 === 0 && ids.length < seats && candidates.length > 0
    // An impaired voter keeps its vote, so it is a reason to wait only while another vote moves.
    const lacking = isReplacing || hasVacancy ? voters.filter((voter) => !isSound(voter)) : []
    // All learners that are ready count on the same spare.
    const needsVote = isReplacing && candidates.includes(id) && this.#leaderMovesVotes
    const isTolerant = ids.length - lacking.length > majority(ids.length) && !needsVote
    const names = lacking.map((voter) => hints.of(voter.id)?.name ?? voter.id).join(', ')
    const cause = names
      ? `${lacking.length} of ${ids.length} voters are missing or stopping: ${names}`
      : `only ${ids.length} of its peers vote`
    this.#cause = cause
    if (this.#movableAt === undefined || candidates.length > 0) this.#movableAt = now
    this.#isWaiting = !isTolerant && now - this.#movableAt < safetyPeriodOf(timing)
    const advice = 'stop no other replica meanwhile, and check `quorate status`'
    this.#explain(this.#isWaiting ? `${waitText}, but ${cause}; ${advice}` : undefined)
    if (isTolerant || this.#isWaiting) return
    const text = `one more failure stops the cluster, because ${cause}; restore them, or add a replica, before you stop another`
    context.push({ type: 'replication-warning', text })
  }

  /** The learners that could get a vote, in a set that tolerates a failure. */
  #candidates(): readonly PeerId[] {
    const { voters = [], seats = 0 } = this.#parts.state.configuration ?? {}
    const isSmall = voters.length < fewestTolerant
    const candidates = this.#peers.candidates().filter((id) => isSmall || this.#peers.isReplica(id))
    return Math.min(seats, voters.length + candidates.length) >= fewestTolerant ? candidates : []
  }

  /** A leader without `movesVotes` would not replace a voter that still runs. Unknown tags have no boot counter. */
  get #leaderMovesVotes(): boolean {
    const { id, election } = this.#parts
    const { movesVotes = false, boot } = this.#peers.tagsOf(election.leader ?? id)
    return movesVotes || boot === 0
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
