import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Stalls } from '../../src/leader/stalls.ts'
import { VoterSet } from '../../src/voting/voter-set.ts'

function leaderOf(count) {
  const voterSet = new VoterSet('v0')
  voterSet.voters = Array.from({ length: count }, (_, n) => `v${n}`)
  return new Stalls('v0', lanTiming, voterSet)
}

/** Stalls three times, takes the reports of v1, v2, …, and returns the voter that should lead. */
function successorAfter(stalls, ms, reports, now = 0) {
  for (let n = 0; n < 3; n++) stalls.onStall(ms, undefined, now)
  for (const [n, stallMs] of reports.entries()) stalls.onAck(`v${n + 1}`, stallMs, now)
  return stalls.healthierVoter(now)
}

describe('a leader that keeps stalling for 600 ms', () => {
  for (const [voters, reports, successor] of [
    [2, [0], undefined],
    [3, [0, 0], 'v1'],
    [3, [0, 299], 'v1'],
    [3, [0, 300], undefined],
    [3, [0], undefined],
    [3, [0, undefined], undefined],
    [3, [0, 600, 0], undefined],
    [4, [0, 0, 600], undefined],
    [4, [0, 0, 0], 'v1'],
    [5, [0, 600, 600, 600], undefined],
    [5, [0, 0, 600, 600], undefined],
    [5, [600, 0, 0, 0], 'v2'],
  ]) {
    const verdict = successor ? `gives way to ${successor}` : 'stays'
    it(`${verdict} among ${voters} voters if other peers report ${reports.map(String)}`, () => {
      assert.equal(successorAfter(leaderOf(voters), 600, reports), successor)
    })
  }
})

describe('the successor of a leader that lost its lease', () => {
  const kept = { ms: 220, wereTolerated: false }
  const tolerated = { ms: 220, wereTolerated: true }
  const ended = { 10: 700, 5000: 0 }

  for (const [what, former, reports, ms, at, isSick] of [
    ['stays with stalls up to twice as long', kept, ended, 1_400, 20_000, false],
    ['gives way with longer ones', kept, ended, 1_401, 20_000, true],
    ['stays with any stalls after a second move', tolerated, ended, 4_000, 20_000, false],
    ['gives way once the baseline has expired', tolerated, ended, 700, 65_000, true],
    ['gives way if that leader stalled only once', undefined, ended, 700, 20_000, true],
    ['gives way if that leader has gone silent', kept, { 10: 700 }, 700, 20_000, true],
    ['gives way if that leader stalled on', kept, { 9000: 700, 14000: 0 }, 700, 20_000, true],
  ]) {
    it(what, () => {
      const stalls = leaderOf(3)
      stalls.onLost('v1', former, 0)
      for (const [now, stallMs] of Object.entries(reports)) stalls.onAck('v1', stallMs, +now)
      assert.equal(successorAfter(stalls, ms, [0, 0], at), isSick ? 'v1' : undefined)
    })
  }
})
