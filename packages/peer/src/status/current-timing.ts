import type { Timing } from '@quorate/kernel'
import type { ClusterView } from '../contract/view.ts'

/**
 * A view of the timing that follows reconfigurations. Its session timeout is the longest one that
 * may still be in use, because its users wait for sessions to end.
 */
export function currentTiming(
  cluster: Pick<ClusterView, 'settings'>,
): Pick<Timing, 'heartbeatMs' | 'electionTimeoutMs' | 'sessionTimeoutMs' | 'safetyPeriodMs'> {
  return {
    get heartbeatMs() {
      return cluster.settings.timing.heartbeatMs
    },
    get electionTimeoutMs() {
      return cluster.settings.timing.electionTimeoutMs
    },
    get sessionTimeoutMs() {
      return cluster.settings.maxSessionTimeoutMs
    },
    get safetyPeriodMs() {
      return cluster.settings.timing.safetyPeriodMs
    },
  }
}
