/**
 * A member record, and the precedence between two records of the same member (SWIM §4.2).
 *
 * Records are ordered by incarnation, then by how final their status is. A view only moves up in
 * this order, so views that received the same updates are equal, whatever the arrival order.
 */
import type { Address, PeerId } from '@quorate/kernel'

/** A member's status in a view. `dead` and `left` are kept for a while as tombstones. */
export type MemberStatus = 'alive' | 'suspect' | 'dead' | 'left'

/** An immutable record of a peer, as another peer sees it. */
export interface Member {
  readonly id: PeerId
  /** A display name, which need not be unique. */
  readonly name: string
  readonly address: Address
  /** Raised only by the member itself, to override earlier reports about it. */
  readonly incarnation: number
  readonly status: MemberStatus
  /** A small record set by the member, opaque to this package. */
  readonly tags: Uint8Array
  /** Application data, opaque to this package. Each change raises the incarnation. */
  readonly metadata: Uint8Array
}

/** An update about a member, sent from one peer to another. */
export interface Update {
  readonly member: Member
  /** For a suspicion, the member that reports it. */
  readonly accuser: PeerId | undefined
  /** For a suspicion, whether the reporter has first-hand evidence of a crash, not just silence. */
  readonly isCrash: boolean
}

/**
 * How final each status is. `left` outranks `dead`, because a member that announced its leave did
 * not crash, even if another peer declared it dead meanwhile.
 */
const finality: Readonly<Record<MemberStatus, number>> = { alive: 0, suspect: 1, dead: 2, left: 3 }

/** Incarnations grow by one, so no real member advances this far. */
const maxIncarnationJump = 2 ** 32

/** Rejects an implausibly high incarnation, which the member might be unable to refute. */
export function isBelievable(reported: Member, known: Member): boolean {
  return reported.incarnation <= known.incarnation + maxIncarnationJump
}

/** Whether `reported` replaces `known`. Records of equal rank do not replace each other. */
export function outranks(reported: Member, known: Member): boolean {
  if (!isBelievable(reported, known)) return false
  if (reported.incarnation !== known.incarnation) return reported.incarnation > known.incarnation
  return finality[reported.status] > finality[known.status]
}

/** Alive or suspect: still probed and still gossiped to. */
export function isLive(member: Member): boolean {
  return member.status === 'alive' || member.status === 'suspect'
}

/** Whether the member's address, name, tags or metadata differ. */
export function isUpdated(before: Member, after: Member): boolean {
  return (
    before.address !== after.address ||
    before.name !== after.name ||
    !equalBytes(before.tags, after.tags) ||
    !equalBytes(before.metadata, after.metadata)
  )
}

/** Byte-wise equality. */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  return a === b || (a.length === b.length && a.every((byte, at) => byte === b[at]))
}
