import assert from 'node:assert/strict'
import { Losses } from '../src/losses.ts'

describe("the Socket.IO adapter's losses", () => {
  /** Counts the reports after a notice about a replica, which is then seen with each of these runs. */
  function reportsAfter(run, ...seen) {
    let reports = 0
    const peer = {
      members: new Map([['a', { metadata: { run } }]]),
      jobs: { time: { dateNow: () => 0 } },
    }
    const group = { peer, field: 'run', runOf: () => seen.shift(), warn() {} }
    const losses = new Losses(group, async () => reports++)
    losses.onNotice('a')
    while (seen.length > 0) losses.onMember('a')
    return reports
  }

  it("follow the peer's notice once for a replica of 0.7.0 that runs or returns", () => {
    assert.deepEqual([reportsAfter(7, 7, 7), reportsAfter(7, undefined, 7)], [1, 1])
  })

  it("count the events before a sender's first number only if the server was running then", () => {
    const reports = [9_000, 11_000].map((idleMs) => {
      let [now, count] = [0, 0]
      const peer = { members: new Map(), jobs: { time: { dateNow: () => now } } }
      const losses = new Losses({ peer, runOf() {}, warn() {} }, async () => count++)
      losses.onNotice('a')
      now = 10_000
      losses.onMessage('a', { run: 1, n: 500, idleMs })
      return count
    })
    assert.deepEqual(reports, [1, 0])
  })

  it('ignore the notice for a replica that restarts, or that numbers its events', () => {
    assert.deepEqual([reportsAfter(7, undefined, 8), reportsAfter(-7, -7)], [0, 0])
  })
})
