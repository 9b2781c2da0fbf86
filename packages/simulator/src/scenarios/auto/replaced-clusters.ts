/** Automatic replicas replace a cluster of which some peers are still running (A1, A3). */
import { addressAt } from '../../auto/orchestrator.ts'
import type { AutoPlan } from '../../auto/plan.ts'
import { AutoRun } from '../../auto/run.ts'
import { holds } from '../../checkers/auto/holders.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'

const calm = { lagMs: 0, faultEveryMs: 0, faults: [] } as const

/** Guards `maxGrantMs` in cluster/src/auto/leadership/leadership-guard.ts. */
export const observerOfDelistedLeader: Scenario = {
  name: 'the session of an observer ends before its delisted leader is replaced',
  run: (begin) => {
    const auto: AutoPlan = { ...calm, kind: 'external', replicas: 1, hasObserver: true }
    const script = begin({ auto, store: 'memory' })
    const run = new AutoRun(script.simulation, auto)
    script.run(10_000)
    const leader = script.settle()
    run.orchestrator.replicas.delete(leader)
    script.simulation.list?.remove(addressAt(leader))
    const successor = run.orchestrator.add()
    script.isolate(successor)
    script.run(2_000)
    run.expectHealing()
    script.run(1_000)
    script.check(script.leader() === successor, 'the new replica leads')
  },
}

/** Guards `outranks` in cluster/src/auto/meetings/precedence.ts. */
export const unequalReplicasRecover: Scenario = {
  name: 'two automatic replicas with unequal logs recover from the longer one',
  run: (begin) => {
    const auto: AutoPlan = { ...calm, kind: 'host', replicas: 5, hasObserver: false }
    const script = begin({ auto, store: 'memory', voters: 5 })
    const run = new AutoRun(script.simulation, auto)
    script.run(10_000)
    const leader = script.settle()
    const { state, clusterId } = script.of(leader)
    script.check(state.committedVoters.length === 5, 'five replicas vote')
    const others = script.peers.filter((peer) => peer !== leader)
    const [lagging, complete] = others as [SimulatedPeer, SimulatedPeer]
    const missed = script.hold({ to: lagging, when: 'append' })
    const lastAt = (peer: SimulatedPeer) => script.of(peer).state.log.last.index
    script.until('the logs differ', () => lastAt(lagging) < lastAt(complete), 1_000)
    const lost = [leader, ...others.slice(2)]
    for (const peer of lost) script.crash(peer)
    script.run(10)
    missed.drop()
    for (const peer of lost) peer.start()
    run.expectHealing()
    script.run(1_000)
    script.check(script.of(complete).clusterId !== clusterId, 'the replicas are in a new cluster')
  },
}

/** Guards `#maySessionsRemain` in cluster/src/auto/starter.ts. */
function restartBesideStalledObserver(name: string, kind: AutoPlan['kind']): Scenario {
  return {
    name,
    run: (begin) => {
      const auto: AutoPlan = { ...calm, kind, replicas: 1, hasObserver: true }
      const script = begin({ auto, store: 'memory' })
      const run = new AutoRun(script.simulation, auto)
      script.run(10_000)
      const replica = script.settle()
      const observer = script.peers.find((peer) => peer !== replica) as SimulatedPeer
      script.check(holds(script.runOf(observer)), 'the observer has a session')
      script.pause(observer)
      script.crash(replica)
      script.run(100)
      replica.start()
      script.until('the replica leads again', () => script.runOf(replica).host.isLeader, 15_000)
      script.run(500)
      script.resume(observer)
      run.expectHealing()
      script.run(1_000)
    },
  }
}

export const stalledObserverOfFixedList: Scenario = restartBesideStalledObserver(
  'a restarted replica on a fixed list waits for the session of an observer that it cannot know',
  'fixed',
)

export const stalledObserverOnHost: Scenario = restartBesideStalledObserver(
  'a restarted replica on one host waits for the session of a stalled observer',
  'host',
)
