/** The options of an election machine. */
import {
  assert,
  type Instant,
  leaseMsAt,
  longestLeaseMs,
  type PeerId,
  type Random,
  type Timing,
} from '@quorate/kernel'
import type { Algorithm } from './campaign/strategy.ts'
import type { VoteRecord } from './wire/wire.ts'

export interface ElectionOptions {
  readonly id: PeerId
  readonly timing: Pick<
    Timing,
    'heartbeatMs' | 'leaseMs' | 'electionTimeoutMs' | 'roundMs' | 'driftBound'
  >
  readonly random: Random
  /**
   * How to pick the voter that campaigns first when the leader is gone. `bully` asks all
   * higher-ranked voters at once; `ring` sends one token around. It does not affect which voter may
   * win.
   *
   * @default 'bully'
   */
  readonly algorithm?: Algorithm | undefined
  /**
   * Whether `timing` may change in place; a `settings` input must follow each change. Heartbeats
   * then name their stickiness, and this voter stores what it has promised. @default false
   */
  readonly isReconfigurable?: boolean | undefined
  /** The record that `decodeVote` read from storage. Omit it if this voter has never voted. */
  readonly restored?: VoteRecord | undefined
  /**
   * Whether this voter ran before. It has forgotten which leader it followed, so it neither
   * campaigns nor votes for one stickiness period from `now`. Implied by `restored`.
   */
  readonly hasRestarted: boolean
  readonly now: Instant
}

/**
 * Validates the timing. A lease that outlasts the voters' stickiness would allow two leaders (E3).
 */
export function checkTiming(timing: ElectionOptions['timing']): void {
  const longest = longestLeaseMs(timing.electionTimeoutMs, timing.driftBound)
  assert(
    timing.leaseMs <= longest,
    `leaseMs (${timing.leaseMs}) must be at most electionTimeoutMs minus the drift bound (${longest})`,
  )
  assert(
    timing.heartbeatMs > 0 && timing.heartbeatMs < leaseMsAt(timing),
    `heartbeatMs (${timing.heartbeatMs}) must be positive and less than the lease (${leaseMsAt(timing)})`,
  )
  assert(timing.roundMs > 0, `roundMs (${timing.roundMs}) must be greater than zero`)
}
