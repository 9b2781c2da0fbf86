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
  // The released name of `hasReachableMember`, which an application's own host supplies.
  'canMeetAnybody',
] as const

/** The part of a `ClusterView` that can be cloned and compared. */
export interface PlainView extends Pick<Cluster, (typeof plainFields)[number]> {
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

export function plainViewOf(cluster: PlainView): PlainView {
  const { term, leader, role } = cluster.election
  const view: Record<string, unknown> = { election: { term, leader, role } }
  for (const field of plainFields) view[field] = cluster[field]
  return view as unknown as PlainView
}
