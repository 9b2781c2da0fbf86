/** Automatic recovery of a cluster whose sessions own many keys. */
import { AutoRun } from '../../auto/run.ts'
import type { Plan } from '../../faults/plan.ts'
import type { Scenario } from '../scenario.ts'

type Pace = Pick<Plan, 'keysPerTurn' | 'deletedKeysPerTurn'>

/**
 * Four replicas on one host own 1,800 ephemeral keys when two of their three voters restart. The
 * recovery ends every old session, and no replica writes before it has deleted their keys. Guards
 * both terms of the bound of A4: the two session timeouts, and the time for the keys.
 */
function recovery(name: string, pace: Pace, exceedsTimeouts: boolean): Scenario {
  return {
    name,
    run: (begin) => {
      const auto = {
        kind: 'host',
        lagMs: 0,
        replicas: 4,
        hasObserver: false,
        faultEveryMs: 0,
        faults: [],
      } as const
      const script = begin({ ...pace, auto, store: 'memory', voters: 5 })
      const run = new AutoRun(script.simulation, auto)
      script.run(10_000)
      const leader = script.settle()
      const { state, clusterId } = script.of(leader)
      const voters = script.peers.filter(({ id }) => state.committedVoters.includes(id))
      script.check(voters.length === 3, 'three replicas vote')
      const lost = voters.filter((voter) => voter !== leader)
      for (const owner of [leader, leader, leader, leader, ...lost]) {
        run.orchestrator.requests.send('many-keys', script.runOf(owner))
      }
      script.run(2_000)
      script.check(state.tree.children('/many').length === 1_800, 'the keys exist')

      for (const voter of lost) script.crash(voter)
      for (const voter of lost) voter.start()
      const tookMs = run.expectHealing()
      // The sessions of the restarted voters end a session timeout after the recovery.
      script.run(10_000)
      for (const peer of script.peers) {
        script.check(script.of(peer).clusterId !== clusterId, `${peer.name} is in a new cluster`)
        script.check(
          script.of(peer).state.tree.size === 4,
          `${peer.name} keeps only the lasting keys`,
        )
      }
      const timeoutsMs = 2 * script.simulation.plan.timing.sessionTimeoutMs
      const what = `${exceedsTimeouts ? 'more' : 'less'} than ${timeoutsMs} ms, not ${tookMs}`
      script.check(tookMs > timeoutsMs === exceedsTimeouts, `the recovery takes ${what}`)
    },
  }
}

export const manyKeys: readonly Scenario[] = [
  recovery(
    'automatic replicas that delete one key per iteration recover within the time for their keys',
    { keysPerTurn: 4, deletedKeysPerTurn: 1 },
    true,
  ),
  recovery(
    'automatic replicas with many keys recover within two session timeouts at the shipped pace',
    { keysPerTurn: 384, deletedKeysPerTurn: 4_096 },
    false,
  ),
]
