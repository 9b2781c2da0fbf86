/**
 * Notices that this peer's in-memory cluster has lost its voters, which never come back. With
 * evidence that a majority of them crashed, the peer ends its session immediately. It announces
 * when it holds nothing, so that the `RebootstrapGuard` of their replacements need not wait for it.
 */
import { majority, type PeerId } from '@quorate/kernel'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { votersHaveDisks } from '../settings/settings.ts'
import { decodeTags } from '../wire/tags.ts'

export function lossDetector(parts: ClusterParts): Component {
  const { localStatus, context } = parts
  return {
    work() {
      if (isLost(parts) === localStatus.isLost) return
      localStatus.isLost = !localStatus.isLost
      if (localStatus.isLost) context.to('state', { type: 'lost' })
      context.statusChanged()
    },
  }
}

function isLost(parts: ClusterParts): boolean {
  const { id, election, state, connections } = parts
  // If there is a leader, the evidence is wrong or the voter set has changed.
  if (election.leader !== undefined || state.configuration === undefined) return false
  const { voters, settings } = state.configuration
  const crashed = voters.filter((voter) => connections.hasCrashed(voter))
  const isProven = crashed.length >= majority(voters.length) && !hasOtherVoters(parts, voters)
  // Without evidence, this peer holds nothing once its session has expired on its own clock.
  const hasNothing = state.session === undefined && !voters.includes(id)
  return (isProven || hasNothing) && !votersHaveDisks(settings)
}

/**
 * Whether a live voter is missing from this peer's log. The log is then behind, and the crashed
 * voters were replaced.
 */
function hasOtherVoters(
  { membership, localStatus }: ClusterParts,
  voters: readonly PeerId[],
): boolean {
  return membership.members().some((member) => {
    const { clusterId, isVoter } = decodeTags(member.tags)
    const isOurs = isVoter && clusterId === localStatus.clusterId
    return isOurs && !isGone(member) && !voters.includes(member.id)
  })
}
