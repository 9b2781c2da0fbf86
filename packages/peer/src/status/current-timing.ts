import type { Timing } from '@quorate/kernel'
import type { ClusterView } from '../contract/view.ts'

/**
 * A view of the timing that follows reconfigurations. Its session timeout is the longest one that
 * may still be in use, because its users wait for sessions to end. `initial` serves a custom host that
 * reports no settings.
 */
export function currentTiming(
  cluster: Partial<Pick<ClusterView, 'settings'>>,
  initial: Timing,
): Pick<Timing, 'heartbeatMs' | 'electionTimeoutMs' | 'sessionTimeoutMs' | 'safetyPeriodMs'> {
  return {
    get heartbeatMs() {
      return (cluster.settings?.timing ?? initial).heartbeatMs
    },
    get electionTimeoutMs() {
      return (cluster.settings?.timing ?? initial).electionTimeoutMs
    },
    get sessionTimeoutMs() {
      return cluster.settings?.maxSessionTimeoutMs ?? initial.sessionTimeoutMs
    },
    get safetyPeriodMs() {
      return (cluster.settings?.timing ?? initial).safetyPeriodMs
    },
  }
}
