/**
 * Decides whether a late probe may open a link. A link shows that a member is alive although its
 * datagrams are blocked. But a handshake costs as much as a hundred pings, so it makes a slow member
 * slower, and then more probes are late.
 *
 * A late probe pings twice. A slow member answers both pings in the end, and a network that blocks
 * or loses datagrams does not. After two such answers, or a stall of this peer, no link is opened
 * for a while. A member that is suspected as a result is still asked over a link before it is
 * declared dead.
 */
import { forgetOldest, type Instant } from '@quorate/kernel'
import type { Pace } from '../options.ts'

/** How many late probes are remembered. */
const maxLateProbes = 64

export class LinkFallback {
  readonly #pace: Pick<Pace, 'dialPauseMs' | 'stallMs'>
  /** The sequences of late probes, and whether the target has answered one ping by datagram. */
  readonly #lateProbes = new Map<number, boolean>()
  #pausedUntil: Instant = Number.NEGATIVE_INFINITY
  #signs = 0
  #countedAt: Instant = Number.NEGATIVE_INFINITY

  constructor(pace: Pick<Pace, 'dialPauseMs' | 'stallMs'>) {
    this.#pace = pace
  }

  isPaused(now: Instant): boolean {
    return now < this.#pausedUntil
  }

  /** How many stalls and late answers have followed each other until now. */
  signs(now: Instant): number {
    return this.isPaused(now) ? this.#signs : 0
  }

  pause(now: Instant): void {
    if (!this.isPaused(now)) this.#signs = 0
    // A member that resumes answers all its probes at once.
    if (now >= this.#countedAt + this.#pace.stallMs) {
      this.#signs++
      this.#countedAt = now
    }
    this.#pausedUntil = now + this.#pace.dialPauseMs
  }

  /** Records that a probe has sent its second ping. */
  onLate(sequence: number): void {
    this.#lateProbes.set(sequence, false)
    forgetOldest(this.#lateProbes, maxLateProbes)
  }

  /** Takes an ack that the target has sent by datagram. Returns whether it shows a slow member. */
  onDirectAck(sequence: number, now: Instant): boolean {
    const wasAnswered = this.#lateProbes.get(sequence)
    if (wasAnswered === false) this.#lateProbes.set(sequence, true)
    if (wasAnswered !== true) return false
    this.#lateProbes.delete(sequence)
    this.pause(now)
    return true
  }
}
