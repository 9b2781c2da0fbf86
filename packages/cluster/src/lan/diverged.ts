/**
 * What a device does about a contradicting history. It stays up, so that `quorate recover` reaches it,
 * but it has no session, and neither votes nor leads.
 */
import { type Instant, isDue, majority, safetyPeriodOf } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { RejoinCause } from '../contract/cluster.ts'
import type { Contradiction } from '../history/divergence.ts'
import type { Component } from '../routing/component.ts'
import type { Inbox } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
import { holdBack } from './hold-back.ts'
import { lastSessionOf } from './overtaken-runs.ts'
import type { LeaderAnswer, RejoinRule } from './rejoin-rule.ts'

export class Diverged implements Component, RejoinRule {
  waitReason: string | undefined
  readonly #parts: ClusterParts
  readonly #inbox: Inbox
  /** Why this peer holds back, and in which cluster. A sole voter does so without an end. */
  #hold: (Contradiction & { cluster: string | undefined; until: Instant | undefined }) | undefined

  constructor(parts: ClusterParts, inbox: Inbox) {
    this.#parts = parts
    this.#inbox = inbox
  }

  readonly onContradiction = (found: Contradiction, now: Instant): void => {
    const { id, state, timing, localStatus, context } = this.#parts
    const isSole = state.configuration?.voters.join() === id
    if (!found.prevails && !(isSole && this.#isKnownDevice(found))) return
    // The leader may be the image, and stop in a moment. Its sessions have ended after this time.
    const until = isSole ? undefined : now + safetyPeriodOf(timing)
    this.#hold = { ...found, cluster: localStatus.clusterId, until }
    if (this.waitReason !== undefined) return
    this.waitReason =
      `${found.text}; this peer takes no part; if no device leads, run \`quorate recover\` for the one ` +
      'with the right data; otherwise restart this peer with its storage directory renamed, or keep ' +
      'its data by stopping the others and running `quorate recover` for it'
    holdBack(this, true, context, this.#inbox)
    context.to('state', { type: 'lost' })
    context.push({ type: 'refused', reason: this.waitReason })
  }

  asks({ id }: Member): boolean {
    const voters = this.#parts.state.configuration?.voters ?? []
    const following = voters.filter((voter) => this.#hold?.followers.includes(voter))
    // With one voter, this peer may have the only copy of what that voter has lost.
    return (
      id === this.#hold?.peer && voters.length > 1 && following.length >= majority(voters.length)
    )
  }

  causeToJoin({ id, cluster }: LeaderAnswer): RejoinCause | undefined {
    const leader = this.#parts.membership.get(id)
    return leader && this.asks(leader) && cluster === this.#hold?.cluster ? 'diverged' : undefined
  }

  work(now: Instant): void {
    const { localStatus, context } = this.#parts
    if (this.#hold === undefined) return
    // A forced recovery from this data changes the cluster's id.
    if (this.#hold.cluster === localStatus.clusterId && !isDue(this.#hold.until, now)) return
    this.#hold = this.waitReason = undefined
    holdBack(this, false, context, this.#inbox)
  }

  deadline(): Instant | undefined {
    return this.#hold?.until
  }

  /** Any other member may have its log from a clone on a bench, and must not stop the cluster. */
  #isKnownDevice({ peer }: Contradiction): boolean {
    const { membership, state } = this.#parts
    const member = membership.get(peer)
    if (member === undefined || !decodeTags(member.tags).isDurable) return false
    return lastSessionOf(state, peer) !== undefined
  }
}
