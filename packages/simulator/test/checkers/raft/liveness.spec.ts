import assert from 'node:assert/strict'
import { Liveness } from '../../../src/checkers/raft/liveness.ts'
import type { ProcessRun } from '../../../src/process-run.ts'
import type { Simulation } from '../../../src/simulation.ts'
import type { Workload } from '../../../src/workload/workload.ts'

/** A manually driven world with two processes whose operations complete at once. */
function makeWorld() {
  const world = { now: 0, after: () => {} }
  const runs = [0, 1].map(() => ({ process: { isAlive: true }, host: { isLeader: false } }))
  const simulation = { world, runs: () => runs } as unknown as Simulation
  const done = () => ({ result: { ok: true }, returnedAt: world.now })
  const workload = { application: () => ({ write: done, read: done }) } as unknown as Workload
  const liveness = new Liveness(simulation, workload)
  const step = (now: number, leader: number | undefined) => {
    world.now = now
    for (const [i, { host }] of runs.entries()) host.isLeader = i === leader
    liveness.onStep()
  }
  return { liveness, step, world, runs: runs as unknown as ProcessRun[] }
}

describe('Liveness: the bound of an operation', () => {
  /** Returns what V1 reports about a device whose write takes `tookMs`, after a transfer. */
  function verdict(tookMs, { to = 'higher', isOnLan = true, hasFormerSession = true } = {}) {
    const reports = []
    const state = { sessions: { of: () => (hasFormerSession ? {} : undefined) } }
    const host = { cluster: { state, settings: { timing: { sessionTimeoutMs: 5_000 } } } }
    const peers = Object.entries({ device: 0, leader: 0, equal: 0, higher: 1 }).map(
      ([id, priority]) => ({ priority, run: { id, name: id, process: { isAlive: true }, host } }),
    )
    const simulation = {
      world: { now: 0, after: () => {} },
      plan: { isOnLan },
      peers,
      runs: () => [peers[0].run],
      report: (invariant) => reports.push(invariant),
    }
    const done = () => ({ result: { ok: true }, returnedAt: tookMs })
    const liveness = new Liveness(simulation, { application: () => ({ write: done, read: done }) })
    liveness.start()
    liveness.onNotice(peers[1].run, { type: 'transfer', target: to, outcome: 'handed-over' })
    liveness.onVerdict()
    return reports.join()
  }

  it("grows by one session timeout if a higher priority takes over during a device's wait", () => {
    assert.deepEqual([verdict(15_000), verdict(15_001)], ['', 'V1'])
  })

  it('stays after any other transfer', () => {
    for (const other of [{ to: 'equal' }, { isOnLan: false }, { hasFormerSession: false }])
      assert.deepEqual([verdict(10_000, other), verdict(10_001, other)], ['', 'V1'])
  })
})

describe('Liveness: time without a leader', () => {
  it('is the longest gap, even if the leader changes across it', () => {
    const { liveness, step } = makeWorld()
    liveness.start()
    step(10, 0)
    step(20, undefined)
    step(110, 1)
    step(120, 0)
    step(130, undefined)
    step(160, undefined)
    step(180, 0)
    liveness.onVerdict()
    assert.equal(liveness.recovery.leaderlessMs, 100)
  })

  it('starts when the faults end, and lasts until a peer leads', () => {
    const { liveness, step, world } = makeWorld()
    step(500, undefined)
    liveness.start()
    step(1_000, undefined)
    world.now = 1_500
    liveness.onVerdict()
    assert.equal(liveness.recovery.leaderlessMs, 1_000)
  })
})
