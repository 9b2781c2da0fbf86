/**
 * Acts on the signature of a lifeline: this voter stops protecting the run's lease, and a majority
 * of the voters ends its session. Membership and the rules for a bootstrap or a recovery never see it, because there
 * one peer's evidence would suffice.
 *
 * A cloned or restored disk repeats an identity and a boot counter, so only the nonce names a run.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'

interface EndedRun {
  readonly nonce: string
  /** By then, the session has timed out anyway. */
  readonly until: Instant
  /** The number of the run's session, which this peer's copy may apply only after the evidence. */
  session?: number
  isReported: boolean
}

export class EndedRuns implements Component {
  readonly #parts: ClusterParts
  readonly #runs = new Map<PeerId, EndedRun>()

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  add(peer: PeerId, nonce: string, now: Instant): void {
    const { state, connections, context, timing } = this.#parts
    // The run with the session may be another process, which lives and leads.
    if ((state.sessions.of(peer)?.id.boot.nonce ?? nonce) !== nonce) return
    context.mark('lifeline-evidence')
    connections.onEnded(peer, now)
    if (this.#runs.get(peer)?.isReported) context.to('state', { type: 'not-crashed', peer })
    this.#runs.set(peer, { nonce, until: now + timing.sessionTimeoutMs, isReported: false })
  }

  /** Reports one session of a run. If the evidence was false, the run thus loses no further one. */
  work(now: Instant): void {
    const { state, connections, context } = this.#parts
    for (const [peer, run] of this.#runs) {
      const id = state.sessions.of(peer)?.id
      if (id?.boot.nonce === run.nonce) run.session ??= id.number
      const isDue = id?.boot.nonce === run.nonce && id.number === run.session && now < run.until
      if (isDue && !run.isReported) {
        context.to('state', { type: 'crashed', peer, bootCounter: id.boot.counter })
      } else if (!isDue && run.isReported && !connections.hasCrashed(peer)) {
        context.to('state', { type: 'not-crashed', peer })
      }
      run.isReported = isDue
      if (now >= run.until) this.#runs.delete(peer)
    }
  }

  dueAt(now: Instant): Instant | undefined {
    return this.#runs.size > 0 ? now : undefined
  }
}
