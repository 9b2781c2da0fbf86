/** The voters as this peer sees them, and which of them are missing. */

import { decodeTags, stalledVoters } from '@quorate/cluster'
import type { PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { ClusterView } from '../contract/view.ts'

export interface QuorumVoter {
  readonly id: PeerId
  /** The member's name, or the last six characters of its id if the name is unknown. */
  readonly name: string
  /**
   * The voter reports that its disk is full or stalled. It takes part in reads but not in writes.
   */
  readonly isFull: boolean
  /**
   * Set if the voter is reachable, but has stored none of the entries that it lacks for a session
   * timeout, and for at least 10 s.
   */
  readonly isStalled?: true
}

export interface Quorum {
  /**
   * Whether, as far as this peer knows, there is a leader with a majority and a majority stores new
   * entries. It is false before the first quorum, and turns false after two consecutive election
   * timeouts without one.
   */
  readonly isAvailable: boolean
  /** The voters according to this peer's log. Empty while it has no log. */
  readonly voters: readonly QuorumVoter[]
  /**
   * The voters that are not alive in this peer's view, are not connected to it, have a full or
   * stalled disk, or make no progress. The last two cases can include this peer.
   */
  readonly missing: readonly QuorumVoter[]
}

type Seen = Pick<ClusterView, 'membership'> & {
  readonly state: Pick<ClusterView['state'], 'configuration'>
}

/** Returns the fields of `Quorum` other than its availability. */
export function votersOf(
  { state, membership, missingVoters }: Seen & Pick<ClusterView, 'missingVoters'>,
  nameOf: (id: PeerId) => string,
): Pick<Quorum, 'voters' | 'missing'> {
  const voters = state.configuration?.voters ?? []
  const stalled = stalledVoters(voters, membership)
  const asVoter = (id: PeerId): QuorumVoter => ({
    id,
    name: nameOf(id),
    isFull: isFull(membership.get(id)),
    ...(stalled.includes(id) && { isStalled: true }),
  })
  return { voters: voters.map(asVoter), missing: missingVoters.map(asVoter) }
}

/**
 * Whether the leader can write. A leader has a majority, whatever this peer sees of it. So this is
 * false only if some voters are full or stalled, and the other live ones are not a majority.
 */
export function hasDiskQuorum(seen: Seen): boolean {
  const voters = seen.state.configuration?.voters ?? []
  return canWriteWithout(stalledVoters(voters, seen.membership), seen)
}

function canWriteWithout(stalled: readonly PeerId[], { state, membership }: Seen): boolean {
  const voters = state.configuration?.voters ?? []
  const able = voters.filter((id) => !stalled.includes(id) && !isFull(membership.get(id)))
  if (able.length === voters.length) return true
  return 2 * able.filter((id) => membership.get(id)?.status === 'alive').length > voters.length
}

/** Whether a majority is alive but cannot write because of full disks. */
export function lacksDiskSpace(seen: Seen): boolean {
  const voters = seen.state.configuration?.voters ?? []
  const here = voters.filter((voter) => seen.membership.get(voter)?.status === 'alive')
  return 2 * here.length > voters.length && !canWriteWithout([], seen)
}

function isFull(member: Member | undefined): boolean {
  return member !== undefined && decodeTags(member.tags).isFull
}

/** Why a reachable voter counts as missing. */
export const fullText = 'its disk is full or stalled'
export const stalledText = 'it stores no new entries'

/** Why a voter cannot write although it may be reachable; undefined if there is no such reason. */
export function inabilityOf({ isFull, isStalled }: QuorumVoter): string | undefined {
  if (isFull) return fullText
  return isStalled ? stalledText : undefined
}

/** Why there is no quorum although no voter is missing. */
export function unstableText(voters: number): string {
  if (voters === 0) return 'this peer has no log yet, and has lost contact with the leader'
  return `all ${voters} voters are reachable but no leader is stable; check for packet loss or stalled processes`
}

/** Describes, for an error message, why writes are blocked and which voters are missing. */
export function describeMissing({ voters, missing }: Pick<Quorum, 'voters' | 'missing'>): string {
  if (voters.length === 0) return 'the leader and the voters are unknown'
  const names = missing.map(
    (one) => `${one.name} (${[one.id, inabilityOf(one) ?? []].flat().join(': ')})`,
  )
  const who =
    missing.length === 0 ? "none missing from this peer's view" : `missing: ${names.join(', ')}`
  const cannotWrite = missing.some(inabilityOf) && 2 * missing.length >= voters.length
  const why = cannotWrite ? 'no majority can write' : 'no leader is known'
  return `${why}; ${voters.length} voters, ${who}`
}

export function idsOf(voters: readonly QuorumVoter[]): PeerId[] {
  return voters.map(({ id }) => id)
}
