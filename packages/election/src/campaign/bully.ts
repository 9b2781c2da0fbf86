/**
 * Bully election (Garcia-Molina 1982, with terms). A voter that believes the leader is gone asks
 * the voters that outrank it. A voter that still outranks it answers and takes over the campaign.
 * The highest-ranked voter campaigns immediately. Silence delays a voter by one bounded round, and
 * an answer by two.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import type { StrategyMessage } from '../message.ts'
import type { Strategy, StrategyOptions } from './strategy.ts'

type Ask = Extract<StrategyMessage, { type: 'ask' }>

export class Bully implements Strategy {
  readonly #options: StrategyOptions

  constructor(options: StrategyOptions) {
    this.#options = options
  }

  begin(now: Instant): boolean {
    const { voterSet, phase: campaignPhase, outbox, terms, lastLeader } = this.#options
    const better = voterSet.outrankers(lastLeader())
    if (better.length === 0) return true
    campaignPhase.ask(better, now)
    // No need to ask: the other voters see the crash themselves and respond by requesting votes.
    if (campaignPhase.hasEvidence) return false
    const ask: Ask = { type: 'ask', term: terms.durableTerm, ...voterSet.claim }
    for (const peer of better) outbox.send(peer, ask)
    outbox.mark('asked')
    return false
  }

  onMessage(from: PeerId, message: StrategyMessage, isLeaderless: boolean, now: Instant): boolean {
    if (message.type === 'ask') return this.#onAsk(from, message, isLeaderless)
    if (message.type === 'answer') return this.#onAnswer(from, message.outranks, now)
    return false
  }

  onGone(peer: PeerId): boolean {
    const { phase } = this.#options.phase
    if (phase.name === 'asking') return phase.awaited.delete(peer) && phase.awaited.size === 0
    return phase.name === 'deferred' && phase.to === peer
  }

  reset(): void {}

  #onAsk(from: PeerId, { term, ...claim }: Ask, isLeaderless: boolean): boolean {
    const { voterSet, phase: campaignPhase, outbox, canCampaign } = this.#options
    const mayLead = !voterSet.hasResigned && voterSet.isEligible
    const outranks = mayLead && !voterSet.isOutrankedBy(from, claim)
    outbox.send(from, { type: 'answer', term, outranks })
    const { name } = campaignPhase.phase
    const mayTakeOver = name === 'idle' || name === 'resting'
    return outranks && isLeaderless && mayTakeOver && canCampaign()
  }

  #onAnswer(from: PeerId, outranks: boolean, now: Instant): boolean {
    const { phase: campaignPhase, outbox } = this.#options
    const { phase } = campaignPhase
    if (phase.name !== 'asking' || !phase.awaited.has(from)) return false
    if (!outranks) return this.onGone(from)
    campaignPhase.defer(from, now)
    outbox.mark('deferred')
    return false
  }
}
