/**
 * A peer stays in the cluster of its log. After a forced recovery, or a restart of a cluster in
 * memory, that cluster never works again, and only a new observer can join the one that does.
 */
import type { Peer } from '@quorate/peer'
import { clustersOf } from '@quorate/peer/internal'

/**
 * The addresses of the voters that a new observer would follow, if `peer` has no quorum and they
 * belong to another cluster. A new peer joins the latest epoch with a live voter, and none on a tie.
 */
export function successorOf(peer: Peer): string[] | undefined {
  const { cluster, log } = peer.inspect()
  if (peer.quorum.isAvailable || log.appliedIndex === 0) return undefined
  const clusters = clustersOf(peer.members.list()).filter(({ voters }) => voters.length > 0)
  const [latest, second] = clusters.reverse()
  if (latest === undefined || latest.id === cluster.id || latest.epoch === second?.epoch)
    return undefined
  return latest.voters.flatMap(({ id }) => peer.members.get(id)?.address ?? [])
}
