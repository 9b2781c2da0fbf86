/**
 * Decides whether this peer may hold a session and whether it may lead, and tells the state machines.
 *
 * A peer that has given up may have been replaced meanwhile. So it leads again only after fresh proof
 * that its cluster is still the current one: a new session, which only a permitted leader can open, or
 * a census that finds no newer cluster and no replica about to start one.
 */
import type { Instant } from '@quorate/kernel'
import type { StepContext } from '../routing/step-context.ts'

export class Permit {
  readonly #context: StepContext
  #mayHold = true
  #mayLead = true
  #grantedAt: Instant = Number.NEGATIVE_INFINITY

  constructor(context: StepContext) {
    this.#context = context
  }

  get mayHold(): boolean {
    return this.#mayHold
  }

  /** Whether this peer may hold a session but lacks the proof to lead. */
  get needsProof(): boolean {
    return this.#mayHold && !this.#mayLead
  }

  /** Since when this peer may hold a session. */
  get grantedAt(): Instant {
    return this.#grantedAt
  }

  revoke(): void {
    this.#mayHold = false
    this.#mayLead = false
    this.#context.to('election', { type: 'eligible', isEligible: false })
    this.#context.to('state', { type: 'give-up-session' })
  }

  grant(now: Instant, wantsSession: boolean): void {
    this.#mayHold = true
    this.#grantedAt = now
    if (wantsSession) this.#context.to('state', { type: 'open-session' })
  }

  prove(): void {
    if (!this.needsProof) return
    this.#mayLead = true
    this.#context.to('election', { type: 'eligible', isEligible: true })
  }
}
