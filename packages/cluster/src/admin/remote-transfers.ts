/**
 * Lets an observer ask the leader for a leadership transfer. The request names the term, so a late
 * copy cannot move a later leader. The observer learns of success by seeing the new leader, and of
 * a failure from the reply.
 */
import type { ElectionEffect, TransferOutcome } from '@quorate/election'
import { type Instant, type PeerId, RepeatedRequests, type Term } from '@quorate/kernel'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { Transfer, TransferReply } from '../wire/generated/admin.js'

const askEveryMs = 100
const maxAskers = 64
const failures: readonly TransferOutcome[] = ['not-a-voter', 'busy', 'unreachable', 'behind']

export class RemoteTransfers implements Component {
  readonly #parts: ClusterParts
  /** This peer's requests by target, each with the term that it is for. */
  readonly #asked = new RepeatedRequests<PeerId, Term>()
  /** At the leader: the target that each observer is waiting for. */
  readonly #askers = new Map<PeerId, PeerId>()

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  onInput(input: ClusterInput): void {
    if (input.type === 'ask-transfer') this.#asked.add(input.to, this.#parts.election.term)
  }

  onMessage(from: PeerId, inbound: Inbound): void {
    if (inbound.type !== 'admin') return
    const { transfer, transferReply } = inbound.message
    if (transfer !== undefined) this.#onRequest(from, transfer)
    else if (transferReply !== undefined) this.#onReply(from, transferReply)
  }

  #onRequest(from: PeerId, { target, term }: Transfer): void {
    const { election, context } = this.#parts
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
        this.#parts.connections.sendAdmin(asker, { transferReply: { target, outcome } }, now)
      }
    }
  }

  #onReply(from: PeerId, { target, outcome }: TransferReply): void {
    const failure = failures.find((one) => one === outcome)
    const isAwaited = this.#asked.has(target) && from === this.#parts.election.leader
    if (isAwaited && failure !== undefined) this.#finish(target, failure)
  }

  deadline(): Instant | undefined {
    return this.#asked.deadline()
  }

  work(now: Instant): void {
    const { election, connections } = this.#parts
    const { leader } = election
    for (const [target, term] of this.#asked.takeDue(now, askEveryMs)) {
      if (leader === undefined) return
      if (leader === target) this.#finish(target, 'handed-over')
      else if (term !== election.term) this.#finish(target, 'interrupted')
      else connections.sendAdmin(leader, { transfer: { target, term } }, now)
    }
  }

  #finish(target: PeerId, outcome: TransferOutcome): void {
    this.#asked.delete(target)
    this.#parts.context.push({ type: 'transfer', target, outcome })
  }
}
