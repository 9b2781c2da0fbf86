/** Off a LAN, a missing voter loses its vote early while a new replica waits, or once it is delisted. */
import type { PeerId, Ports } from '@quorate/kernel'
import type { VoterHints } from '../../connections/voter-hints.ts'
import type { ClusterOptions } from '../../contract/cluster.ts'
import type { ClusterParts } from '../../routing/parts.ts'
import {
  type FleetRules,
  maxTargetForRemoval,
  type ReviewedPeers,
  type VoterRule,
  wantedWith,
  without,
} from '../voter-rules.ts'
import { fewestTolerant } from '../wanted-voters.ts'
import { DelistedVoters } from './delisted-voters.ts'
import { HeardVoters } from './heard-voters.ts'
import { NewReplica } from './new-replica.ts'

export function replacementRules(
  parts: ClusterParts,
  hints: VoterHints,
  { list, storage, stored }: Ports,
  { bootstrap }: ClusterOptions,
) {
  const heard = storage.isDurable ? new HeardVoters(parts) : undefined
  // A peer without the option may be a script that exits in a moment.
  const newReplica = heard && bootstrap && new NewReplica(parts, hints, heard, stored)
  // A host lists only the processes that run, so its list lacks every stopped voter.
  const hasList = bootstrap === 'auto' && list !== undefined && list.kind !== 'host'
  const delisted = hasList ? new DelistedVoters(parts, hints, list) : undefined
  const isDelisted = (id: PeerId, { voters, targetVoters, now }: ReviewedPeers) =>
    targetVoters <= maxTargetForRemoval &&
    voters.some((voter) => voter.id === id && delisted?.has(voter, now))
  // An even set first fills its vacancy. Otherwise one learner would replace every missing voter.
  const isAwaited = (peers: ReviewedPeers) =>
    heard?.waitingReplica(peers.now) !== undefined &&
    (peers.ids.length % 2 === 1 || peers.ids.length >= wantedWith(peers.electable, peers).size)
  const removeDelisted: VoterRule = (review) => {
    const voter = review.lost.find(({ id }) => isDelisted(id, review))
    return review.ids.length > fewestTolerant ? without(review.ids, voter) : undefined
  }
  const fleet: FleetRules = {
    rules: [removeDelisted],
    substitute: (now) => heard?.waitingReplica(now),
    hastens: (voter, peers) => isAwaited(peers) || isDelisted(voter, peers),
  }
  return { fleet, newReplica, components: [heard, newReplica, delisted] }
}
