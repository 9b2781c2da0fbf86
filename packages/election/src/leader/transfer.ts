/**
 * Leadership transfer (Raft §3.10, made safe for a lease), up to the `hand-over` (TimeoutNow)
 * message:
 *
 * 1. The leader asks the target to check that it reaches a majority. The target runs a round of
 *    pre-votes marked as part of the transfer. Stickiness does not refuse them, and they are not
 *    binding.
 * 2. The leader stops appending until the target has the whole log.
 * 3. Only then does the leader step down, which ends its lease, and tell the target to campaign.
 *    The target repeats `prepared` at once, because its vote requests must wait for its disk.
 *    Without that answer, the former leader campaigns again after a few rounds.
 *
 * The first two steps each have a timeout. After a timeout the leader continues as if no transfer
 * had been requested.
 */
import { type Instant, type PeerId, type Term, tally } from '@quorate/kernel'
import { record } from '../campaign/campaign.ts'
import type { TransferOutcome } from '../contract.ts'
import type { ElectionMessage, TransferMessage } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import type { VoterSet } from '../voting/voter-set.ts'

/**
 * The timeout for step 1, including the pre-votes. It can be long because nothing is blocked
 * meanwhile.
 */
const preparingRounds = 6
/** The target's share of that timeout, short enough for its answer to arrive in time. */
const provingRounds = 4
/** The longest that writes are blocked while the target catches up. */
const catchingUpRounds = 4

type Phase =
  | { readonly name: 'idle' }
  | { readonly name: 'preparing' | 'catching-up'; readonly target: PeerId; readonly until: Instant }
  /** At the target: counting pre-votes on behalf of the leader that asked. */
  | {
      readonly name: 'proving'
      readonly leader: PeerId
      readonly term: Term
      readonly answers: Map<PeerId, boolean>
      readonly until: Instant
    }

const idle: Phase = { name: 'idle' }

export interface TransferOptions {
  readonly id: PeerId
  readonly roundMs: number
  readonly voterSet: VoterSet
  readonly outbox: Outbox
  readonly terms: { readonly term: Term }
  /** Whether this peer could win, judging by its links. */
  readonly canCampaign: () => boolean
  /** Whether this peer is a follower and has heard that `peer` leads the current term. */
  readonly isFollowing: (peer: PeerId) => boolean
  /**
   * Campaigns without a pre-vote, because the leader stepped down for this peer. Votes still
   * decide.
   */
  readonly beginCampaign: (leader: PeerId) => void
  /** Gives `target` more time, if this peer has handed over to it and still waits. */
  readonly awaitTarget: (target: PeerId, now: Instant) => void
}

type PreVote = Extract<ElectionMessage, { type: 'pre-vote' }>

export class LeadershipTransfer {
  readonly #options: TransferOptions
  #phase: Phase = idle

  constructor(options: TransferOptions) {
    this.#options = options
  }

  deadline(): Instant | undefined {
    return this.#phase.name === 'idle' ? undefined : this.#phase.until
  }

  /** Handles a transfer message. Messages from another term are late and ignored. */
  onMessage(from: PeerId, message: TransferMessage, now: Instant): void {
    const { terms, outbox, isFollowing, canCampaign, beginCampaign } = this.#options
    const isLate = message.term !== terms.term
    if (message.type === 'prepared') {
      if (!isLate) this.#onPrepared(from, message.isReady, now)
    } else if (isLate || !isFollowing(from)) outbox.mark('hand-over-late')
    else if (message.type === 'prepare') this.#onPrepare(from, message.term, now)
    else if (canCampaign()) {
      outbox.mark('hand-over-taken')
      outbox.send(from, { type: 'prepared', term: message.term, isReady: true })
      beginCampaign(from)
    }
  }

  // At the leader

  /**
   * Starts a transfer. `term` is the term that this peer leads, or undefined if it is not the
   * leader.
   */
  start(target: PeerId, term: Term | undefined, now: Instant): void {
    const { id, roundMs, voterSet, outbox } = this.#options
    if (term === undefined) this.#report(target, 'not-leader')
    else if (target === id || !voterSet.isVoter(target)) this.#report(target, 'not-a-voter')
    else if (this.#isUnderWay(target)) return
    else if (this.#phase.name !== 'idle') this.#report(target, 'busy')
    else {
      this.#phase = { name: 'preparing', target, until: now + preparingRounds * roundMs }
      outbox.send(target, { type: 'prepare', term })
    }
  }

  /** Whether a transfer to `target` is in progress. All requests for it then share one outcome. */
  #isUnderWay(target: PeerId): boolean {
    const phase = this.#phase
    return phase.name !== 'idle' && phase.name !== 'proving' && phase.target === target
  }

  #onPrepared(from: PeerId, isReady: boolean, now: Instant): void {
    const phase = this.#phase
    if (phase.name === 'idle' && isReady) return this.#options.awaitTarget(from, now)
    if (phase.name !== 'preparing' || phase.target !== from) return
    if (!isReady) return this.#fail('unreachable')
    const { roundMs, outbox } = this.#options
    this.#phase = { name: 'catching-up', target: from, until: now + catchingUpRounds * roundMs }
    outbox.push({ type: 'quiesce', target: from })
  }

  /** Called when the target has the whole log. Returns true if the leader should hand over now. */
  onQuiesced(target: PeerId): boolean {
    const phase = this.#phase
    if (phase.name !== 'catching-up' || phase.target !== target) return false
    this.#phase = idle
    this.#report(target, 'handed-over')
    return true
  }

  /** Fails a transfer in progress, because this peer is no longer the leader. */
  onLeadershipEnded(): void {
    this.#fail('interrupted')
  }

  /** Fails a transfer whose target has lost its vote, and so could not take over. */
  onVoters(): void {
    const phase = this.#phase
    if (!('target' in phase) || this.#options.voterSet.isVoter(phase.target)) return
    const isQuiescing = phase.name === 'catching-up'
    if (isQuiescing) this.#options.outbox.push({ type: 'quiesce', target: undefined })
    this.#fail('not-a-voter')
  }

  onTick(now: Instant): void {
    const phase = this.#phase
    if (phase.name === 'idle' || now < phase.until) return
    if (phase.name === 'preparing') this.#fail('unreachable')
    else if (phase.name === 'catching-up') this.#fail('behind')
    else this.#answer(false)
  }

  // At the target

  /** Handles `prepare` from the leader of `term`, which this peer follows. */
  #onPrepare(leader: PeerId, term: Term, now: Instant): void {
    const { id, roundMs, voterSet, outbox, canCampaign } = this.#options
    const answers = voterSet.ballot()
    this.#phase = { name: 'proving', leader, term, answers, until: now + provingRounds * roundMs }
    if (!canCampaign()) return this.#answer(false)
    const request = {
      type: 'pre-vote-request',
      term: term + 1,
      ...voterSet.claim,
      transferOf: term,
    } as const
    for (const voter of voterSet.voters) if (voter !== id) outbox.send(voter, request)
    this.#count(answers)
  }

  onPreVote(from: PeerId, { granted, transferOf }: PreVote): void {
    const phase = this.#phase
    if (phase.name !== 'proving' || phase.term !== transferOf) return
    record(phase.answers, from, granted)
    this.#count(phase.answers)
  }

  /** Stops the check after the term or leader changed, because the answer is no longer needed. */
  stopProving(): void {
    if (this.#phase.name === 'proving') this.#phase = idle
  }

  #count(answers: ReadonlyMap<PeerId, boolean>): void {
    const result = tally(answers, this.#options.voterSet.voters)
    if (result !== 'pending') this.#answer(result === 'won')
  }

  #answer(isReady: boolean): void {
    const phase = this.#phase
    if (phase.name !== 'proving') return
    const { leader, term } = phase
    this.#phase = idle
    const prepared: TransferMessage = { type: 'prepared', term, isReady }
    this.#options.outbox.send(leader, prepared)
    if (isReady) this.#options.outbox.mark('transfer-ready')
  }

  #fail(outcome: TransferOutcome): void {
    const phase = this.#phase
    if (phase.name !== 'preparing' && phase.name !== 'catching-up') return
    this.#phase = idle
    // Resume appends only if this peer still leads. Otherwise clients resend to the next leader.
    if (outcome === 'behind') this.#options.outbox.push({ type: 'quiesce', target: undefined })
    this.#report(phase.target, outcome)
  }

  #report(target: PeerId, outcome: TransferOutcome): void {
    if (outcome !== 'handed-over') this.#options.outbox.mark('transfer-failed')
    this.#options.outbox.push({ type: 'transfer', target, outcome })
  }
}
