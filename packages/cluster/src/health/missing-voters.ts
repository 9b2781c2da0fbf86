import type { PeerId } from '@quorate/kernel'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
import { stalledVoters } from './stalled-voters.ts'

/**
 * The voters in the local log that a write cannot count on: those that are not alive with an open
 * link, those without free disk space, and stalled ones. The last two may include this peer.
 *
 * A voter's condition answers another question, which is whether it can be counted on later. A voter
 * that is retiring, leaving or joining is not sound, but it still stores a write.
 */
export function missingVoters(parts: ClusterParts): readonly PeerId[] {
  const voters = parts.state.configuration?.voters ?? []
  const stalled = stalledVoters(voters, parts.membership)
  return voters.filter((peer) => isAbsentOrFull(parts, peer) || stalled.includes(peer))
}

export function isAbsentOrFull(
  { id, membership, connections }: ClusterParts,
  peer: PeerId,
): boolean {
  const member = membership.get(peer)
  if (member !== undefined && decodeTags(member.tags).isFull) return true
  if (peer === id) return false
  const isReached = connections.isOpen(peer) || connections.isPostponed(peer)
  return !(member?.status === 'alive' && isReached)
}
