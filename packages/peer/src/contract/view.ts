/** What a peer knows of its cluster, in a form that a host in any thread can offer. */

import type { Cluster } from '@quorate/cluster'

/** The getters of `Cluster` that return plain data. A worker sends every field that is listed here. */
const plainFields = [
  'settings',
  'limits',
  'clusterId',
  'missingVoters',
  'unansweredAddresses',
  'waitReason',
  'isSuperseded',
  'hasReachableMember',
  'voterHints',
  'id',
  'isReady',
  'voteWaitReason',
  'lifelines',
] as const

/** The part of a `ClusterView` that can be cloned and compared. The declarations lack internal getters. */
export interface PlainView extends Pick<Cluster, (typeof plainFields)[number] & keyof Cluster> {
  readonly election: Pick<Cluster['election'], 'term' | 'leader' | 'role'>
}

export interface ClusterView extends PlainView, Pick<Cluster, 'watches'> {
  readonly membership: Pick<Cluster['membership'], 'members' | 'get' | 'roundTripMs'>
  readonly state: Pick<
    Cluster['state'],
    'configuration' | 'commitIndex' | 'appliedIndex' | 'tree' | 'limits' | 'sessions' | 'replica'
  > &
    // A worker does not send this.
    Partial<Pick<Cluster['state'], 'copyProgress'>>
}

/** The name of a member, or the last known name of a voter that is not one now. */
export function knownName(
  { membership, voterHints }: Pick<ClusterView, 'membership' | 'voterHints'>,
  peer: string,
): string | undefined {
  return (membership.get(peer) ?? voterHints.find(({ id }) => id === peer))?.name
}

/** A view of the members that stays current when the peer rejoins, and so gets new machines. */
export function membershipOf(cluster: ClusterView): ClusterView['membership'] {
  return {
    members: () => cluster.membership.members(),
    get: (id) => cluster.membership.get(id),
    roundTripMs: (id) => cluster.membership.roundTripMs(id),
  }
}

export function plainViewOf(cluster: PlainView): PlainView {
  const { term, leader, role } = cluster.election
  const view: Record<string, unknown> = {
    election: { term, leader, role },
  }
  for (const field of plainFields) view[field] = cluster[field]
  return view as unknown as PlainView
}
