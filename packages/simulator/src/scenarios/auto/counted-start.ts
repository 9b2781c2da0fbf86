/** A cluster that `expect` started in memory goes on with `'auto'` (A2). Guards `revisionIn`. */
import { isClockEpoch } from '@quorate/kernel'
import { addressAt } from '../../auto/orchestrator.ts'
import type { AutoRun } from '../../auto/run.ts'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

function reachesClock(how: string, interrupt: (script: Script, run: AutoRun) => void): Scenario {
  return {
    name: `tokens rise through a restart after ${how} gave a cluster of expect a clock epoch`,
    run: (begin) => {
      const { script, run } = Stage.begin(begin, { replicas: 5 })
      const replicas = [...run.orchestrator.replicas]
      const cursor = () => script.of(script.settle(20_000)).watches.cursor
      for (const peer of replicas) peer.setup = { ...peer.setup, expect: 3 }
      script.run(5_000)
      const { cluster, revision } = cursor()
      script.check(revision > 2 ** 40, `the revisions start from the clock: ${revision}`)
      for (const peer of replicas) {
        peer.crash()
        peer.start()
        script.run(12_000)
      }
      script.check(cursor().cluster === cluster, 'the cluster has survived the deploy')
      interrupt(script, run)
      run.expectHealing()
      const later = cursor()
      script.check(isClockEpoch(later.epoch) && later.revision > revision, 'it has a clock epoch')
      for (const peer of replicas) peer.crash()
      script.run(10_000)
      for (const peer of replicas) peer.start()
      run.expectHealing()
    },
  }
}

/** A replica sleeps through the recovery. It must then join without an operator. */
export const countedClusterRecovers = reachesClock('a recovery', (script, run) => {
  const { list, orchestrator } = run
  const leader = script.settle()
  const others = [...orchestrator.replicas].filter((one) => one !== leader)
  const [asleep, , ...rest] = others as [SimulatedPeer, SimulatedPeer, ...SimulatedPeer[]]
  const { process } = script.runOf(asleep)
  process.pause()
  list.remove(addressAt(asleep))
  for (const peer of [leader, ...rest]) peer.crash()
  for (const peer of [leader, ...rest]) peer.start()
  script.until('it recovers', () => script.marks('auto-recovered') > 0, 30_000)
  script.run(5_000)
  list.add(addressAt(asleep))
  process.resume()
  script.until('the sleeper joins', () => script.marks('auto-rejoined') > 0, 5_000)
})

export const countedClusterResumes = reachesClock('a gap', (script, run) => {
  const processes = [...run.orchestrator.replicas].map((peer) => script.runOf(peer).process)
  for (const process of processes) process.pause()
  script.run(20_000)
  for (const process of processes) process.resume()
})
