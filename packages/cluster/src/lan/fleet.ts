/** On a LAN, a missing voter loses its vote to its substitute, or once it is overdue. */
import type { PeerId } from '@quorate/kernel'
import type { Fleet, ReviewedPeers } from '../autopilot/voter-view.ts'
import { fewestTolerant, maxTargetForRemoval } from '../autopilot/wanted-voters.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { RunningTime } from './running-time.ts'
import { deviceOf, isSubstitute } from './substitutes.ts'

export function fleetRules(parts: ClusterParts, time: RunningTime, hints: VoterHints): Fleet {
  /** The latest voter whose removal was planned for a substitute, and that substitute. */
  let last: { readonly voter: PeerId; readonly substitute: PeerId } | undefined
  // A learner takes one voter's place, although it may match several.
  const substituteOf = (voter: PeerId, { ids, electable }: ReviewedPeers) => {
    const placed = last !== undefined && !ids.includes(last.voter) ? last.substitute : undefined
    const hint = hints.of(voter)
    const self = parts.membership.get(parts.id)
    const voters = self === undefined ? hints.all : [...hints.all, deviceOf(self)]
    const members = electable.flatMap(({ id }) => parts.membership.get(id) ?? [])
    return hint && members.find((one) => one.id !== placed && isSubstitute(one, hint, voters))?.id
  }
  // An even set first fills its vacancy.
  const isOverdue = (voter: PeerId, { ids, electable, targetVoters }: ReviewedPeers) =>
    ids.length > fewestTolerant &&
    targetVoters <= maxTargetForRemoval &&
    (ids.length % 2 === 1 || electable.length === 0) &&
    time.isOverdue(voter)
  return {
    isRemoved: (voter, peers) =>
      isOverdue(voter, peers) || substituteOf(voter, peers) !== undefined,
    substituteFor(voter, peers) {
      const substitute = substituteOf(voter, peers)
      if (substitute !== undefined) last = { voter, substitute }
      return last?.substitute
    },
  }
}
