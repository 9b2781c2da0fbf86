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

describe('the checker of V5', () => {
  it("counts six safety periods on the leader's clock, which chrony may make 8.3% fast", () => {
    assert.deepEqual(reportsIfRemovedAfter(27_700), [])
    assert.deepEqual(reportsIfRemovedAfter(27_680), [
      'a voter has lost its vote within six safety periods',
    ])
  })
})
