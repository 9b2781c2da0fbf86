/**
 * Tests this peer's direct links on request. A link that a firewall has cut looks open until data
 * is sent over it, and relays hide the rest, so only a round trip shows that a link works.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'

/** A probe counts as missed if it has no answer when the next one is sent, at least this much later. */
const minIntervalMs = 500

export class LinkProbes implements Component {
  readonly #parts: ClusterParts
  /** How many probes each peer has left unanswered, including the latest. */
  #unanswered = new Map<PeerId, number>()
  #probedAt: Instant = Number.NEGATIVE_INFINITY

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  /** How many probes in a row the peer has missed. */
  missedBy(peer: PeerId): number {
    return Math.max(0, (this.#unanswered.get(peer) ?? 0) - 1)
  }

  /** Probes the live peers to which this peer keeps a link, over that link and by datagram. */
  probe(now: Instant): void {
    if (now - this.#probedAt < minIntervalMs) return
    this.#probedAt = now
    const { connections, membership, context } = this.#parts
    const before = this.#unanswered
    this.#unanswered = new Map()
    for (const peer of connections.links.wanted) {
      const member = membership.get(peer)
      if (member?.status !== 'alive') continue
      // Frames replace most pings of a linked peer, so the last test of UDP may be seconds old.
      context.to('membership', { type: 'silent', peer })
      this.#unanswered.set(peer, (before.get(peer) ?? 0) + 1)
      connections.sendAdminDirectly(peer, { linkProbe: { isAnswer: false } }, now)
    }
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    const probe = inbound.type === 'admin' ? inbound.message.linkProbe : undefined
    if (probe === undefined) return
    if (probe.isAnswer) this.#unanswered.delete(from)
    else this.#parts.connections.sendAdminDirectly(from, { linkProbe: { isAnswer: true } }, now)
  }
}
