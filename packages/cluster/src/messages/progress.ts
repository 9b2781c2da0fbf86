/**
 * Counts for how many checks a receiver has not answered while messages waited for it. Unlike time,
 * checks do not pass while this peer itself is stalled.
 */
import type { Instant, Timing } from '@quorate/kernel'
import { checkMs } from './check-timer.ts'

/** The checks without progress before the first probe, and the most between two probes. */
const firstProbeChecks = 5
const maxProbeChecks = 16
/** A receiver that sends nothing for these many checks is sought through a relay. */
const relayChecks = 20
/** A receiver that answers no probe for these many checks is given up. */
const maxUnansweredChecks = 300

/** A receiver that takes nothing for this long, or for two election timeouts, paces no sender. */
export const minStallMs = 2_000

export class Progress {
  /** The checks since the receiver acknowledged something new. */
  #quietChecks = 0
  /** The checks since any acknowledgement. They also pass if only the way to the receiver is broken. */
  #unansweredChecks = 0
  /** The checks since any packet. */
  #silentChecks = 0
  #quietSince: Instant = 0
  #probeAt = firstProbeChecks

  /** A healthy receiver sends an acknowledgement at each of its checks. */
  get isOverdue(): boolean {
    return this.#quietChecks > 2
  }

  get isSilent(): boolean {
    return this.#silentChecks >= relayChecks
  }

  isStalled({ electionTimeoutMs }: Timing): boolean {
    return this.#quietChecks * checkMs >= Math.max(minStallMs, 2 * electionTimeoutMs)
  }

  isRouteBroken(now: Instant): boolean {
    return this.#quietChecks >= firstProbeChecks && now >= this.#quietSince + minStallMs
  }

  onPacket(hasAck: boolean): void {
    this.#silentChecks = 0
    if (hasAck) this.#unansweredChecks = 0
  }

  onAdvanced(): void {
    this.#quietChecks = 0
    this.#probeAt = firstProbeChecks
  }

  reset(): void {
    this.onPacket(true)
    this.onAdvanced()
  }

  /** Counts one check. Returns whether a probe is due; the pauses between probes grow. */
  check(now: Instant): boolean {
    if (this.#quietChecks === 0) this.#quietSince = now - checkMs
    this.#silentChecks++
    this.#unansweredChecks++
    if (++this.#quietChecks < this.#probeAt) return false
    this.#probeAt = this.#quietChecks + Math.min(this.#quietChecks, maxProbeChecks)
    return true
  }

  /** Returns true once for each long period without an answer. */
  takeTimeout(): boolean {
    if (this.#unansweredChecks < maxUnansweredChecks) return false
    this.#unansweredChecks = 0
    return true
  }
}
