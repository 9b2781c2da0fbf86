/** An observer of an ended cluster resumes, and reports that cluster's leader for a moment. */
import { datacenterTiming, safetyPeriodOf } from '@quorate/kernel'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

const timing = datacenterTiming

/** Resumes the observer when the best replica has been claiming for this long. */
function resumeDuringClaim(begin: Parameters<Scenario['run']>[0], claimedMs: number) {
  const stage = new Stage(begin, { kind: 'host', lagMs: 0, replicas: 5, hasObserver: true, timing })
  const { script, replicas } = stage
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
  restart(replicas.toSorted((a, b) => Number(stage.leads(b)) - Number(stage.leads(a))).slice(0, 3))
  script.until('a replica claims', () => script.marks('auto-claimed') > claims, 5_000)
  script.run(claimedMs)
  script.resume(observer)
  return { stage, observer }
}

export const observerDuringRecovery: Scenario = {
  name: 'the best replica does not yield to a worse one while a stale observer holds it up',
  run: (begin) => {
    for (const claimedMs of [4_000, 4_300]) {
      const { script, run } = resumeDuringClaim(begin, claimedMs).stage
      // Half a period for the verdict to lapse, and one for the new claim.
      const tookMs = run.expectHealing()
      script.check(tookMs < 1.75 * safetyPeriodOf(timing), 'nothing else delays the new claim')
    }
  },
}

export const observerFallsSilent: Scenario = {
  name: 'the best replica yields in the end if the stale observer falls silent for it alone',
  run: (begin) => {
    // Either survivor may be the best.
    for (const survivor of [0, 1]) {
      const { stage, observer } = resumeDuringClaim(begin, 4_000)
      const { script, replicas } = stage
      script.run(1_500)
      const heldUp = replicas.filter((peer) => script.of(peer).isSuperseded)
      script.check(heldUp.length === 2, 'both survivors have stopped for the observer')
      stage.separate(heldUp.slice(survivor, survivor + 1), [observer])
      const hasLeader = () => replicas.some((peer) => stage.leads(peer))
      script.until('a replica leads', hasLeader, 4 * safetyPeriodOf(timing))
    }
  },
}
