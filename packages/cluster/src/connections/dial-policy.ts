/**
 * Decides how urgent a dial is. A handshake costs as much as a hundred messages, and sessions wait
 * behind it. So the links that sessions depend on go first, and `DialPacer` spreads the others over time.
 */
import type { PeerId } from '@quorate/kernel'
import type { Load } from '../load/load.ts'
import { supports } from '../members/feature-support.ts'
import type { BaseParts } from '../routing/base-parts.ts'
import type { Silence } from '../silence/silence.ts'
import type { Urgency } from '../silence/table.ts'
import type { LocalStatus } from '../status/local-status.ts'

/**
 * Why a caller wants a temporary link:
 * - `frame`: a frame cannot be sent without it.
 * - `awaited`: an operation or another peer is waiting for it.
 * - `upkeep`: it will be of use, but nothing is waiting.
 * - `probe`: the member has not answered a datagram.
 * - `relay`: the member may relay frames, or needs a relay.
 */
export type DialReason = 'frame' | 'awaited' | 'upkeep' | 'probe' | 'relay'

export type DialParts = BaseParts & {
  readonly load: Load
  readonly silence: Silence
  readonly localStatus: LocalStatus
}

/** The urgency of a temporary link; `none` if it is not worth a dial, not even later. */
export function ofDemand({ silence, load }: DialParts, reason: DialReason): Urgency | 'none' {
  const { probe } = silence.rules
  // One of many members may only be slow, and all their handshakes would slow it further.
  const relay = load.isLarge && probe !== 'none' ? 'spare' : probe
  return ({ frame: 'urgent', awaited: 'needed', upkeep: 'spare', probe, relay } as const)[reason]
}

/** The urgency of a link that this peer keeps. `isUnmet`: neither peer has dialled the other yet. */
export function ofWanted(
  { id, election, membership, state, load, localStatus, silence }: DialParts,
  peer: PeerId,
  { hasEnded, isUnmet }: { readonly hasEnded: boolean; readonly isUnmet: boolean },
): Urgency {
  const { leader } = election
  const voters = state.configuration?.voters ?? []
  const isVoter = voters.includes(id)
  if (!load.isLarge || peer === leader || (isVoter && voters.includes(peer))) return 'urgent'
  // A dial to a host that is gone costs no handshake, but would hold up the others. It does cost
  // a learner some work, so it waits until the urgent work is done.
  const isDead = membership.get(peer)?.status === 'dead' || hasEnded
  if (isDead) return load.hasUrgentWork && !isVoter ? 'spare' : 'urgent'
  if (leader === id) return 'needed'
  if (leader !== undefined || isVoter) return 'spare'
  // Invitations came with the same release as this feature.
  const invites =
    localStatus.clusterId !== undefined && supports(membership.get(peer), 'token-scale')
  const awaitsInvitation = invites && isUnmet && silence.now < load.sparesFrom
  return awaitsInvitation ? 'spare' : 'needed'
}
