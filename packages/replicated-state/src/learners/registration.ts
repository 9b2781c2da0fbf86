/**
 * Asks the voters to replicate the log to this peer. Learners do this. So does a voter that has
 * heard of no leader for a while, because it may have been removed without knowing.
 */
import type { Instant, PeerId, Timing } from '@quorate/kernel'
import type { LeaderRoute } from '../client/leader-route.ts'
import { maxScopeLength } from '../limits.ts'
import type { Position } from '../log/entry.ts'
import type { Outbox } from '../outbox.ts'

export interface LearnerRegistrationOptions {
  readonly timing: Timing
  readonly outbox: Outbox
  readonly route: LeaderRoute
  readonly links: ReadonlySet<PeerId>
  /** The last position of the local log. */
  readonly last: () => Position
  /** Whether this peer receives committed entries by pubsub. */
  readonly listens: boolean
}

export class LearnerRegistration {
  /** While true, this peer sends no request. */
  isDeferred = false
  /** While it is set, this peer asks for excerpts. */
  scope: string | undefined
  readonly #options: LearnerRegistrationOptions
  #askedAt: Instant | undefined
  /** The heartbeat interval at the last request, by which the voters time the registration out. */
  #askedHeartbeatMs = Number.POSITIVE_INFINITY
  #leaderlessSince: Instant | undefined

  constructor(options: LearnerRegistrationOptions) {
    this.#options = options
  }

  /**
   * Asks every linked peer periodically, so that the request reaches the leader. It asks up to
   * `earlyMs` early, to share the frame of a keep-alive.
   */
  flush(now: Instant, isLearner: boolean, earlyMs = 0): void {
    const { links, route } = this.#options
    if (route.isLeaderKnown) this.#leaderlessSince = undefined
    else this.#leaderlessSince ??= now
    if (links.size === 0 || now === this.#askedAt) return
    if (now + earlyMs < (this.#dueAt(isLearner) ?? Number.POSITIVE_INFINITY)) return
    this.#askedAt = now
    this.#askedHeartbeatMs = this.#options.timing.heartbeatMs
    for (const peer of links) this.#ask(peer)
  }

  defer(isDeferred: boolean, scope: string | undefined): void {
    this.isDeferred = isDeferred
    if (scope !== undefined && scope.length <= maxScopeLength) this.scope = scope
  }

  /** Asks for the log from now on. */
  dropScope(): void {
    if (this.scope === undefined) return
    this.scope = undefined
    for (const peer of this.#options.links) this.#ask(peer)
  }

  /** A link has just opened. */
  onLink(peer: PeerId, isLearner: boolean): void {
    if (isLearner && !this.isDeferred) this.#ask(peer)
  }

  deadline(isLearner: boolean): Instant | undefined {
    return this.#options.links.size === 0 ? undefined : this.#dueAt(isLearner)
  }

  #dueAt(isLearner: boolean): Instant | undefined {
    if (this.isDeferred) return undefined
    const { timing, route } = this.#options
    const beats = route.isLeaderKnown ? 20 : 5 * route.retryFactor
    const againMs = beats * Math.min(timing.heartbeatMs, this.#askedHeartbeatMs)
    const againAt = this.#askedAt === undefined ? Number.NEGATIVE_INFINITY : this.#askedAt + againMs
    if (isLearner) return againAt
    if (this.#leaderlessSince === undefined) return undefined
    return Math.max(againAt, this.#leaderlessSince + 2 * timing.electionTimeoutMs)
  }

  #ask(peer: PeerId): void {
    const { outbox, last, listens } = this.#options
    const { term: lastTerm, index: lastIndex } = last()
    const { scope } = this
    const wish = scope === undefined ? { listens } : { listens: false, scope }
    outbox.send(peer, { type: 'follow', lastTerm, lastIndex, ...wish })
  }
}
