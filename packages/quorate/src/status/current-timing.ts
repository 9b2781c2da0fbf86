import type { Timing } from '@quorate/kernel'
import type { ClusterView } from '../host/peer-host.ts'

/**
 * A view of the timing that follows reconfigurations. Its session timeout is the longest one that
 * may still be in use, because its users wait for sessions to end.
 */
export function currentTiming(
  cluster: Pick<ClusterView, 'settings'>,
): Pick<Timing, 'beatMs' | 'stickinessMs' | 'sessionTimeoutMs'> {
  return {
    get beatMs() {
      return cluster.settings.timing.beatMs
    },
    get stickinessMs() {
      return cluster.settings.timing.stickinessMs
    },
    get sessionTimeoutMs() {
      return cluster.settings.maxSessionTimeoutMs
    },
  }
}
