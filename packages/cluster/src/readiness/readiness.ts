/**
 * Decides when `ready()` resolves. The caller may stop another process next, so after its first
 * session has opened, a peer waits until the cluster can tolerate the loss of a voter. That wait is
 * limited, because there may be no peer to replace a lost voter. A `VoteWait` knows whether there is
 * one, so its time does not count.
 */
import { type Instant, isDue, safetyPeriodOf } from '@quorate/kernel'
import type { StateEffect } from '@quorate/replicated-state'
import type { PeerFacts } from '../autopilot/peer-facts.ts'
import { missingVoters } from '../health/missing-voters.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { toleratesFailure } from './failure-tolerance.ts'
import type { VoteWait } from './vote-wait.ts'

/** A voter lost without crash evidence is dropped after one safety period and replaced soon after. */
const tolerancePeriods = 2

/** The limit once many replicas have joined together: their votes move only afterwards, and slowly. */
const maxPeriods = 12

/** A check reads every member, so thirty peers that checked often would slow the changes that they wait for. */
const checkInterval = { firstMs: 5, growth: 1.04, maxHeartbeats: 4 }

/** While many members join, a check can only find that they still do. */
const joiningFactor = 4

/** How many heartbeats after joining this peer may still need to meet all live members. */
const meetingHeartbeats = 8

const intolerantText =
  'ready() has stopped waiting for the votes to move, so killing older peers now may leave no majority; ' +
  'end them one at a time with stop(), and check `quorate status` for missing or overloaded voters'

export interface ReadinessOptions {
  readonly hasBootstrap: boolean
  readonly peers?: PeerFacts | undefined
  readonly voteWait?: Pick<VoteWait, 'reason'> | undefined
}

export class Readiness implements Component {
  isReady = false
  readonly #parts: ClusterParts
  readonly #options: ReadinessOptions
  #joinedAt: Instant | undefined
  #limitFrom: Instant = 0
  #limitPeriods = tolerancePeriods
  /** From when a step checks again. Only news, or the longest interval, is worth a wake-up. */
  #checkAt: Instant | undefined
  #wakeAt: Instant | undefined
  #newsCount: number | undefined
  #intervalMs = checkInterval.firstMs

  constructor(parts: ClusterParts, options: ReadinessOptions) {
    this.#parts = parts
    this.#options = options
  }

  deadline(): Instant | undefined {
    return this.#parts.context.newsCount === this.#newsCount ? this.#wakeAt : this.#checkAt
  }

  dueAt(): Instant | undefined {
    return this.#checkAt
  }

  onState(effect: StateEffect, now: Instant): void {
    if (effect.type !== 'session' || effect.status !== 'opened') return
    if (!this.isReady && this.#joinedAt === undefined)
      this.#joinedAt = this.#limitFrom = this.#checkAt = now
  }

  work(now: Instant): void {
    if (!isDue(this.#checkAt, now)) return
    const { load, timing, context } = this.#parts
    const isMoving = this.#options.voteWait?.reason !== undefined
    const isSettling = !isMoving && this.#options.hasBootstrap && load.isSettling
    if (isMoving) this.#limitFrom = now
    if (isSettling) this.#limitPeriods = maxPeriods
    const until = this.#limitFrom + this.#limitPeriods * safetyPeriodOf(timing)
    const isTolerant = !isMoving && !isSettling && this.#toleratesFailure(now)
    this.isReady = isTolerant || now >= until
    const maxIntervalMs =
      checkInterval.maxHeartbeats * timing.heartbeatMs * (load.isJoining ? joiningFactor : 1)
    // The timing may have changed since the last check.
    const intervalMs = Math.min(this.#intervalMs, maxIntervalMs)
    this.#checkAt = Math.min(now + intervalMs, until)
    this.#wakeAt = Math.min(now + maxIntervalMs, until)
    this.#intervalMs = checkInterval.growth * intervalMs
    this.#newsCount = context.newsCount
    if (!this.isReady) return
    this.#checkAt = this.#wakeAt = undefined
    context.noteNews()
    if (!isTolerant) context.push({ type: 'replication-warning', text: intolerantText })
  }

  /** The voter set does not grow for a peer that is leaving. */
  #toleratesFailure(now: Instant): boolean {
    const { id, state, membership, localStatus, timing } = this.#parts
    const members = membership.members().filter((one) => !this.#options.peers?.isLeaving(one.id))
    const seen = {
      state,
      membership: { members: () => members, get: (peer: string) => membership.get(peer) },
      clusterId: localStatus.clusterId,
      missingVoters: missingVoters(this.#parts),
    }
    return toleratesFailure(
      id,
      seen,
      now < (this.#joinedAt ?? now) + meetingHeartbeats * timing.heartbeatMs,
    )
  }
}
