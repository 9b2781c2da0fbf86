/**
 * Lets an observer ask the leader for a leadership transfer. The request names the term, so a late
 * copy cannot move a later leader. The observer learns of success by seeing the new leader, and of
 * a failure from the reply.
 */
import type { ElectionEffect, TransferOutcome } from '@quorate/election'
import type { Instant, PeerId, Term } from '@quorate/kernel'
import { supports } from './feature-support.ts'
import type { Transfer, TransferReply } from './generated/admin.js'
import type { AdminOptions } from './settings-changes.ts'

const askEveryMs = 100
const maxAskers = 64
const failures: readonly TransferOutcome[] = ['not-a-voter', 'busy', 'unreachable', 'behind']

export class RemoteTransfers {
  readonly #options: AdminOptions
  /** This peer's requests by target, each with the term that it is for. */
  readonly #asked = new Map<PeerId, Term>()
  /** At the leader: the target that each observer is waiting for. */
  readonly #askers = new Map<PeerId, PeerId>()
  #askAt: Instant = Number.NEGATIVE_INFINITY

  constructor(options: AdminOptions) {
    this.#options = options
  }

  ask(target: PeerId): void {
    this.#asked.set(target, this.#options.election.term)
    this.#askAt = Number.NEGATIVE_INFINITY
  }

  onRequest(from: PeerId, { target, term }: Transfer): void {
    const { election, context } = this.#options
    const isCurrent = election.role === 'leader' && election.term === term
    if (!isCurrent || (this.#askers.size >= maxAskers && !this.#askers.has(from))) return
    this.#askers.set(from, target)
    context.to('election', { type: 'transfer', to: target })
  }

  onElection(effects: readonly ElectionEffect[], now: Instant): void {
    for (const effect of effects) {
      if (effect.type !== 'transfer') continue
      const { target, outcome } = effect
      for (const [asker, awaited] of this.#askers) {
        if (awaited !== target) continue
        this.#askers.delete(asker)
        if (!failures.includes(outcome)) continue
        this.#options.send(asker, { transferReply: { target, outcome } }, now)
      }
    }
  }

  onReply(from: PeerId, { target, outcome }: TransferReply): void {
    const failure = failures.find((one) => one === outcome)
    const isAwaited = this.#asked.has(target) && from === this.#options.election.leader
    if (isAwaited && failure !== undefined) this.#finish(target, failure)
  }

  deadline(): Instant | undefined {
    return this.#asked.size > 0 ? this.#askAt : undefined
  }

  work(now: Instant): void {
    if (this.#asked.size === 0 || now < this.#askAt) return
    this.#askAt = now + askEveryMs
    const { election, membership, send } = this.#options
    const { leader } = election
    if (leader === undefined) return
    for (const [target, term] of this.#asked) {
      if (leader === target) this.#finish(target, 'handed-over')
      else if (term !== election.term) this.#finish(target, 'interrupted')
      // The release that introduced this feature also introduced these requests.
      else if (!supports(membership.get(leader), 'advance')) this.#finish(target, 'not-leader')
      else send(leader, { transfer: { target, term } }, now)
    }
  }

  #finish(target: PeerId, outcome: TransferOutcome): void {
    this.#asked.delete(target)
    this.#options.context.push({ type: 'transfer', target, outcome })
  }
}
