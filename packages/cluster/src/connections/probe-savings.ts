/**
 * Saves the membership probes whose answer the heartbeats have already given. An idle peer's
 * processor time depends mostly on how often it wakes.
 *
 * Any frame shows that its sender is alive. A frame from the leader also stands for the other
 * voters, because the leader probes a voter as soon as its link is late. If that probe fails,
 * gossip tells every member of the suspicion. Membership skips only so many probes of a member, so a
 * leader that fails to report delays the detection but cannot prevent it.
 */

import type { Instant, PeerId } from '@quorate/kernel'
import type { ClusterParts } from '../routing/parts.ts'

export class ProbeSavings {
  readonly #parts: ClusterParts

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  onFrame(from: PeerId, now: Instant): void {
    const { membership, context } = this.#parts
    if (membership.isolation.awaitsPacket) context.to('membership', { type: 'vouched', peer: from })
    const peer = membership.skippableProbe(now)
    if (peer === undefined || (peer !== from && !this.#watches(from, peer))) return
    context.to('membership', { type: 'vouched', peer })
  }

  /** Whether `sender` would find out that `peer` is silent, and its gossip would arrive here. */
  #watches(sender: PeerId, peer: PeerId): boolean {
    const { election, membership, state } = this.#parts
    return (
      sender === election.leader &&
      state.configuration?.voters.includes(peer) === true &&
      membership.missedDatagramProbes(sender) === 0
    )
  }
}
