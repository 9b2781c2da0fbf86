import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Members } from '../../../src/checkers/raft/members.ts'
import { scriptedPlan } from '../../../src/faults/plan.ts'
import type { ProcessRun } from '../../../src/process-run.ts'
import { Simulation } from '../../../src/simulation.ts'
import { World } from '../../../src/world/world.ts'

/** Two rounds over one other member, and a suspicion. */
const boundMs = (multiplier: number) => (2 * multiplier + 20) * lanTiming.probeIntervalMs

/** One peer still suspects a crashed member when the bound for a healthy peer has just passed. */
function conclude(healthMultiplier: number, deadAtMs: number): Simulation {
  const world = new World(1)
  const simulation = new Simulation({ world, plan: scriptedPlan({}) })
  const crashed = { id: 'crashed', status: 'suspect' }
  const membership = { healthMultiplier, members: () => [{ id: 'a', status: 'alive' }, crashed] }
  const run = { id: 'a', name: 'a', host: { cluster: { membership } } } as unknown as ProcessRun
  simulation.runs = () => [run]
  const members = new Members(simulation, () => 0)
  members.start()
  world.at(deadAtMs, () => Object.assign(crashed, { status: 'dead' }))
  world.runUntil(boundMs(1) + 1)
  members.onVerdict()
  members.awaitDeaths()
  return simulation
}

describe('the bound of M1', () => {
  it('gives a healthy peer no extra time', () => {
    assert.equal(conclude(1, boundMs(2)).broken?.invariant, 'M1')
  })

  it('gives extra time to a peer that probes slowly because of its own poor health', () => {
    const { broken, world } = conclude(9, boundMs(8))
    assert.equal(broken, undefined)
    assert.ok(world.now >= boundMs(8))
  })

  it('ends for that peer too', () => {
    assert.equal(conclude(9, boundMs(10)).broken?.invariant, 'M1')
  })
})
