/** The times after which a peer or a link changes its state. */
import { safetyPeriodOf, type Timing } from '@quorate/kernel'

/** On a slow network, a working link always has several heartbeats in flight. */
export function lateMs({ heartbeatMs, probeTimeoutMs }: Timing): number {
  return Math.max(2 * heartbeatMs, probeTimeoutMs)
}

/** After a shorter silence, TCP recovers in time without the cost of a handshake. */
export function silentMs({ electionTimeoutMs, sessionTimeoutMs }: Timing): number {
  return Math.max(electionTimeoutMs, sessionTimeoutMs / 4)
}

/** For how long an outage counts after its end. */
export function recoveryMs({ sessionTimeoutMs }: Timing): number {
  return sessionTimeoutMs / 2
}

/**
 * For how long datagrams keep a session whose link is silent. A blocked link then ends a short
 * session no later than it would end one of a safety period. It is 0 for a timing without a period
 * of its own.
 */
export function sessionBridgeMs(timing: Timing): number {
  return safetyPeriodOf(timing) - timing.sessionTimeoutMs
}
