/** Determines from gossiped tags which peers support a feature. */
import type { PeerId } from '@quorate/kernel'
import type { Member, Membership } from '@quorate/membership'
import { features, type ReplicatedState } from '@quorate/replicated-state'
import { decodeTags } from '../wire/tags.ts'
import { isGone } from './is-gone.ts'

/** Encodes features as one bit per position in their list. */
export function featureBits(names: readonly string[], list: readonly string[] = features): number {
  return names.reduce((bits, name) => bits | (1 << list.indexOf(name)), 0) >>> 0
}

/** False also for a peer that membership does not know. */
export function supports(
  member: Member | undefined,
  feature: string,
  list?: readonly string[],
): boolean {
  if (member === undefined) return false
  return ((decodeTags(member.tags).featureBits ?? 0) & featureBits([feature], list)) !== 0
}

/**
 * The peers that keep a feature from being enabled. Voters and session holders count even while
 * they are away, because the cluster expects them back. Other members count while they are alive
 * and belong to this cluster or may still join it.
 */
export function peersLacking(
  feature: string,
  membership: Pick<Membership, 'members' | 'get'>,
  state: Pick<ReplicatedState, 'configuration' | 'committedVoters' | 'sessions'>,
  list?: readonly string[],
): PeerId[] {
  const { configuration, committedVoters, sessions } = state
  const peers = new Set([...(configuration?.voters ?? []), ...committedVoters])
  for (const { id } of sessions.alive()) peers.add(id.peer)
  for (const member of membership.members()) {
    const { clusterId } = decodeTags(member.tags)
    const isOurs = clusterId === undefined || clusterId === configuration?.foundingId
    if (isOurs && !isGone(member)) peers.add(member.id)
  }
  return [...peers].filter((peer) => !supports(membership.get(peer), feature, list))
}
