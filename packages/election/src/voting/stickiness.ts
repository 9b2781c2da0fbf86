/**
 * Leader stickiness (the minimum election timeout): tracks which leader's lease may still be
 * running, as far as one voter knows. Until it has certainly ended, the voter supports no other
 * candidate.
 *
 * The leader counts its lease from when it sent a heartbeat. This voter counts stickiness from when
 * it received that heartbeat, and the lease is shorter by the drift bound. So when stickiness ends
 * here, no lease that depends on this voter's acknowledgement is still running anywhere (E3).
 *
 * Stickiness ends early only when the leadership has certainly ended:
 * - The leader's process is gone (first-hand evidence).
 * - The leader itself requests votes in a later term.
 * - The leader has transferred leadership.
 *
 * The leader of a newer term replaces the protected one: it was elected, so the leases of all
 * earlier terms had ended.
 */
import type { Instant, PeerId, Term } from '@quorate/kernel'

export class Stickiness {
  #periodMs: number
  #leader: PeerId | undefined
  #term: Term = 0
  #until: Instant

  /**
   * `refusesUntil`: a restarted voter has forgotten its leader, so it protects any possible lease
   * until then.
   */
  constructor(periodMs: number, refusesUntil: Instant = Number.NEGATIVE_INFINITY) {
    this.#periodMs = periodMs
    this.#until = refusesUntil
  }

  /** When the protection ends; −Infinity if no leader was ever protected. */
  get until(): Instant {
    return this.#until
  }

  protects(now: Instant): boolean {
    return now < this.#until
  }

  /** The protected leader. Also undefined if this voter has forgotten which one it was. */
  protected(now: Instant): PeerId | undefined {
    return this.protects(now) ? this.#leader : undefined
  }

  /** Restarts the period after a message from the leader of the current term. */
  heard(leader: PeerId, term: Term, now: Instant): void {
    this.#leader = leader
    this.#term = term
    this.promise(now + this.#periodMs)
  }

  /** Protects the leader until then, at least. A change of the timing never shortens a promise. */
  promise(until: Instant): void {
    this.#until = Math.max(this.#until, until)
  }

  /** Changes the period. A longer one also extends the running period. */
  retime(periodMs: number, now: Instant): void {
    if (this.protects(now)) this.promise(this.#until + (periodMs - this.#periodMs))
    this.#periodMs = periodMs
  }

  /**
   * Ends the protection of `peer`, whose leadership has certainly ended. Returns false if it was
   * not the protected leader.
   */
  release(peer: PeerId): boolean {
    if (this.#leader !== peer) return false
    this.#leader = undefined
    this.#until = Number.NEGATIVE_INFINITY
    return true
  }

  /**
   * Ends the protection of any leader up to `term`. The leader of `term` has stepped down, and
   * earlier leaderships had ended when it was elected. Returns the leader that was released, if
   * any.
   */
  releaseUpTo(term: Term): PeerId | undefined {
    const leader = this.#leader
    // A voter that has forgotten its leader cannot know that it led one of these terms.
    if (leader === undefined || this.#term > term) return undefined
    this.release(leader)
    return leader
  }
}
