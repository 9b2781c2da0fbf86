/** On a LAN, a missing voter loses its vote to its substitute, or once it is overdue. */
import type { PeerId } from '@quorate/kernel'
import {
  type FleetRules,
  grow,
  maxTargetForRemoval,
  type ReviewedPeers,
  type VoterRule,
  without,
} from '../autopilot/voter-rules.ts'
import { fewestTolerant } from '../autopilot/wanted-voters.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { RunningTime } from './running-time.ts'
import { deviceOf, isSubstitute } from './substitutes.ts'

export function fleetRules(parts: ClusterParts, time: RunningTime, hints: VoterHints): FleetRules {
  /** The latest voter whose removal was planned for a substitute, and that substitute. */
  let last: { readonly voter: PeerId; readonly substitute: PeerId | undefined } | undefined
  // A learner takes one voter's place, although it may match several.
  const substituteOf = (voter: PeerId, { ids, electable }: ReviewedPeers) => {
    const placed = last !== undefined && !ids.includes(last.voter) ? last.substitute : undefined
    const hint = hints.of(voter)
    const self = parts.membership.get(parts.id)
    const voters = self === undefined ? hints.all : [...hints.all, deviceOf(self)]
    const members = electable.flatMap(({ id }) => parts.membership.get(id) ?? [])
    return hint && members.find((one) => one.id !== placed && isSubstitute(one, hint, voters))?.id
  }
  const isOverdue = (voter: PeerId, { ids, targetVoters }: ReviewedPeers) =>
    ids.length > fewestTolerant && targetVoters <= maxTargetForRemoval && time.isOverdue(voter)

  const removeForSubstitute: VoterRule = (review) => {
    const voter = review.lost.find(({ id }) => substituteOf(id, review))
    if (voter !== undefined) last = { voter: voter.id, substitute: substituteOf(voter.id, review) }
    return without(review.ids, voter)
  }
  // Otherwise one learner would count as the replacement of every voter that is switched off.
  const fillVacancy: VoterRule = (review) => {
    const { ids, lost, voters } = review
    const isVacant = ids.length % 2 === 0 && !voters.some(({ isRetiring }) => isRetiring)
    return isVacant && lost.some(({ isDurable }) => isDurable) ? grow(review) : undefined
  }
  const removeOverdue: VoterRule = (review) => {
    const voter = review.lost.find(({ id }) => isOverdue(id, review))
    return without(review.ids, voter)
  }
  return {
    rules: [removeForSubstitute, fillVacancy, removeOverdue],
    substitute: () => last?.substitute,
    hastens: (voter, peers) => isOverdue(voter, peers) || substituteOf(voter, peers) !== undefined,
  }
}
