import type { PeerId } from '@quorate/kernel'
import type { Parts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'

/**
 * The voters in the local log that a write cannot count on: those that are not alive with an open
 * link, and those without free disk space, which may include this peer.
 */
export function missingVoters({ id, state, membership, connections }: Parts): readonly PeerId[] {
  return (state.configuration?.voters ?? []).filter((peer) => {
    const member = membership.get(peer)
    if (member !== undefined && decodeTags(member.tags).isFull) return true
    return peer !== id && !(member?.status === 'alive' && connections.isOpen(peer))
  })
}
