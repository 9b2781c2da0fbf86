/**
 * Carries a request for a forced recovery to another member, and its outcome back. It needs no
 * leader. The requesting peer repeats the request until it has the outcome. The asked peer
 * remembers each request, so a repetition never starts a second recovery.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import { isGone } from '../lifecycle/local-status.ts'
import type { RecoveryOutcome } from './contract.ts'
import { supports } from './feature-support.ts'
import type { Recover, RecoveryReply } from './generated/admin.js'
import type { AdminOptions } from './settings-changes.ts'

const askEveryMs = 100
const maxRemembered = 256

interface Received {
  readonly from: PeerId
  readonly id: string
  outcome: RecoveryOutcome | undefined
}

export class RemoteRecoveries {
  readonly #options: AdminOptions
  /** Tells this process run's requests from those of an earlier run. */
  readonly #nonce: string
  /** The member that each of this peer's requests goes to. */
  readonly #asked = new Map<number, PeerId>()
  readonly #received = new Map<string, Received>()
  #askAt: Instant = Number.NEGATIVE_INFINITY

  constructor(options: AdminOptions, nonce: string) {
    this.#options = options
    this.#nonce = nonce
  }

  ask(id: number, peer: PeerId): void {
    this.#asked.set(id, peer)
    this.#askAt = Number.NEGATIVE_INFINITY
  }

  withdraw(id: number, now: Instant): void {
    const peer = this.#asked.get(id)
    if (peer === undefined) return
    this.#asked.delete(id)
    this.#options.send(peer, { recover: { id: this.#wireId(id), isCancelled: true } }, now)
  }

  onRequest(from: PeerId, { id, isCancelled }: Recover, now: Instant): void {
    const key = `${from}/${id}`
    const known = this.#received.get(key)
    if (known?.outcome !== undefined) return this.answer(key, known.outcome, now)
    if (known === undefined) this.#received.set(key, { from, id, outcome: undefined })
    const [oldest = ''] = this.#received.keys()
    if (this.#received.size > maxRemembered) this.#received.delete(oldest)
    if (known === undefined || isCancelled) {
      this.#options.context.push({ type: 'recovery-asked', key, from, isCancelled })
    }
  }

  answer(key: string, outcome: RecoveryOutcome, now: Instant): void {
    const received = this.#received.get(key)
    if (received === undefined) return
    received.outcome = outcome
    const empty = { id: received.id, cluster: '', epoch: 0, reason: '', text: '' }
    this.#options.send(received.from, { recoveryReply: { ...empty, ...outcome } }, now)
  }

  onReply(from: PeerId, reply: RecoveryReply): void {
    const { cluster, epoch, reason, text } = reply
    for (const [id, peer] of this.#asked) {
      if (peer !== from || this.#wireId(id) !== reply.id) continue
      this.#finish(id, reason === '' ? { cluster, epoch } : { reason, text })
    }
  }

  deadline(): Instant | undefined {
    return this.#asked.size > 0 ? this.#askAt : undefined
  }

  work(now: Instant): void {
    if (this.#asked.size === 0 || now < this.#askAt) return
    this.#askAt = now + askEveryMs
    for (const [id, peer] of this.#asked) {
      const refusal = this.#refusalOf(peer)
      if (refusal !== undefined) this.#finish(id, refusal)
      else this.#options.send(peer, { recover: { id: this.#wireId(id), isCancelled: false } }, now)
    }
  }

  #refusalOf(peer: PeerId): RecoveryOutcome | undefined {
    const member = this.#options.membership.get(peer)
    if (member === undefined || isGone(member)) {
      const text = `${member?.name ?? peer} is not a live member; check the members and ask one that is running`
      return { reason: 'unreachable', text }
    }
    // The release that introduced this feature also introduced these requests.
    if (supports(member, 'reconfigure')) return undefined
    const text = `${member.name} runs a release that cannot be asked to recover; call peer.recover() in its own process, or upgrade it`
    return { reason: 'too-old', text }
  }

  #finish(id: number, outcome: RecoveryOutcome): void {
    this.#asked.delete(id)
    this.#options.context.push({ type: 'recovery-answer', id, outcome })
  }

  #wireId(id: number): string {
    return `${this.#nonce}/${id}`
  }
}
