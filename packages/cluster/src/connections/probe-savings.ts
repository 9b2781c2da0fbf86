/**
 * Saves the membership probes whose answer the heartbeats have already given. An idle peer's
 * processor time depends mostly on how often it wakes.
 *
 * Any frame shows that its sender is alive. A frame from the leader also stands for the other
 * voters, because the leader probes a voter as soon as it misses a heartbeat. If that probe fails,
 * gossip tells every member of the suspicion. Membership skips only so many probes of a member, so a
 * leader that fails to report delays the detection but cannot prevent it.
 */
import { type Instant, isDue, type PeerId } from '@quorate/kernel'
import { supports } from '../members/feature-support.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

export class ProbeSavings implements Component {
  readonly #parts: ClusterParts
  /** When the leader next looks for silent voters. */
  #checkAt: Instant | undefined

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  /** On a slow network, a voter always has several heartbeats unanswered. */
  get #maxSilentMs(): number {
    const { beatMs, probeTimeoutMs } = this.#parts.timing
    return Math.max(2 * beatMs, probeTimeoutMs)
  }

  onFrame(from: PeerId, now: Instant): void {
    const { membership, context } = this.#parts
    if (membership.awaitsPacket) context.to('membership', { type: 'vouched', peer: from })
    const peer = membership.skippableProbe(now)
    if (peer === undefined || (peer !== from && !this.#watches(from, peer))) return
    context.to('membership', { type: 'vouched', peer })
  }

  dueAt(): Instant | undefined {
    return this.#checkAt
  }

  /** Needs no deadline: each heartbeat is a step of the leader. */
  work(now: Instant): void {
    const { id, timing, election, state, context } = this.#parts
    const lease = election.leaderLease
    // The voters get time to answer a new leader.
    this.#checkAt = lease && (this.#checkAt ?? now + this.#maxSilentMs)
    if (lease === undefined || !isDue(this.#checkAt, now)) return
    this.#checkAt = now + timing.beatMs / 2
    for (const peer of state.configuration?.voters ?? []) {
      if (peer === id || lease.silentMs(peer, now) < this.#maxSilentMs) continue
      context.to('membership', { type: 'silent', peer })
      this.#checkAt = now + timing.probeIntervalMs
    }
  }

  /** Whether `sender` would find out that `peer` is silent, and its gossip would arrive here. */
  #watches(sender: PeerId, peer: PeerId): boolean {
    const { election, membership, state } = this.#parts
    return (
      sender === election.leader &&
      state.configuration?.voters.includes(peer) === true &&
      membership.missedDatagramProbes(sender) === 0 &&
      // The leaders of earlier releases, which lack this feature, probe every member in its turn only.
      supports(membership.get(sender), 'reserve')
    )
  }
}
