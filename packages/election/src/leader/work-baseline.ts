/**
 * The length of the stalls that come with the leader's work, as an earlier leader has shown it.
 *
 * A leader that kept stalling loses its lease, and its stalls end with its leadership. So they were
 * the work's, and would follow the lead to any voter. A leader that goes on stalling, or crashes,
 * leaves no baseline.
 */
import type { Instant, PeerId } from '@quorate/kernel'

/** For how many usual election timeouts a baseline outlasts the work's stalls: 1 min by default. */
const keptTimeouts = 150

export class WorkBaseline {
  readonly #timing: { readonly electionTimeoutMs: number }
  /** The leader that has lost its lease, and the time by which its stalls must have ended. */
  #former: { readonly peer: PeerId; readonly until: Instant; ms: number } | undefined
  #ms = 0
  #until: Instant = Number.NEGATIVE_INFINITY

  constructor(timing: { readonly electionTimeoutMs: number }) {
    this.#timing = timing
  }

  /** 0 without a baseline. */
  ms(now: Instant): number {
    return now < this.#until ? this.#ms : 0
  }

  onLost(peer: PeerId, stallMs: number, until: Instant): void {
    this.#former = { peer, until, ms: stallMs }
  }

  /** Whether it is still open if this peer's stalls end with its leadership. */
  awaits(peer: PeerId, now: Instant): boolean {
    return this.#former?.peer === peer && now < this.#former.until
  }

  /** Takes a follower's longest recent stall; undefined if none has endangered a lease. */
  onReport(peer: PeerId, stallMs: number | undefined, now: Instant): void {
    const former = this.#former
    if (former === undefined || !this.awaits(peer, now)) return
    // The stall that cost the lease came after the last heartbeat.
    former.ms = Math.max(former.ms, stallMs ?? 0)
    if (stallMs !== undefined) return
    this.#former = undefined
    this.#ms = Math.max(this.ms(now), former.ms)
    this.renew(now)
  }

  renew(now: Instant): void {
    this.#until = now + keptTimeouts * this.#timing.electionTimeoutMs
  }
}
