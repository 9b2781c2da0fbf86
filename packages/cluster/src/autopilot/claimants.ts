/**
 * A claimant is a learner that should get a vote because of its priority. The leader swaps it in with
 * ordinary changes: it adds the claimant and transfers leadership to it, and then the surplus voter
 * is removed. Adding comes first, so no set on the way tolerates fewer failures than the first.
 */
import { forgetOldest, type Instant, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
import { backoffPeriods } from './crash-loops.ts'

/** A distant learner appears absent between heartbeats. Only a gap of this many leases is a fault. */
const gapLeases = 4
const maxRemembered = 64

interface Health {
  readonly since: Instant
  readonly seenAt: Instant
  readonly session: number | undefined
}

export class Claimants {
  readonly #parts: ClusterParts
  readonly #health = new Map<PeerId, Health>()
  /** How often this peer has added each claimant, by session. One that is back has lost its vote. */
  readonly #attempts = new Map<number | undefined, number>()

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  /** Records that this leader gives a claimant its vote. */
  onAdded(peer: PeerId): void {
    const session = this.#health.get(peer)?.session
    this.#health.delete(peer)
    this.#attempts.set(session, (this.#attempts.get(session) ?? 0) + 1)
    forgetOldest(this.#attempts, maxRemembered)
  }

  /**
   * Takes the learners that could lead now. Returns those with a priority above `highest` that have
   * been healthy for long enough, the highest first.
   */
  review(learners: readonly PeerId[], highest: number, now: Instant): PeerId[] {
    const { state, membership, timing } = this.#parts
    for (const [id, { seenAt }] of this.#health) {
      if (now - seenAt > gapLeases * (timing.leaseMs + timing.heartbeatMs)) this.#health.delete(id)
    }
    const due = learners.flatMap((id) => {
      const member = membership.get(id)
      const { claimsVote, isDraining, priority = 0 } = member ? decodeTags(member.tags) : {}
      if (!claimsVote || isDraining) return []
      const session = state.leading?.sessionOf(id)
      const known = this.#health.get(id)
      const since = known !== undefined && known.session === session ? known.since : now
      this.#health.set(id, { since, seenAt: now, session })
      const waitMs = backoffPeriods(this.#attempts.get(session) ?? 0) * safetyPeriodOf(timing)
      return priority > highest && now - since >= waitMs ? [{ id, priority }] : []
    })
    return due.sort((a, b) => b.priority - a.priority).map(({ id }) => id)
  }
}
