/**
 * A strategy decides which voter campaigns first when the leader is gone. It consults the other
 * voters, but raises no term and casts no vote, and its result is not binding. The safety rules,
 * which decide who may win, are the same for all strategies.
 */
import type { Instant, PeerId, Term } from '@quorate/kernel'
import type { StrategyMessage } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import type { VoterSet } from '../voting/voter-set.ts'
import type { CampaignPhase } from './campaign-phase.ts'

/** Bully: Garcia-Molina 1982. Ring: Chang, Roberts 1979. */
export type Algorithm = 'bully' | 'ring'

export interface StrategyOptions {
  readonly id: PeerId
  readonly voterSet: VoterSet
  readonly phase: CampaignPhase
  readonly outbox: Outbox
  readonly terms: { readonly durableTerm: Term }
  /** Whether this voter could win, as far as it knows. */
  readonly canCampaign: () => boolean
  /** The leader of the current term, if known. It has just gone, so it is not consulted. */
  readonly lastLeader: () => PeerId | undefined
}

export interface Strategy {
  /**
   * Called when this voter believes the leader is gone. Returns true to campaign now; otherwise the
   * voter waits in a phase.
   */
  begin: (now: Instant) => boolean
  /**
   * Returns true if this voter should campaign, unless it already does. `isLeaderless`: this voter also
   * believes that the leader is gone.
   */
  onMessage: (
    from: PeerId,
    message: StrategyMessage,
    isLeaderless: boolean,
    now: Instant,
  ) => boolean
  /**
   * Called when `peer` will not answer. Returns true if this voter has nothing left to wait for.
   */
  onGone: (peer: PeerId, now: Instant) => boolean
  /** Called when there is a leader. Discards the state of the finished election. */
  reset: () => void
}
