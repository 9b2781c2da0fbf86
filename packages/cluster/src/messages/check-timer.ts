/**
 * Times the one periodic check that serves all channels, so that no message sets a timer.
 *
 * A late timer shows that the processor is short. The checks then become rarer, and small broadcasts
 * wait for them and share frames. So an overloaded peer sends fewer frames, probes and acknowledgements.
 */
import type { Instant } from '@quorate/kernel'

export const checkMs = 100
const maxCheckMs = 1_000

export class CheckTimer {
  /** Undefined while no channel is active. */
  at: Instant | undefined
  #lagMs = 0
  #periodMs = checkMs

  get lagMs(): number {
    return this.#lagMs
  }

  get isOverloaded(): boolean {
    return this.#periodMs > checkMs
  }

  start(now: Instant): void {
    this.at ??= now + this.#periodMs
  }

  /** Called when the check is due. Each receiver costs a frame, so the period grows with their number. */
  onDue(receivers: number, now: Instant): void {
    // One long stall is no overload.
    const lateMs = Math.min(checkMs, now - (this.at ?? now))
    this.#lagMs += (lateMs - this.#lagMs) / 4
    this.#periodMs = Math.min(maxCheckMs, Math.max(checkMs, 2 * receivers * this.#lagMs))
    this.at = undefined
  }
}
