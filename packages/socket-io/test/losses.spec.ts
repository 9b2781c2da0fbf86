import assert from 'node:assert/strict'
import { Losses } from '../src/losses.ts'

describe("the Socket.IO adapter's losses", () => {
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
})
