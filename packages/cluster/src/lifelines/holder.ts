/**
 * The holder's side of lifelines: it keeps a pair to each voter that watches them.
 *
 * It never closes a line because the other one has ended, which could complete the signature. It asks
 * for a new token instead, and resets the old pair once the offer shows that the voter has dropped it.
 */
import {
  earliest,
  type Instant,
  isDue,
  type LifelineAction,
  type LifelineInput,
  type Lifelines,
  majority,
  type PeerId,
  retryFactorOf,
} from '@quorate/kernel'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags, type LifelineState } from '../wire/tags.ts'
import { type LifelineStatus, lifelineReasons, watchesLifelines } from './status.ts'
import { trialMs } from './watcher.ts'

const firstRetryMs = 1_000
const slowestRetryMs = 16_000

/**
 * For how long the results of trials are remembered. A pair that ends may show a new proxy, so the next
 * one has a trial too, unless the path has just passed two.
 */
const rememberedMs = 60_000

/** Why the latest attempt has failed. A peer reports the first of these that any of its pairs has. */
const problems = ['kernel', 'translated', 'no-reset', 'descriptors', 'busy', 'unreachable'] as const

/** After this many attempts in a row, a voter counts as unreachable. */
const maxQuietAttempts = 3

/** A problem is gossiped and logged only after this time, so that a start or a failover causes neither. */
const settleMs = 3_000

interface Pair {
  /** The address and boot counter of the voter's process. */
  process: string
  phase: 'idle' | 'asked' | 'dialling' | 'dialled' | 'watched'
  /** The number of the latest request. */
  number: number
  /** The token of the lines that may be open. */
  token?: string
  attempts: number
  /** How many of them came before the end of a partition, and so say nothing about the path. */
  excused: number
  isCutOff?: boolean
  askAt: Instant
  problem: (typeof problems)[number] | undefined
  hasTrial: boolean
  /** When the path has passed its latest two trials. */
  passedAt: readonly Instant[]
}

export class LifelineHolder implements Component {
  readonly #parts: ClusterParts
  readonly #obstacle: Lifelines['obstacle']
  readonly #nonce: string
  readonly #pairs = new Map<PeerId, Pair>()
  #requests = 0
  #publishAt: Instant | undefined
  #mayWarn: boolean

  constructor(parts: ClusterParts, { obstacle, areOptional }: Lifelines, nonce: string) {
    this.#parts = parts
    this.#obstacle = obstacle
    this.#mayWarn = !areOptional
    this.#nonce = nonce
    parts.localStatus.lifelines = obstacle ?? 'working'
  }

  get status(): LifelineStatus {
    const pairs = [...this.#pairs]
    const watchedBy = pairs.filter(([, { phase }]) => phase === 'watched').map(([voter]) => voter)
    return { state: this.#obstacle ?? this.#stateWith(watchedBy.length), watchedBy }
  }

  /** Whether lines to this voter are still to open. */
  awaits(voter: PeerId): boolean {
    const pair = this.#pairs.get(voter)
    const isOpening = pair !== undefined && pair.phase !== 'watched' && pair.problem === undefined
    return isOpening && watchesLifelines(this.#parts.membership.get(voter))
  }

  /** Sessions and elections go first. Many joiners can overload the voters without feeling it themselves. */
  get #mustWait(): boolean {
    const { silence, load } = this.#parts
    return silence.shedsWork || load.isJoining || silence.now < load.sparesFrom
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'lifeline') this.#onLine(input, now)
    if (input.type === 'start' && this.#obstacle !== undefined) this.#warn(this.#obstacle)
    if (input.type === 'moved') for (const pair of this.#pairs.values()) pair.process = ''
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    const pair = this.#pairs.get(from)
    if (inbound.type !== 'admin' || pair === undefined) return
    const { lifelineOffer: offer, lifelineVerdict: verdict } = inbound.message
    const address = this.#parts.connections.runs.memberOf(from)?.address
    if (pair.phase === 'asked' && offer?.number === pair.number && address !== undefined) {
      this.#reset(pair)
      pair.phase = 'dialling'
      pair.token = offer.token
      const trialToken = offer.trialToken || undefined
      pair.hasTrial = trialToken !== undefined
      this.#perform({ type: 'dial', token: offer.token, address, trialToken })
    }
    if (verdict === undefined || verdict.token !== pair.token) return
    // The voter's reset can overtake its refusal.
    const refusal = verdict.hasFailedTrial ? 'no-reset' : 'translated'
    pair.problem = verdict.isAccepted ? undefined : refusal
    if (!verdict.isAccepted || pair.phase !== 'dialled') return
    if (pair.hasTrial) pair.passedAt = [now, ...pair.passedAt.slice(0, 1)]
    pair.phase = 'watched'
    pair.attempts = pair.excused = 0
  }

  work(now: Instant): void {
    const { id, state } = this.#parts
    if (this.#obstacle !== undefined || state.configuration === undefined) return
    const { voters } = state.configuration
    for (const [voter, pair] of this.#pairs) {
      if (voters.includes(voter)) continue
      this.#reset(pair)
      this.#pairs.delete(voter)
    }
    for (const voter of voters) if (voter !== id) this.#keep(voter, now)
    this.#publish(now)
  }

  deadline(): Instant | undefined {
    // `work` does nothing between two clusters, so a deadline would stay due.
    if (this.#parts.state.configuration === undefined) return undefined
    let first = this.#publishAt
    for (const [voter, pair] of this.#pairs) first = earliest(first, this.#askAt(voter, pair))
    return first
  }

  #keep(voter: PeerId, now: Instant): void {
    const { connections, membership, silence } = this.#parts
    const member = membership.get(voter)
    if (member === undefined) return
    const process = `${member.address} ${decodeTags(member.tags).boot}`
    let pair = this.#pairs.get(voter)
    if (pair?.process !== process) {
      const fresh = { process, number: 0, attempts: 0, askAt: now, hasTrial: false, passedAt: [] }
      pair = { ...pair, ...fresh, excused: 0, phase: 'idle', problem: undefined }
      this.#pairs.set(voter, pair)
    }
    const wasCutOff = pair.isCutOff
    pair.isCutOff = member.status !== 'alive' || silence.state === 'cutOff'
    if (wasCutOff || pair.isCutOff) {
      pair.excused = pair.attempts
      if (pair.problem === 'unreachable' && member.status === 'alive') pair.problem = undefined
    }
    if (!isDue(this.#askAt(voter, pair), now)) return
    pair.askAt = now + firstRetryMs
    if (this.#mustWait) return
    // A new request discards what a slow voter has done for the last one.
    const retryMs = firstRetryMs * retryFactorOf(membership.liveCount) * 2 ** pair.attempts
    const hasFailedTrial = pair.problem === 'kernel' || pair.problem === 'no-reset'
    pair.askAt = now + Math.min(retryMs, hasFailedTrial ? rememberedMs : slowestRetryMs)
    pair.phase = 'asked'
    pair.number = ++this.#requests
    pair.attempts++
    if (pair.isCutOff) pair.excused = pair.attempts
    const wantsTrial = now >= (pair.passedAt[1] ?? Number.NEGATIVE_INFINITY) + rememberedMs
    connections.sendAdminDirectly(voter, { askLifelines: { number: pair.number, wantsTrial } }, now)
  }

  #askAt(voter: PeerId, { phase, askAt }: Pair): Instant | undefined {
    const { connections, membership } = this.#parts
    // A dial has its own timeout. A new request would discard the work of a busy main thread.
    if (phase === 'watched' || phase === 'dialling' || !connections.isDirect(voter))
      return undefined
    return watchesLifelines(membership.get(voter)) ? askAt : undefined
  }

  #onLine(input: LifelineInput, now: Instant): void {
    for (const [voter, pair] of this.#pairs) {
      if (pair.token !== input.token || pair.phase === 'asked') continue
      if (input.event === 'lost' && pair.phase === 'dialling') pair.problem = input.cause
      if (input.event === 'lost') pair.phase = 'idle'
      if (input.event !== 'dialled' || pair.phase !== 'dialling') continue
      pair.phase = 'dialled'
      pair.askAt = Math.max(pair.askAt, now + firstRetryMs + (pair.hasTrial ? trialMs : 0))
      const { token, drained, unread } = input
      const lifelinePair = { token, drained, unread, nonce: this.#nonce }
      this.#parts.connections.sendAdminDirectly(voter, { lifelinePair }, now)
    }
  }

  #stateWith(watchers: number): LifelineState {
    const { length } = this.#parts.state.configuration?.voters ?? []
    if (length > 0 && watchers >= majority(length)) return 'working'
    // A voter that has died refuses lines too, which says nothing about the path to it.
    const isAlive = (voter: PeerId) => this.#parts.membership.get(voter)?.status === 'alive'
    const failed = [...this.#pairs].flatMap(([voter, pair]) =>
      pair.phase !== 'watched' && isAlive(voter) ? pair : [],
    )
    const problem = problems.find((one) => failed.some((pair) => pair.problem === one))
    if (problem !== undefined) return problem
    const isIgnored = failed.some(({ attempts, excused }) => attempts - excused > maxQuietAttempts)
    return isIgnored ? 'unreachable' : 'few-voters'
  }

  #publish(now: Instant): void {
    const { localStatus, context } = this.#parts
    const { state } = this.status
    const isNew = state !== localStatus.lifelines
    this.#publishAt = isNew ? (this.#publishAt ?? now + settleMs) : undefined
    if (!isNew || (state !== 'working' && !isDue(this.#publishAt, now))) return
    // Gossip would add to the overload that keeps the lines from opening.
    this.#publishAt = state !== 'working' && this.#mustWait ? now + settleMs : undefined
    if (this.#publishAt !== undefined) return
    localStatus.lifelines = state
    context.statusChanged()
    // Too few voters are normal during an upgrade, or while one of three restarts.
    if (state !== 'working' && state !== 'few-voters') this.#warn(state)
  }

  #warn(state: Exclude<LifelineState, 'working'>): void {
    if (!this.#mayWarn) return
    this.#mayWarn = false
    const text = `lifelines cannot show a crash of this peer, so its locks may wait for the session timeout: ${lifelineReasons[state]}`
    this.#perform({ type: 'warn', text })
  }

  #reset({ token }: Pair): void {
    if (token !== undefined) this.#perform({ type: 'reset', token })
  }

  #perform(action: LifelineAction): void {
    this.#parts.context.push({ type: 'lifelines', action })
  }
}
