/**
 * Finds the voters whose disks are quick right now, by timing an empty log entry. Heartbeats do not
 * show that, because they need no write.
 */
import type { Instant, PeerId, Term } from '@quorate/kernel'
import type { ClusterParts } from '../routing/parts.ts'

/** A new leader renews sessions after three writes in a row, and each may wait for another. */
const writesPerSession = 8

export class DiskProbe {
  readonly startedAt: Instant
  /** The voters that stored the entry in time. Empty unless a majority did. */
  quick: readonly PeerId[] = []
  readonly #parts: ClusterParts
  readonly #term: Term
  readonly #index: number
  readonly #limitMs: number

  /** Appends the entry. This peer must lead. */
  constructor(parts: ClusterParts, now: Instant) {
    const { election, state, timing, context } = parts
    this.#parts = parts
    this.startedAt = now
    this.#term = election.term
    this.#index = state.log.last.index + 1
    this.#limitMs = Math.max(timing.sessionTimeoutMs / writesPerSession, 2 * timing.roundMs)
    context.to('state', { type: 'append-noop' })
  }

  /** Updates `quick`. Returns false once the result is too old to use. */
  update(now: Instant): boolean {
    const { election, state } = this.#parts
    if (election.term !== this.#term) return false
    const ageMs = now - this.startedAt
    if (ageMs > this.#limitMs) return this.quick.length > 0 && ageMs < 2 * this.#limitMs
    if (state.commitIndex < this.#index) return true
    const voters = state.configuration?.voters ?? []
    this.quick = voters.filter((voter) => (state.leading?.stored(voter) ?? 0) >= this.#index)
    return true
  }
}
