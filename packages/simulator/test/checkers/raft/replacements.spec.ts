import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Replacements } from '../../../src/checkers/raft/replacements.ts'

/** What V5 reports if a delisted voter loses its vote after `afterMs` of true time. */
function reportsIfRemovedAfter(afterMs) {
  const state = { configuration: { voters: ['a', 'b', 'c', 'off'] } }
  const run = { host: { cluster: { state, settings: { timing: lanTiming } } } }
  const reports = []
  let now = 0
  const checker = new Replacements({
    plan: { timing: lanTiming },
    runs: () => [run],
    report: (_, text) => reports.push(text),
    until: (holds, withinMs) => {
      now += withinMs
      if (now >= afterMs) state.configuration.voters = ['a', 'b', 'c']
      return holds()
    },
  })
  checker.awaitScaleDown(['off'], ['off'], 0)
  return reports
}

/** What V5 reports if a new replica copies 3,000 keys, and is ready after `afterMs`. */
function reportsIfReadyAfter(afterMs, deletedKeysPerTurn, step = () => {}) {
  const world = { now: 0 }
  const cluster = { state: { tree: { size: 3_000 } }, settings: { timing: lanTiming } }
  const run = { host: { cluster } }
  const reports = []
  const checker = new Replacements({
    world,
    plan: { deletedKeysPerTurn },
    runs: () => [run],
    report: (_, text) => reports.push(text),
    until: (holds, withinMs) => {
      while (!holds() && world.now < withinMs) {
        cluster.isReady = ++world.now >= afterMs
        step(run.host, world.now)
      }
      return holds()
    },
  })
  cluster.voteWaitReason = 'it waits'
  checker.awaitReady({ name: 'new', run })
  return reports
}

describe('the checker of V5', () => {
  it('gives a new replica the time to delete its keys at the pace of the plan', () => {
    assert.deepEqual(reportsIfReadyAfter(28_000, 1), [])
    assert.deepEqual(reportsIfReadyAfter(29_000, 1), ['new is not ready after 28200 ms: it waits'])
  })

  it('gives a new replica only 15 s once it has a session', () => {
    const join = (host, now) => {
      host.isSessionHeld = now >= 2_000
    }
    assert.deepEqual(reportsIfReadyAfter(18_000, 1, join), [
      'new is not ready after 17000 ms: it waits',
    ])
  })

  it('reports a new replica that drops and copies its keys without end', () => {
    const copy = ({ cluster }, now) => {
      cluster.state.tree.size = now % 3_000
    }
    assert.deepEqual(reportsIfReadyAfter(400_000, 1, copy), [
      'new is not ready after 315000 ms: it waits',
    ])
  })

  it('gives a new replica 15 s at the shipped pace', () => {
    assert.deepEqual(reportsIfReadyAfter(15_000, 4_096), [])
    assert.deepEqual(reportsIfReadyAfter(15_010, 4_096), [
      'new is not ready after 15003 ms: it waits',
    ])
  })

  it("counts six safety periods on the leader's clock, which chrony may make 8.3% fast", () => {
    assert.deepEqual(reportsIfRemovedAfter(27_700), [])
    assert.deepEqual(reportsIfRemovedAfter(27_680), [
      'a voter has lost its vote within six safety periods',
    ])
  })
})
