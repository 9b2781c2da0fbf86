/**
 * Tells a `NewReplica` which voters the leader has heard since it asked. A voter that lost power is a
 * live member for seconds, but it acknowledges no later heartbeat.
 */
import { forgetOldest, type Instant, type PeerId, type Term } from '@quorate/kernel'
import { maxLearners } from '@quorate/replicated-state'
import type { Component } from '../../routing/component.ts'
import type { Inbound } from '../../routing/inbox.ts'
import type { ClusterParts } from '../../routing/parts.ts'
import type { AskHeard, HeardReply } from '../../wire/generated/admin.js'
import { decodeTags } from '../../wire/tags.ts'

/** The longest time between two questions of one replica, in heartbeats. */
export const maxAskBeats = 4

export class HeardVoters implements Component {
  readonly #parts: ClusterParts
  /** When each replica first asked its open question. */
  readonly #asked = new Map<PeerId, { readonly since: Instant; readonly term: Term }>()
  /** The latest replica that an answer did not satisfy. */
  #waiting: { readonly replica: PeerId; readonly until: Instant } | undefined

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  /** A replica whose `ready()` waits for a vote to move; undefined if there is none. */
  waitingReplica(now: Instant): PeerId | undefined {
    return this.#waiting && now < this.#waiting.until ? this.#waiting.replica : undefined
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    const question = inbound.type === 'admin' ? inbound.message.askHeard : undefined
    const heardReply = question && this.answer(from, question, now)
    if (heardReply !== undefined) this.#parts.connections.sendAdmin(from, { heardReply }, now)
  }

  /** Returns undefined until every voter has been heard, or has had a lease to answer. */
  answer(from: PeerId, { isWaiting }: AskHeard, now: Instant): HeardReply | undefined {
    const { id, state, election, timing } = this.#parts
    const { term, leaderLease } = election
    // A peer of another cluster can ask too, but has no session here.
    if (leaderLease === undefined || state.leading?.sessionOf(from) === undefined) return undefined
    const until = now + maxAskBeats * timing.beatMs + timing.leaseMs
    if (isWaiting) this.#waiting = { replica: from, until }
    const asked = this.#asked.get(from)
    const since = asked?.term === term ? asked.since : now
    this.#asked.set(from, { since, term })
    forgetOldest(this.#asked, maxLearners)
    const all = state.configuration?.voters ?? []
    const isHeard = (voter: PeerId) =>
      voter === id || leaderLease.linkAcknowledgedAt(voter) >= since
    const voters = all.filter((voter) => isHeard(voter) && this.#isSettled(voter))
    if (voters.length < all.length && now - since < timing.beatMs + timing.leaseMs) return undefined
    this.#asked.delete(from)
    return { configurationIndex: state.log.configurationIndex, voters }
  }

  /**
   * Whether the voter has stored the voter set, and has not closed its session in order to stop. A full
   * or stalled voter counts, because it keeps its vote, so waiting would not help.
   */
  #isSettled(voter: PeerId): boolean {
    const { id, state, membership, localStatus } = this.#parts
    const tags = membership.get(voter)?.tags
    if (localStatus.stalled.includes(voter) || (tags && decodeTags(tags).isFull)) return true
    const isStoring = voter === id || state.leading?.isStoring(voter) === true
    return isStoring && state.sessions.of(voter) !== undefined
  }
}
