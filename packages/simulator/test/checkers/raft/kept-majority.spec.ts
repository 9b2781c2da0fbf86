import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { KeptMajority } from '../../../src/checkers/raft/kept-majority.ts'
import { Replacements } from '../../../src/checkers/raft/replacements.ts'

/** When V5 first reports a replica that has copied 3,000 keys, and never becomes ready. */
function firstReportMs(deletedKeysPerTurn, sessionAtMs = Number.POSITIVE_INFINITY) {
  const state = { tree: { size: 3_000 }, configuration: { voters: ['a'] } }
  const host = { cluster: { state, settings: { timing: lanTiming }, isReady: false } }
  const runs = [{ id: 'a', name: 'a', startedAt: 0, host }]
  const world = { now: 0 }
  const reports = []
  const simulation = {
    world,
    plan: { deletedKeysPerTurn, priorities: [] },
    runs: () => runs,
    report: (_, text) => reports.push(text),
  }
  const checker = new KeptMajority(simulation, new Replacements(simulation))
  while (reports.length === 0 && world.now < 60_000) {
    world.now += 1_000
    host.isSessionHeld = world.now >= sessionAtMs
    checker.check()
  }
  assert.match(reports[0], /a is not ready after three safety periods/)
  return world.now
}

describe('the checker of the kept majority', () => {
  it('gives a replica three safety periods at the shipped pace of deletions', () => {
    assert.equal(firstReportMs(4_096), 16_000)
  })

  it('adds the time to delete the copied keys at the pace of the plan', () => {
    assert.equal(firstReportMs(1), 29_000)
  })

  it('counts from the first session, whatever the pace', () => {
    assert.equal(firstReportMs(1, 2_000), 18_000)
  })
})
