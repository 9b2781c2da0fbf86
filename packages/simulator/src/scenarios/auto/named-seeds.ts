/** Replicas whose seeds are names, which may have no address (A1). */
import { addressAt } from '../../auto/orchestrator.ts'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

function knowOnlyThemselves(store: 'memory' | 'durable'): Scenario {
  return {
    name: `replicas that resolve only their own seed start no cluster (${store})`,
    run: (begin) => {
      const { script, run } = Stage.begin(begin, { store })
      const replicas = [...run.orchestrator.replicas]
      run.list.names = replicas.map(addressAt)
      for (const peer of replicas) run.list.wrongLists.set(peer.machine, [addressAt(peer)])
      script.run(30_000)
      for (const peer of replicas) {
        const { waitReason = '' } = script.of(peer)
        const others = replicas.filter((one) => one !== peer).map(addressAt)
        script.check(waitReason.includes(others.join(', ')), `it names the others: ${waitReason}`)
      }
      run.list.wrongLists.clear()
      run.expectHealing()
      script.run(100)
    },
  }
}

export const ownSeedInMemory = knowOnlyThemselves('memory')
export const ownSeedOnDisk = knowOnlyThemselves('durable')

export const majorityOfSeeds: Scenario = {
  name: 'two of three seeds start a cluster, and one of them recovers it alone',
  run: (begin) => {
    const { script, run } = Stage.begin(begin, { replicas: 2 })
    const replicas = [...run.orchestrator.replicas]
    run.list.names = [...replicas.map(addressAt), '10.9.9.9:7000']
    script.run(16_000)
    const leader = script.settle()
    const other = replicas.find((one) => one !== leader) as SimulatedPeer
    leader.crash()
    run.list.remove(addressAt(leader))
    run.expectHealing(new Set([other]))
    script.run(100)
    script.check(script.marks('auto-recovered') === 1, 'that was a recovery')
  },
}
