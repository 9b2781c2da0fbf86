/**
 * Keeps a stopping voter with a disk in the cluster until a replica has taken its vote, if the other
 * voters have no spare. The next stop could otherwise come before the leader has replaced this voter.
 */
import { type Instant, majority, type PeerId } from '@quorate/kernel'
import type { Autopilot } from '../autopilot/autopilot.ts'
import { spareOf } from '../autopilot/conditions.ts'
import { fewestTolerant } from '../autopilot/wanted-voters.ts'
import type { ClusterParts } from '../routing/parts.ts'

export function awaitsVoteMove(parts: ClusterParts, autopilot: Autopilot, now: Instant): boolean {
  const { id, state, election } = parts
  const { peers, hasGrown } = autopilot
  const { voters: latest = [], seats = 0 } = state.configuration ?? {}
  // A leader without `movesVotes` does not replace a voter that still runs.
  const mayMove = peers.movesVotes && peers.tagsOf(election.leader ?? id).movesVotes === true
  if (!mayMove || seats < fewestTolerant) return false
  const isNeededIn = (ids: readonly PeerId[]) => {
    const voters = ids.map((voter) => peers.asVoter(voter, now))
    const hasMajority = voters.filter(({ isPresent }) => isPresent).length >= majority(ids.length)
    return ids.length > 1 && ids.includes(id) && hasMajority && spareOf(voters) < 1
  }
  const isReplaced = (hasGrown && latest.length > fewestTolerant) || !latest.includes(id)
  // An uncommitted change may be undone.
  if (![state.committedVoters, latest].some(isNeededIn)) return false
  return isReplaced || peers.candidates().some((peer) => peers.isReplica(peer))
}
