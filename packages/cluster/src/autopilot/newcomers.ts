/**
 * A newcomer is a peer with a `bootstrap` option that recently joined an in-memory cluster. For each
 * newcomer that is ready, an orchestrator may kill one older peer, and it may pick voters. While
 * there are fewer newcomers than a majority, the voters survive that. Once there are as many, a
 * majority of the votes must move to the latest newcomers, because any earlier peer may be one of
 * those being replaced.
 *
 * A peer without the option is not a replacement. It may be a script that exits in a moment.
 */
import { type Instant, isDue, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration, StateEffect } from '@quorate/replicated-state'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { votersHaveDisks } from '../settings/settings.ts'
import { decodeTags, notJoinedYet } from '../wire/tags.ts'

/** For how many safety periods a peer is a newcomer: 30 s on a LAN, Kubernetes' grace period. */
const newcomerPeriods = 6

export interface Newcomer {
  readonly id: PeerId
  /** The log index that opened its first session. */
  readonly joinedAt: number
}

/**
 * The newcomers of a cluster that may vote, the latest first. A suspected one counts: it may only be
 * slow, and once it is ready, the orchestrator kills an older peer for it too.
 */
export function newcomersOf(members: readonly Member[], cluster: string | undefined): Newcomer[] {
  const newcomers: Newcomer[] = []
  for (const { id, status, tags } of members) {
    const { joinedAt, clusterId, isRetiring, hasBootstrap } = decodeTags(tags)
    const isCounted = hasBootstrap && !isGone({ status }) && clusterId === cluster && !isRetiring
    if (isCounted && joinedAt !== undefined && joinedAt !== notJoinedYet) {
      newcomers.push({ id, joinedAt })
    }
  }
  return newcomers.sort((a, b) => b.joinedAt - a.joinedAt)
}

/**
 * Tracks whether this peer is a newcomer, in the `joinedAt` of its status.
 *
 * @internal
 */
export class NewcomerStatus implements Component {
  readonly #parts: ClusterParts
  #hasLog = false
  /** Since when this peer is a newcomer; undefined unless it is one. */
  #since: Instant | undefined

  constructor(parts: ClusterParts) {
    this.#parts = parts
    parts.localStatus.joinedAt = notJoinedYet
  }

  /** Uses the current timing, so that no newcomer outlasts a later one when the timing changes. */
  deadline(): Instant | undefined {
    if (this.#since === undefined) return undefined
    return this.#since + newcomerPeriods * safetyPeriodOf(this.#parts.timing)
  }

  /** Initial voters replace no other peer, and voters with disks keep their votes in a restart. */
  onConfiguration({ voters, settings }: Configuration): void {
    if (!this.#hasLog && (voters.includes(this.#parts.id) || votersHaveDisks(settings)))
      this.#set(0)
    this.#hasLog = true
  }

  onState(effect: StateEffect, now: Instant): void {
    const { localStatus, state } = this.#parts
    if (effect.type !== 'session' || effect.status !== 'opened') return
    if (!this.#hasLog || localStatus.joinedAt !== notJoinedYet) return
    this.#set(state.session?.handle ?? 0, now)
  }

  work(now: Instant): void {
    if (isDue(this.deadline(), now)) this.#set(0)
  }

  #set(joinedAt: number, since?: Instant): void {
    this.#since = since
    this.#parts.localStatus.joinedAt = joinedAt
    this.#parts.context.statusChanged()
  }
}
