/**
 * The members known to have accepted, ratified or abandoned the proposal that this peer is bound
 * to.
 */
import type { PeerId } from '@quorate/kernel'
import type { BootstrapState } from './contract.ts'

export class BootstrapTally {
  readonly accepted = new Set<PeerId>()
  readonly ratified = new Set<PeerId>()
  readonly abandoned = new Set<PeerId>()

  /** Counts this peer's own decision. Call it only once the decision is durable. */
  count(peer: PeerId, state: BootstrapState): void {
    if (state === 'accepted') this.accepted.add(peer)
    else if (state === 'ratified') this.ratified.add(peer)
    else if (state === 'abandoned') this.abandoned.add(peer)
  }

  /** The members whose decision is still unknown. */
  undecided(voters: readonly PeerId[]): PeerId[] {
    return voters.filter((voter) => !this.ratified.has(voter) && !this.abandoned.has(voter))
  }

  clear(): void {
    this.accepted.clear()
    this.ratified.clear()
    this.abandoned.clear()
  }
}
