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
  /** Why this peer holds back, and in which cluster. */
  #hold: (Contradiction & { readonly cluster: string | undefined }) | undefined
  /** Until when a leader of the other history, or one of its sessions, may last. */
  #ledUntil: Instant | undefined

  constructor(parts: ClusterParts, inbox: Inbox) {
    this.#parts = parts
    this.#inbox = inbox
  }

  /** Whether a forced recovery would start a second working cluster. */
  get hasOtherLeader(): boolean {
    return this.#ledUntil !== undefined
  }

  /** Whether this peer may have committed entries that the contradicting peer lacks. */
  get mayHaveOwnWrites(): boolean {
    return this.#hold?.isOnlyShorter === false
  }

  readonly onContradiction = (found: Contradiction, now: Instant): void => {
    const { timing, localStatus, context } = this.#parts
    if (found.prevails) this.#ledUntil = now + safetyPeriodOf(timing)
    else if (!this.#isSole || !this.#isKnownDevice(found)) return
    this.#hold = { ...found, cluster: localStatus.clusterId }
    if (this.waitReason !== undefined) return
    const advice = found.prevails
      ? found.advice
      : `run \`quorate recover\` for the device with the right data, which is probably ${found.name}`
    this.waitReason = `${found.text}; this peer takes no part; ${advice}`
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
    if (isDue(this.#ledUntil, now)) {
      this.#ledUntil = undefined
      context.noteNews()
    }
    if (this.#hold === undefined) return
    // If that leader was the image and has stopped, several voters can go on. A sole voter waits for a
    // forced recovery, which changes the cluster's id.
    if (this.#hold.cluster === localStatus.clusterId && (this.hasOtherLeader || this.#isSole))
      return
    this.#hold = this.waitReason = undefined
    holdBack(this, false, context, this.#inbox)
  }

  deadline(): Instant | undefined {
    return this.#ledUntil
  }

  get #isSole(): boolean {
    return this.#parts.state.configuration?.voters.join() === this.#parts.id
  }

  /** Any other member may have its log from a clone on a bench. */
  #isKnownDevice({ peer }: Contradiction): boolean {
    const { membership, state } = this.#parts
    const member = membership.get(peer)
    if (member === undefined || !decodeTags(member.tags).isDurable) return false
    return lastSessionOf(state, peer) !== undefined
  }
}
