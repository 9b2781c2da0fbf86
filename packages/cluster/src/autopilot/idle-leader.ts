/**
 * Tells when a leader without `whileLeading` gives way to a voter of equal priority. It does so only
 * for a strictly higher rank, and no peer gossips a higher rank than it defends as the leader. So the
 * leadership does not come back while the ranks stay the same.
 */
import type { Instant } from '@quorate/kernel'
import type { LeaderWorkStatus } from '../contract/cluster.ts'
import { messageBits } from '../contract/messages.ts'
import type { Tags } from '../wire/tags.ts'

/** A new leader may still be starting, and an application may be replacing its function. */
export const maxIdleMs = 2_000

const ranks = { nothing: 0, handlers: 1, work: 2 }

/** How much of the application a peer would run as the leader. */
export function workRankOf(tags: Tags): number {
  if (tags.isDraining || tags.declinesLeadership || tags.mainBlockedSeconds) return ranks.nothing
  if (tags.leaderWork === 'active' || tags.leaderWork === 'stranded') return ranks.work
  return (tags.messageBits ?? 0) & messageBits.takesBroadcasts ? ranks.handlers : ranks.nothing
}

export function hasWork(tags: Tags): boolean {
  return workRankOf(tags) === ranks.work
}

export class IdleLeader {
  status: LeaderWorkStatus = 'none'
  #since: Instant | undefined

  /** The rank that a voter must exceed to take over now; undefined if this peer stays. */
  rankToBeat(isLeading: boolean, ownTags: () => Tags, now: Instant): number | undefined {
    const isIdle = isLeading && this.status !== 'active' && this.status !== 'draining'
    this.#since = isIdle ? (this.#since ?? now) : undefined
    if (this.#since === undefined || now < this.#since + maxIdleMs) return undefined
    return this.status === 'never' ? workRankOf(ownTags()) : ranks.handlers
  }

  dueAt(now: Instant): Instant | undefined {
    const at = (this.#since ?? -Infinity) + maxIdleMs
    return at > now ? at : undefined
  }
}
