/** What the latest change of the voters was. Every peer tracks this, because the next leader completes a swap. */
import type { PeerId } from '@quorate/kernel'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags, type Tags } from '../wire/tags.ts'

export class LatestChange {
  /** Whether it added one voter to an odd set. Other even sets stay, such as that of `expect: 4`. */
  hasGrown = false
  /** Whether it added one voter that may have been a claimant. */
  isSwapping = false
  readonly #parts: ClusterParts
  #voters: readonly PeerId[] = []

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  onVoters(voters: readonly PeerId[]): void {
    const known = this.#voters
    if (voters.join() === known.join()) return
    this.#voters = voters
    const follows = (former: readonly PeerId[]) => voters.slice(0, -1).join() === former.join()
    // After a restart or a gap, only the log shows the former set.
    const former = known.length > 0 && follows(known) ? known : this.#votersBefore(voters)
    this.hasGrown = voters.length % 2 === 0 && follows(former)
    const tags = follows(known) ? this.#tagsOf(voters.at(-1) ?? '') : undefined
    const isClaimant =
      tags?.claimsVote === true &&
      known.some((voter) => (this.#tagsOf(voter)?.priority ?? tags.priority) < tags.priority)
    // A `Probation` may have left a swap open before the restart.
    this.isSwapping = known.length === 0 ? voters.length === 2 && former.length === 1 : isClaimant
  }

  /** The voter set before this one; empty if there is none or it was compacted. */
  #votersBefore(voters: readonly PeerId[]): readonly PeerId[] {
    const { voterSets } = this.#parts.state.log
    return voterSets.findLast((listed) => listed.join() !== voters.join()) ?? []
  }

  #tagsOf(peer: PeerId): Tags | undefined {
    const member = this.#parts.membership.get(peer)
    return member && decodeTags(member.tags)
  }
}
