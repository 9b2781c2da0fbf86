/** An observer of an ended cluster resumes, and reports that cluster's leader for a moment. */
import { datacenterTiming, safetyPeriodOf } from '@quorate/kernel'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

export const observerDuringRecovery: Scenario = {
  name: 'the best replica does not yield to a worse one while a stale observer holds it up',
  run: (begin) => {
    for (const claimedMs of [4_000, 4_300]) {
      const timing = datacenterTiming
      const stage = new Stage(begin, {
        kind: 'host',
        lagMs: 0,
        replicas: 5,
        hasObserver: true,
        timing,
      })
      const { script, replicas, run } = stage
      const restart = (peers: readonly SimulatedPeer[]): void => {
        for (const peer of peers) script.crash(peer)
        for (const peer of peers) peer.start()
      }
      const observer = script.peers.find(({ name }) => name === 'observer') as SimulatedPeer
      script.pause(observer)
      script.run(200)
      restart(replicas)
      stage.expectHealing()
      const claims = script.marks('auto-claimed')
      restart(
        replicas.toSorted((a, b) => Number(stage.leads(b)) - Number(stage.leads(a))).slice(0, 3),
      )
      script.until('a replica claims', () => script.marks('auto-claimed') > claims, 5_000)
      script.run(claimedMs)
      script.resume(observer)
      // Half a period for the verdict to lapse, and one for the new claim.
      const tookMs = run.expectHealing()
      script.check(tookMs < 1.75 * safetyPeriodOf(timing), 'nothing else delays the new claim')
    }
  },
}
