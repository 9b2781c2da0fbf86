/** On a LAN, a missing voter yields its vote to its substitute, or loses it once it is overdue. */
import type { PeerId } from '@quorate/kernel'
import {
  type FleetRules,
  type ReviewedPeers,
  type VoterRule,
  without,
} from '../autopilot/voter-rules.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { RunningTime } from './running-time.ts'
import { isSubstitute } from './substitutes.ts'

/** A smaller set tolerates no failure, even once a new device has joined. */
const minVotersAfterAbsence = 3

export function fleetRules(parts: ClusterParts, time: RunningTime, hints: VoterHints): FleetRules {
  /** The latest voter whose removal was planned for a substitute, and that substitute. */
  let last: { readonly voter: PeerId; readonly substitute: PeerId | undefined } | undefined
  // A learner takes one voter's place, although devices often share a host name.
  const substituteOf = (voter: PeerId, { ids, electable }: ReviewedPeers) => {
    const placed = last !== undefined && !ids.includes(last.voter) ? last.substitute : undefined
    const hint = hints.of(voter)
    const members = electable.flatMap(({ id }) => parts.membership.get(id) ?? [])
    return hint && members.find((one) => one.id !== placed && isSubstitute(one, hint))?.id
  }
  const isOverdue = (voter: PeerId, { ids }: ReviewedPeers) =>
    ids.length > minVotersAfterAbsence && time.isOverdue(voter)

  const removeForSubstitute: VoterRule = (review) => {
    const voter = review.lost.find(({ id }) => substituteOf(id, review))
    if (voter !== undefined) last = { voter: voter.id, substitute: substituteOf(voter.id, review) }
    return without(review.ids, voter)
  }
  const removeOverdue: VoterRule = (review) => {
    const voter = review.lost.find(({ id }) => isOverdue(id, review))
    return without(review.ids, voter)
  }
  return {
    rules: [removeForSubstitute, removeOverdue],
    substitute: () => last?.substitute,
    hastens: (voter, peers) => isOverdue(voter, peers) || substituteOf(voter, peers) !== undefined,
  }
}
