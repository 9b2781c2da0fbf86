/** Executions of `bootstrap: 'auto'` that random faults rarely reach. */
import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { addressAt, Orchestrator } from '../src/auto/orchestrator.ts'
import { drawAutoPlan } from '../src/auto/plan.ts'
import { Holders, holds } from '../src/checkers/auto/holders.ts'
import { drawPlan } from '../src/faults/plan.ts'
import { Simulation } from '../src/simulation.ts'
import { SimulatedList } from '../src/world/replica-list.ts'
import { World } from '../src/world/world.ts'

function replicasOn(kind: 'host' | 'external', lagMs = 2_000) {
  const world = new World(1)
  const auto = { ...drawAutoPlan(world), kind, lagMs, faults: [] }
  const plan = drawPlan(world, 'auto', { auto, store: 'memory', timing: lanTiming })
  const simulation = new Simulation({ world, plan })
  const list = new SimulatedList(world, auto)
  simulation.list = list
  simulation.watch(new Holders(simulation))
  const start = (name: string, isReplica = true) => {
    const peer = simulation.addPeer(name, isReplica)
    if (isReplica) list.add(addressAt(peer))
    peer.start()
    assert.ok(peer.run)
    return { peer, ...peer.run }
  }
  return { simulation, list, start, wait: (ms: number) => world.runUntil(world.now + ms) }
}

describe('automatic replicas', () => {
  it("wait for an observer's session after missing an increase of the session timeout", () => {
    const { simulation, list, start, wait } = replicasOn('host')
    const first = start('first')
    const reconfigure = (sessionTimeoutMs: number) => {
      const change = { feature: 'reconfigure', timing: { ...lanTiming, sessionTimeoutMs } } as const
      first.host.dispatch({ type: 'change-settings', id: sessionTimeoutMs, change })
    }
    wait(2_000)
    reconfigure(2_000)
    wait(15_000)
    const second = start('second')
    wait(3_000)
    assert.equal(second.host.cluster.settings.maxSessionTimeoutMs, 2_000)
    second.process.pause()
    // Otherwise its socket buffers would tell it of the increase, and of the observer.
    simulation.topology.partition([[second.machine], [first.machine, second.machine + 1]])
    reconfigure(lanTiming.sessionTimeoutMs)
    wait(8_000)
    const observer = start('observer', false)
    wait(3_000)
    assert.ok(holds(observer))
    observer.process.pause()
    first.peer.crash({ losesPower: false })
    list.remove(addressAt(first.peer))
    simulation.topology.healAll()
    second.process.resume()
    wait(10_000)
    assert.equal(simulation.broken, undefined)
    assert.ok(second.host.isLeader)
  })

  it('grant an observer no more than their permit, also when its session opens', () => {
    const { start, wait } = replicasOn('external')
    start('first')
    wait(9_000)
    const { host, process } = start('observer', false)
    let longestMs = 0
    for (let i = 0; i < 500; i++) {
      wait(10)
      longestMs = Math.max(longestMs, (host.sessionDeadline ?? 0) - process.clock.now())
    }
    assert.ok(longestMs > 2_000 && longestMs <= 4_147, `${longestMs} ms`)
  })

  it('wait a whole session timeout after the list has changed', () => {
    const { start, wait } = replicasOn('external', 0)
    const first = start('first')
    wait(2_000)
    // It could have been a leader that granted a session just before it died.
    start('second').peer.crash({ losesPower: false })
    wait(5_000)
    assert.equal(first.host.cluster.clusterId, undefined)
    wait(5_500)
    assert.ok(first.host.isLeader)
  })

  it('say that they wait for the list while it keeps changing', () => {
    const { list, start, wait } = replicasOn('external')
    const { host } = start('first')
    for (let i = 0; i < 4; i++) {
      list.add(addressAt(start(`later${i}`).peer))
      wait(4_000)
      assert.match(host.cluster.waitReason ?? '', /has stopped changing/)
    }
  })
})

describe('the orchestrator', () => {
  it('keeps the substitute of hibernating replicas if it is the only replica left', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const world = new World(seed)
      const auto = { ...drawAutoPlan(world), replicas: 1, faults: [] }
      const simulation = new Simulation({ world, plan: drawPlan(world, 'auto', { auto }) })
      simulation.list = new SimulatedList(world, auto)
      const orchestrator = new Orchestrator(simulation, simulation.list, auto)
      const first = orchestrator.add()
      orchestrator.inject('hibernate')
      orchestrator.replicas.delete(first)
      orchestrator.stop()
      assert.equal(orchestrator.replicas.size, 1, `seed ${seed}`)
    }
  })
})
