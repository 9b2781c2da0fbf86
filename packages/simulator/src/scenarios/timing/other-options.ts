/** Peers whose `timing` differs from that of their cluster, which was never reconfigured. */
import { lanTiming } from '@quorate/kernel'
import { invariants } from '../../checkers/invariants.ts'
import type { Scenario } from '../scenario.ts'

const longTiming = { ...lanTiming, sessionTimeoutMs: 20_000 }

/**
 * The holder has adopted a session timeout that neither its options nor the new voters' have. Guards
 * that it announces that timeout (cluster/src/status/status-updates.ts).
 */
export const adoptedTimeoutIsAwaited: Scenario = {
  name: 'new voters with a short timeout wait for a lock under the long one that its holder adopted',
  run: (begin) => {
    const script = begin({ store: 'memory', timing: longTiming, without: invariants })
    const startShort = (hasBootstrap: boolean) => {
      const peer = script.add({ hasBootstrap })
      peer.setup = { timing: lanTiming }
      peer.start()
      return peer
    }
    const { leader, others } = script.bootstrap()
    const holder = startShort(false)
    script.settle()
    const { sessionTimeoutMs } = script.of(holder).settings.timing
    script.check(
      sessionTimeoutMs === longTiming.sessionTimeoutMs,
      "the cluster's timing is adopted",
    )
    script.done(script.lock(holder, '/e/lock'))
    for (const voter of [leader, ...others]) voter.crash({ losesPower: true })
    const voters = [true, true, true].map(startShort)
    const isSeen = () => voters.every((one) => script.of(one).membership.get(holder.id))
    script.until('the new peers see the holder', isSeen, 1_000)
    script.isolate(holder)
    script.until('a new cluster is bootstrapped', () => script.leader() !== undefined, 60_000)
    script.check(!script.runOf(holder).host.isSessionHeld, 'the earlier lock has ended')
  },
}
