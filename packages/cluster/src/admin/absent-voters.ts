/**
 * Knows which features the voters support that membership has forgotten, or has never met. This peer
 * uses its own `VoterHints`, and asks the other voters for theirs.
 *
 * The answer is wrong if a voter was downgraded while it was away. That voter then stops at the entry
 * that enables the feature, before it can apply anything differently.
 */
import { type Instant, isDue, type PeerId, type VoterHint } from '@quorate/kernel'
import type { VoterHints } from '../connections/voter-hints.ts'
import { featureBits } from '../members/feature-support.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { AdminMessage } from '../wire/generated/admin.js'

type Support = Pick<VoterHint, 'id' | 'boot' | 'featureBits'>

const heartbeatsPerQuestion = 2

export class AbsentVoters {
  readonly #parts: ClusterParts
  readonly #hints: VoterHints
  /** For each voter, the latest process run that an answer has described. */
  #answers: readonly Support[] = []
  #askAt: Instant = Number.NEGATIVE_INFINITY

  constructor(parts: ClusterParts, hints: VoterHints) {
    this.#parts = parts
    this.#hints = hints
  }

  /** Whether `peer` is not a member, and supported the feature in its last known run. */
  supports(peer: PeerId, feature: string, list?: readonly string[]): boolean {
    const { membership, state } = this.#parts
    if (membership.get(peer) !== undefined) return false
    const { boot = 0, featureBits: bits = 0 } = this.#latest(peer, []) ?? {}
    // A session of a later run shows a restart, possibly with another release.
    const isLatest = boot >= (state.sessions.of(peer)?.id.boot.counter ?? 0)
    return isLatest && (bits & featureBits([feature], list)) !== 0
  }

  ask(now: Instant): void {
    const { id, state, membership, connections, timing } = this.#parts
    if (!isDue(this.#askAt, now)) return
    this.#askAt = now + heartbeatsPerQuestion * timing.heartbeatMs
    for (const voter of state.committedVoters) {
      const isAlive = voter !== id && membership.get(voter)?.status === 'alive'
      if (isAlive) connections.sendAdmin(voter, { askSupport: {} }, now)
    }
  }

  onMessage(from: PeerId, { askSupport, supportReply }: AdminMessage, now: Instant): void {
    const { state, connections } = this.#parts
    if (askSupport !== undefined) {
      const voters = this.#hints.all.flatMap(({ id, boot, featureBits = 0 }) =>
        boot === undefined ? [] : { id, boot, featureBits },
      )
      connections.sendAdmin(from, { supportReply: { voters } }, now)
    }
    if (supportReply === undefined) return
    this.#answers = state.committedVoters.flatMap(
      (id) => this.#latest(id, supportReply.voters) ?? [],
    )
  }

  #latest(peer: PeerId, more: readonly Support[]): Support | undefined {
    const known = [...this.#hints.all, ...this.#answers, ...more].filter(({ id }) => id === peer)
    return known.sort((a, b) => (b.boot ?? 0) - (a.boot ?? 0))[0]
  }
}
