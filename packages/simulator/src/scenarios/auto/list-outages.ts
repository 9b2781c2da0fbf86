/** Automatic replicas that reach each other while things change during an outage of the list (A5). */
import { addressAt } from '../../auto/orchestrator.ts'
import { Stage } from '../../auto/stage.ts'
import type { Scenario } from '../scenario.ts'

export const silentAddressAfterOutage: Scenario = {
  name: 'a cluster goes on when the list returns with a new address that is silent',
  run: (begin) => {
    const stage = new Stage(begin, {})
    const { script, list, replicas } = stage
    stage.run.steadiness.isDue = true
    for (const { machine } of replicas) list.outages.add(machine)
    script.run(10_000)
    const silent = script.simulation.addPeer('silent', true)
    stage.separate([silent], replicas)
    list.add(addressAt(silent))
    script.run(3_000)
    list.outages.clear()
    script.run(20_000)
    stage.expectHealing()
  },
}

export const restartsDuringOutage: Scenario = {
  name: 'a cluster goes on when all of its replicas restart in turn and none has ever read the list',
  run: (begin) => {
    const stage = new Stage(begin, {})
    const { script, list, replicas } = stage
    script.simulation.discovery.isSilent = false
    stage.run.steadiness.isDue = true
    for (const { machine } of replicas) list.outages.add(machine)
    for (const peer of replicas) {
      script.crash(peer)
      script.run(500)
      peer.start()
      script.run(20_000)
    }
    stage.expectHealing()
  },
}
