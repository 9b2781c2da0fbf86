import type { PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { isGone } from '../members/is-gone.ts'
import { decodeTags } from '../wire/tags.ts'
import { type Affiliation, isForeign } from './affiliation.ts'

/** The peers to keep links to. */
export function wantedLinks(
  self: Affiliation,
  members: readonly Member[],
  learners: readonly PeerId[],
): ReadonlySet<PeerId> {
  const voters = self.voters ?? []
  const wanted = new Set<PeerId>(voters)
  const isVoter = wanted.has(self.id)
  if (isVoter) for (const learner of learners) wanted.add(learner)
  for (const { id, status } of members) {
    // A learner that has left stays registered for a while, and need not be dialled.
    if (status === 'left' && !voters.includes(id)) wanted.delete(id)
    // A removed voter would lose its link before it registers as a learner.
    if (status === 'alive' && isVoter && self.formerVoters.includes(id)) wanted.add(id)
  }
  // The local voter set may be missing or outdated, so also link to members tagged as voters.
  for (const member of members) {
    if (!isGone(member) && isWorthLinking(self, member)) wanted.add(member.id)
  }
  wanted.delete(self.id)
  return wanted
}

/**
 * Whether to link to a member: a voter of this peer's cluster or, without a cluster, a fellow
 * candidate.
 */
function isWorthLinking(self: Affiliation, member: Member): boolean {
  if (isForeign(self, member)) return false
  const tags = decodeTags(member.tags)
  if (self.clusterId !== undefined) return tags.isVoter && tags.clusterId === self.clusterId
  return self.expect !== undefined && tags.expect === self.expect
}
