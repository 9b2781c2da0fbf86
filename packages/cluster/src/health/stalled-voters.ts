import type { PeerId } from '@quorate/kernel'
import type { Membership } from '@quorate/membership'
import { isGone } from '../members/is-gone.ts'
import { decodeTags, digestOfId, type Tags } from '../wire/tags.ts'

/** Whether the peer with these tags finds that `peer` stores no new entries. */
export function findsStalled({ stalled }: Tags, peer: PeerId): boolean {
  return stalled?.includes(digestOfId(peer)) === true
}

/** The voters that store no new entries, as the leader or they themselves gossip; see `StallWatch`. */
export function stalledVoters(
  voters: readonly PeerId[],
  membership: Pick<Membership, 'get'>,
): readonly PeerId[] {
  const reports = voters.flatMap((voter) => {
    const member = membership.get(voter)
    return member === undefined || isGone(member) ? [] : decodeTags(member.tags)
  })
  return voters.filter((voter) => reports.some((tags) => findsStalled(tags, voter)))
}
