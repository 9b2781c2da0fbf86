/** The election timeout that a leader asks for can exceed the usual one. */
import { longestLeaseMs, type Timing } from '@quorate/kernel'

/** The longest wait for the replacement of a leader that hangs, however long sessions last. */
export const maxStickinessMs = 5_000

/**
 * The longest election timeout that any leader asks for, so no lease lasts as long. With more, the
 * sessions of the others would run out before they replace a leader that hangs.
 */
export function longestStickinessMs({ sessionTimeoutMs, stickinessMs }: Timing): number {
  return Math.max(stickinessMs, Math.min(sessionTimeoutMs / 2, maxStickinessMs))
}

/**
 * The lease that goes with an election timeout.
 * @internal
 */
export function leaseMsAt(timing: Timing, stickinessMs = timing.stickinessMs): number {
  if (stickinessMs <= timing.stickinessMs) return timing.leaseMs
  return Math.floor(longestLeaseMs(stickinessMs, timing.driftBound))
}
