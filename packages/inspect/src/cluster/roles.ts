/** The role of a member, with a quorum and without one. */
import { decodeTags, type Tags } from '@quorate/cluster'
import type { Member } from '@quorate/peer'
import type { NamedPeer, Outage, ReachablePeer } from '../outage/outage.ts'

/** A `waiting` member belongs to no cluster yet. */
export type MemberRole = 'leader' | 'voter' | 'learner' | 'observer' | 'waiting'

/** The leader and the voters, as a peer knows them or as the leader has reported them. */
export interface Roles {
  readonly leader: NamedPeer | undefined
  readonly quorum: { readonly voters: readonly NamedPeer[] }
}

/** During an outage, what the reachable peers say outranks what `peer` knows. */
export function roleOf(peer: Roles, { id, tags }: Member, outage?: Outage): MemberRole {
  const reached = outage?.reachable.find((one) => one.id === id)
  if (reached !== undefined) return reached.role
  if (outage?.missing?.some((voter) => voter.id === id)) return 'voter'
  if (id === peer.leader?.id) return 'leader'
  const decoded = decodeTags(tags)
  if (decoded.isObserver) return 'observer'
  const voters = outage?.voters ?? peer.quorum.voters
  return followerRole(id, decoded, voters.length > 0 ? voters : undefined)
}

/** Without `voters`, which come from a log, it believes what the member gossips. */
export function followerRole(
  id: string,
  { isVoter, clusterId }: Tags,
  voters: readonly NamedPeer[] | undefined,
): Exclude<ReachablePeer['role'], 'leader'> {
  if (voters?.some((voter) => voter.id === id) ?? isVoter) return 'voter'
  return clusterId === undefined ? 'waiting' : 'learner'
}
