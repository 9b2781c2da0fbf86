/** What the leader knows of the voters and learners when it reviews the voter set. */
import type { Instant, PeerId } from '@quorate/kernel'
import type { Newcomer } from './newcomers.ts'

export interface Voter {
  readonly id: PeerId
  /** Whether it is alive according to membership and has a link. Always true for this peer. */
  readonly isPresent: boolean
  /** The send time of the last heartbeat it acknowledged. */
  readonly heardAt: Instant
  /** Whether its disk is full, so that it stores nothing. */
  readonly isFull: boolean
  /** Whether it has stored the latest configuration entry. */
  readonly isStoring: boolean
  /** Whether it announced that it is leaving permanently, or is marked for deletion. */
  readonly isRetiring: boolean
  /** Whether it is marked for deletion, and has not begun to stop. @default false */
  readonly isOnlyMarked?: boolean
  /** Whether it can come back from a crash with its state. */
  readonly isDurable: boolean
  /** Whether it left gracefully but intends to come back. */
  readonly hasLeft: boolean
  /** Since when this peer has seen it as gone, under any leader; Infinity if it is not gone. */
  readonly goneSince: Instant
  /** Whether this peer has evidence that it crashed. */
  readonly hasCrashed: boolean
  /** The log index that opens its latest session, applied or not; undefined if it has none. */
  readonly session?: number | undefined
  /** @default 0 */
  readonly priority?: number
  /** Whether the leader would transfer leadership to it for its priority. @default false */
  readonly isPreferred?: boolean
}

export interface Electable {
  readonly id: PeerId
  /** The last log index it has stored. */
  readonly stored: number
  /** The send time of the last heartbeat it acknowledged. */
  readonly heardAt: Instant
}

export interface VoterPlannerView {
  readonly self: PeerId
  readonly voters: readonly Voter[]
  /** The target number of voters. */
  readonly targetVoters: number
  /** The learners that are present and eligible to become voters. */
  readonly learners: readonly Electable[]
  /** The latest first. @default none */
  readonly newcomers?: readonly Newcomer[]
  readonly commitIndex: number
  /** Whether the voter set may be changed right now. */
  readonly isFree: boolean
  /** Whether the cluster should have one voter if only two peers are present. @default false */
  readonly mayBePair?: boolean
  /** The learners that should vote because of their priority, the highest first. @default none */
  readonly claimants?: readonly PeerId[]
  /** Whether the latest change may have added a claimant. @default false */
  readonly isSwapping?: boolean
}
