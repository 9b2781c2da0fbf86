/** The election timeout that a leader asks for can exceed the usual one. */
import { longestLeaseMs, type Timing } from '@quorate/kernel'

/** The longest wait for the replacement of a leader that hangs, however long sessions last. */
export const maxElectionTimeoutMs = 5_000

/**
 * The longest election timeout that any leader asks for, so no lease lasts as long. With more, the
 * sessions of the others would run out before they replace a leader that hangs.
 */
export function longestElectionTimeoutMs({ sessionTimeoutMs, electionTimeoutMs }: Timing): number {
  return Math.max(electionTimeoutMs, Math.min(sessionTimeoutMs / 2, maxElectionTimeoutMs))
}

/**
 * The lease that goes with an election timeout.
 * @internal
 */
export function leaseMsAt(timing: Timing, electionTimeoutMs = timing.electionTimeoutMs): number {
  if (electionTimeoutMs <= timing.electionTimeoutMs) return timing.leaseMs
  return Math.floor(longestLeaseMs(electionTimeoutMs, timing.driftBound))
}
