/** A stopped cluster waits for a replica that has vanished, and then for its sessions (A4). */
import { lanTiming, safetyPeriodOf } from '@quorate/kernel'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

const periodMs = safetyPeriodOf(lanTiming)

/** The waits of `remembering` and `waitToResume` follow each other, after the death is noticed. */
export const vanishedNewcomers: readonly Scenario[] = [2_000, periodMs].map((lagMs) => ({
  name: `a stopped cluster resumes after a new replica has vanished, with a lag of ${lagMs} ms`,
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 2, lagMs })
    const { script } = stage
    const [first, second] = stage.replicas as [SimulatedPeer, SimulatedPeer]
    const { clusterId, membership } = script.of(first)
    for (const peer of stage.replicas) script.suspend(peer)
    script.run(2 * periodMs)
    // They have never known this address as anchors, so they cannot excuse its silence.
    const newcomer = stage.run.orchestrator.add()
    // No other member confirms the suspicion, so the death is declared late.
    stage.separate([second], [newcomer])
    script.run(lagMs + 2_000)
    for (const peer of stage.replicas) script.resume(peer)
    script.until('they have met', () => membership.get(newcomer.id) !== undefined, 4_000)
    script.check(script.leader() === undefined, 'the cluster has stopped')
    newcomer.crash({ losesPower: true })
    stage.delist(newcomer)
    const wroteAt = script.now + stage.run.expectHealing()
    script.run(1_000)
    const waitedMs = wroteAt - stage.run.healing.declaredDeadAt
    script.check(waitedMs > 2 * lagMs + 3 * periodMs, `no wait is cut short (${waitedMs} ms)`)
    script.check(script.of(first).clusterId === clusterId, 'it is the same cluster')
  },
}))
