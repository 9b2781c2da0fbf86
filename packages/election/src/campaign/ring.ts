/**
 * Ring election (Chang, Roberts 1979, with terms). The voters form a ring, ordered by id. A voter
 * that believes the leader is gone sends a ring token with its rank to the next voter. Each voter
 * forwards the higher of the token's rank and its own. The voter whose rank comes back has the
 * highest, and campaigns.
 *
 * Each voter builds the ring from the voters that it believes alive and can reach. A token may
 * therefore be lost, or outlive the voter whose rank it carries. That delays the voters that
 * forwarded it by one bounded wait. A voter forwards only ranks higher than any it forwarded
 * before.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import type { StrategyMessage } from '../message.ts'
import { compareRanks, type Rank } from './rank.ts'
import type { Strategy, StrategyOptions } from './strategy.ts'

export class Ring implements Strategy {
  readonly #options: StrategyOptions
  /**
   * The highest rank forwarded in this election. If set, this voter is a "participant" in the
   * paper.
   */
  #passed: Rank | undefined
  /** The voter that the token was sent to. */
  #successor: PeerId | undefined

  constructor(options: StrategyOptions) {
    this.#options = options
  }

  begin(now: Instant): boolean {
    const { voterSet, phase } = this.#options
    if (this.#passed === undefined) this.#pass(voterSet.own)
    if (this.#successor === undefined) return true
    phase.defer(this.#successor, now)
    return false
  }

  onMessage(_: PeerId, message: StrategyMessage, isLeaderless: boolean, now: Instant): boolean {
    if (message.type !== 'token') return false
    const { id, voterSet, phase, canCampaign } = this.#options
    const { type: _type, term: _term, origin, ...claim } = message
    if (!voterSet.isVoter(origin)) return false
    if (origin === id) return this.#onOwn(isLeaderless)
    const rank = { id: origin, ...claim }
    const { own } = voterSet
    const best = canCampaign() && compareRanks(own, rank) > 0 ? own : rank
    if (this.#passed !== undefined && compareRanks(best, this.#passed) <= 0) return false
    this.#pass(best)
    const { name } = phase.phase
    if (!isLeaderless || this.#successor === undefined || name !== 'idle') return false
    phase.defer(this.#successor, now)
    return false
  }

  /** If the token was sent to the peer that is gone, sends it to the next voter instead. */
  onGone(peer: PeerId, now: Instant): boolean {
    if (this.#passed === undefined || peer !== this.#successor) return false
    this.#pass(this.#passed)
    const { phase } = this.#options
    if (phase.phase.name !== 'deferred') return false
    if (this.#successor === undefined) return true
    phase.defer(this.#successor, now)
    return false
  }

  reset(): void {
    this.#passed = undefined
    this.#successor = undefined
  }

  /**
   * Handles the return of this voter's own rank. Ignored if that election is over or a higher rank
   * was forwarded since.
   */
  #onOwn(isLeaderless: boolean): boolean {
    const { id, phase, outbox, canCampaign } = this.#options
    if (this.#passed?.id !== id) return false
    // If this voter notices the leader's loss only later, it campaigns then without another token.
    phase.stopAsking()
    outbox.mark('token-returned')
    const { name } = phase.phase
    return isLeaderless && canCampaign() && name !== 'yielding'
  }

  #pass(rank: Rank): void {
    const { voterSet, outbox, terms, lastLeader } = this.#options
    this.#passed = rank
    this.#successor = voterSet.successor(lastLeader())
    if (this.#successor === undefined) return
    const { id: origin, ...claim } = rank
    outbox.send(this.#successor, { type: 'token', term: terms.durableTerm, origin, ...claim })
    outbox.mark('token-passed')
  }
}
