/** The election timeout that a leader asks for can exceed the usual one. */
import type { Timing } from '@quorate/kernel'

/** The longest wait for the replacement of a leader that hangs, however long sessions last. */
export const maxElectionTimeoutMs = 5_000

/**
 * The longest election timeout that any leader asks for, so no lease lasts as long. With more, the
 * sessions of the others would run out before they replace a leader that hangs.
 */
export function longestElectionTimeoutMs({ sessionTimeoutMs, electionTimeoutMs }: Timing): number {
  return Math.max(electionTimeoutMs, Math.min(sessionTimeoutMs / 2, maxElectionTimeoutMs))
}
