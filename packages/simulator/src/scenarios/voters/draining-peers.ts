/** Voters stop while another peer finishes a job. Guards cluster/src/shutdown/drain-wait.ts. */
import { addressAt } from '../../auto/orchestrator.ts'
import { drawAutoPlan } from '../../auto/plan.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import { SimulatedList } from '../../world/replica-list.ts'
import { World } from '../../world/world.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const drainMs = 20_000

/** Longer than a session lasts without a leader. */
const jobMs = 7_000

/** What `peer.stop()` does after a drain. */
function stop(script: Script, peer: SimulatedPeer, stayMs = drainMs): void {
  const retires = script.simulation.plan.store === 'memory'
  dispatch(script.runOf(peer), { type: 'leave', retires, stayMs })
}

function beginDrain(script: Script, peer: SimulatedPeer): void {
  dispatch(script.runOf(peer), { type: 'draining', isDraining: true })
}

/** Stops all peers. The busy one gets its signal `lateMs` after the others, and has a job. */
function stopAll(script: Script, busy: SimulatedPeer, lateMs: number): void {
  const session = script.of(busy).state.session?.handle
  for (const peer of script.peers) if (peer !== busy) stop(script, peer)
  script.run(lateMs)
  beginDrain(script, busy)
  script.run(jobMs)
  const { handle, status } = script.of(busy).state.session ?? {}
  script.check(handle === session && status === 'connected', 'the job keeps its locks')
  const { state } = script.of(busy)
  const operation = { type: 'set', path: '/a/done', value: new Uint8Array() } as const
  // Automatic replicas have no simulated application.
  if (script.simulation.plan.auto === undefined) script.set(busy, operation.path)
  else dispatch(script.runOf(busy), { type: 'operate', operations: [{ id: 1, operation }] })
  script.until('the job records its end', () => state.tree.get(operation.path) !== undefined, 500)
  stop(script, busy)
  script.until('all have stopped', () => script.simulation.runs().length === 0, 1_500)
  script.check(state.sessions.of(busy.id) === undefined, 'its session was closed in the log')
}

export const stopOfAll: Scenario = {
  name: 'when all peers stop, a quorum stays until the last job is done',
  run: (begin) => {
    for (const store of ['durable', 'memory'] as const) {
      for (const role of ['leader', 'follower', 'learner'] as const) {
        const script = begin({ store })
        const { leader, others } = script.bootstrap()
        const learner = script.start({ hasBootstrap: false })
        script.settle()
        stopAll(script, { leader, follower: others[0], learner }[role], 300)
      }
    }
  },
}

export const stopOfAllReplicas: Scenario = {
  name: 'when all automatic replicas stop, a quorum stays until the last job is done',
  run: (begin) => {
    for (const store of ['durable', 'memory'] as const) {
      // The second of two replicas does not vote, and a peer without `bootstrap` never does.
      for (const [replicas, hasBootstrap] of [
        [2, true],
        [1, true],
        [3, false],
      ] as const) {
        const auto = { ...drawAutoPlan(new World(1)), kind: 'host', lagMs: 0, faults: [] } as const
        const script = begin({ auto, store })
        const list = new SimulatedList(script.world, auto)
        script.simulation.list = list
        script.simulation.watch({ onEnd: ({ process }) => list.remove(process.address) })
        const start = (isReplica: boolean) => {
          const peer = script.add({ hasBootstrap: isReplica })
          if (isReplica) list.add(addressAt(peer))
          peer.start()
          script.settle(60_000)
          return peer
        }
        for (let i = 0; i < replicas; i++) start(true)
        const busy = start(hasBootstrap)
        script.run(1_000)
        stopAll(script, busy, 10)
      }
    }
  },
}

export const endlessDrain: Scenario = {
  name: 'a voter waits for a drain no longer than its own drain time, or than the draining peer lives',
  run: (begin) => {
    for (const isKilled of [false, true]) {
      const script = begin()
      const { leader, others } = script.bootstrap()
      const [first, second] = others
      beginDrain(script, leader)
      stop(script, first)
      script.until('a voter that is not needed stops', () => first.run === undefined, 500)
      stop(script, second, isKilled ? drainMs : 3_000)
      script.run(2_900)
      script.checkWrite(leader)
      if (isKilled) script.crash(leader)
      script.until('the needed voter stops', () => second.run === undefined, isKilled ? 6_000 : 600)
    }
  },
}

export const rollingStop: Scenario = {
  name: 'a rolling restart takes no longer after a drain',
  run: (begin) => {
    for (const voters of [1, 3]) {
      const [plain, drained] = [0, drainMs].map((stayMs) => {
        const script = begin({ expect: voters, voters })
        script.bootstrap()
        script.start({ hasBootstrap: false })
        let totalMs = 0
        for (const peer of script.peers) {
          script.settle()
          stop(script, peer, stayMs)
          totalMs += script.until('the peer stops', () => peer.run === undefined, 1_000)
          peer.start()
        }
        return { script, totalMs }
      })
      plain?.script.check(plain.totalMs === drained?.totalMs, 'both take the same time')
    }
  },
}
