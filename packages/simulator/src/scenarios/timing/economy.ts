/** The preset `economy` detects failures later than `lan`, but its sessions are no longer. */
import { economyTiming } from '@quorate/kernel'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'
import { has } from '../state/orphaned-keys.ts'

const timing = economyTiming
const path = '/e/lock'

export const economyFailovers: readonly Scenario[] = [5, 30].map((size) => ({
  name: `with economy, ${size} peers keep their sessions when the leader is killed or frozen`,
  run: (begin) => {
    for (const fault of ['crash', 'pause'] as const) {
      const { script, leader, holder } = withHolder(begin, 3, size)
      const others = script.peers.filter((peer) => peer !== leader)
      const sessions = () => others.map((peer) => script.of(peer).state.session?.handle).join()
      const before = sessions()
      script[fault](leader)
      script.failover(leader, fault === 'crash' ? 100 : 2_000)
      script.checkWrite(holder, '/a/1', 500)
      script.run(timing.sessionTimeoutMs)
      script.check(sessions() === before, 'no session has ended')
    }
  },
}))

export const economyStalls: Scenario = {
  name: 'with economy, a leader that pauses for a second stays, at any point between two heartbeats',
  run: (begin) => {
    const { script, leader } = withHolder(begin, 3, 5)
    const { term } = script.of(leader).election
    for (let offsetMs = 0; offsetMs < timing.heartbeatMs; offsetMs += 25) {
      script.pause(leader)
      script.run(1_000)
      script.resume(leader)
      script.run(2_000 + offsetMs)
    }
    script.check(script.of(script.settle()).election.term === term, 'there was no election')
  },
}

/** Guards `#furtherMs` in cluster/src/connections/relay.ts. */
export const economyRelays: readonly Scenario[] = [3, 1].map((voters) => ({
  name: `with economy, a holder that is cut off from the leader keeps its lock through a ${voters > 1 ? 'voter' : 'learner'}`,
  run: (begin) => {
    for (let offsetMs = 0; offsetMs < 1_000; offsetMs += 200) {
      const { script, leader, holder } = withHolder(begin, voters, voters + 2)
      const { session } = script.of(holder).state
      script.run(offsetMs)
      script.cutBothWays(holder, leader)
      script.run(4 * timing.sessionTimeoutMs)
      script.check(has(script, leader, path), 'the lock is held')
      script.check(script.of(holder).state.session?.handle === session?.handle, 'its session lasts')
    }
  },
}))

export const economyReplicas: Scenario = {
  name: 'with economy, automatic replicas go on while their list is slow and a replica is silent',
  run: (begin) => {
    const stage = new Stage(begin, { timing, replicas: 3, lagMs: 0 })
    const { script, list, replicas } = stage
    stage.run.steadiness.isDue = true
    list.delayMs = 1_500
    script.run(15_000)
    replicas.find((replica) => !stage.leads(replica))?.crash({ losesPower: true })
    script.run(20_000)
  },
}

function withHolder(
  begin: (setting?: Setting) => Script,
  expect: number,
  size: number,
): { script: Script; leader: SimulatedPeer; holder: SimulatedPeer } {
  const script = begin({ timing, expect })
  script.startMany(expect, { hasBootstrap: true })
  script.settle(15_000)
  const [holder] = script.startMany(size - expect, { hasBootstrap: false }) as [SimulatedPeer]
  const leader = script.settle(15_000)
  script.done(script.lock(holder, path))
  script.run(timing.sessionTimeoutMs)
  return { script, leader, holder }
}
