/**
 * Carries a request for a forced recovery to another member, and its outcome back. It needs no
 * leader. The requesting peer repeats the request until it has the outcome. The asked peer
 * remembers each request, so a repetition never starts a second recovery.
 */
import { forgetOldest, type Instant, type PeerId, RepeatedRequests } from '@quorate/kernel'
import type { RecoveryOutcome } from '../contract/admin.ts'
import type { ClusterInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { Recover, RecoveryReply } from '../wire/generated/admin.js'

const askEveryMs = 100
const maxRemembered = 256

interface Received {
  readonly from: PeerId
  readonly id: string
  outcome: RecoveryOutcome | undefined
}

export class RemoteRecoveries implements Component {
  readonly #parts: ClusterParts
  /** Tells this process run's requests from those of an earlier run. */
  readonly #nonce: string
  /** The member that each of this peer's requests goes to. */
  readonly #asked = new RepeatedRequests<number, PeerId>()
  readonly #received = new Map<string, Received>()

  constructor(parts: ClusterParts, nonce: string) {
    this.#parts = parts
    this.#nonce = nonce
  }

  /** Whether this peer is waiting for the outcome of a request. */
  get isAsking(): boolean {
    return this.#asked.size > 0
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type === 'ask-recovery') this.#asked.add(input.id, input.peer)
    else if (input.type === 'withdraw-request') this.#cancel(input.id, now)
    else if (input.type === 'answer-recovery') this.#answer(input.key, input.outcome, now)
  }

  onMessage(from: PeerId, inbound: Inbound, now: Instant): void {
    if (inbound.type !== 'admin') return
    const { recover, recoveryReply } = inbound.message
    if (recover !== undefined) this.#onRequest(from, recover, now)
    else if (recoveryReply !== undefined) this.#onReply(from, recoveryReply)
  }

  deadline(): Instant | undefined {
    return this.#asked.deadline()
  }

  work(now: Instant): void {
    for (const [id, peer] of this.#asked.takeDue(now, askEveryMs)) {
      const refusal = this.#refusalOf(peer)
      const recover = { id: this.#wireId(id), isCancelled: false }
      if (refusal !== undefined) this.#finish(id, refusal)
      else this.#parts.connections.sendAdmin(peer, { recover }, now)
    }
  }

  #cancel(id: number, now: Instant): void {
    const peer = this.#asked.get(id)
    if (peer === undefined) return
    this.#asked.delete(id)
    this.#parts.connections.sendAdmin(
      peer,
      { recover: { id: this.#wireId(id), isCancelled: true } },
      now,
    )
  }

  #onRequest(from: PeerId, { id, isCancelled }: Recover, now: Instant): void {
    const key = `${from}/${id}`
    const known = this.#received.get(key)
    if (known?.outcome !== undefined) return this.#answer(key, known.outcome, now)
    if (known === undefined) this.#received.set(key, { from, id, outcome: undefined })
    forgetOldest(this.#received, maxRemembered)
    if (known === undefined || isCancelled) {
      this.#parts.context.push({ type: 'recovery-asked', key, from, isCancelled })
    }
  }

  #answer(key: string, outcome: RecoveryOutcome, now: Instant): void {
    const received = this.#received.get(key)
    if (received === undefined) return
    received.outcome = outcome
    const empty = { id: received.id, cluster: '', epoch: 0, reason: '', text: '' }
    this.#parts.connections.sendAdmin(
      received.from,
      { recoveryReply: { ...empty, ...outcome } },
      now,
    )
  }

  #onReply(from: PeerId, reply: RecoveryReply): void {
    const { cluster, epoch, reason, text } = reply
    for (const [id, peer] of this.#asked) {
      if (peer !== from || this.#wireId(id) !== reply.id) continue
      this.#finish(id, reason === '' ? { cluster, epoch } : { reason, text })
    }
  }

  #refusalOf(peer: PeerId): RecoveryOutcome | undefined {
    const member = this.#parts.membership.get(peer)
    if (member !== undefined && !isGone(member)) return undefined
    const text = `${member?.name ?? peer} is not a live member; check the members and ask one that is running`
    return { reason: 'unreachable', text }
  }

  #finish(id: number, outcome: RecoveryOutcome): void {
    this.#asked.delete(id)
    this.#parts.context.push({ type: 'recovery-answer', id, outcome })
  }

  #wireId(id: number): string {
    return `${this.#nonce}/${id}`
  }
}
