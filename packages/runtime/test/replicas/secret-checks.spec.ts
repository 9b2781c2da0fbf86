import assert from 'node:assert/strict'
import { ForeignPeers } from '../../src/replicas/foreign-peers.ts'

/** A host with `count` other replicas. Each check of a secret takes 100 ms. */
function host(count: number, resultAt: (address: string) => unknown) {
  let now = 0
  let timers = []
  const clock = {
    now: () => now,
    setTimer: (at, run) => {
      const timer = { at, run }
      timers.push(timer)
      return () => (timers = timers.filter((other) => other !== timer))
    },
  }
  const checked = []
  const heard = new Set()
  const foreign = new ForeignPeers({
    clock,
    address: '127.0.0.1:1',
    isHeard: (address) => heard.has(address),
    forgetHeard() {},
    isStalled: () => false,
    compareSecrets: (address) => {
      checked.push(address)
      return new Promise((resolve) => clock.setTimer(now + 100, () => resolve(resultAt(address))))
    },
  })
  const entries = Array.from({ length: count }, (_, i) => ({
    id: `${i}`,
    text: `127.0.0.1:${7_000 + i}`,
  }))
  const listed = () => foreign.without(entries).length
  listed()
  async function pass(ms: number) {
    for (const end = now + ms; now < end; await null) {
      now += 50
      const due = timers.filter(({ at }) => at <= now)
      timers = timers.filter(({ at }) => at > now)
      for (const { run } of due) run()
    }
  }
  return { checked, heard, entries, listed, pass }
}

describe("the checks of secrets on a host's list", () => {
  for (const count of [30, 300]) {
    it(`are few while ${count} replicas of this project are slow to answer`, async () => {
      const { checked, pass } = host(count, () => 'not-foreign')
      await pass(10_000)
      assert.ok(checked.length <= 10, `${checked.length} checks`)
    })
  }

  it('find a foreign peer among many of this project', async () => {
    const { heard, entries, listed, pass } = host(30, () => ({ foreign: 'x' }))
    for (const { text } of entries.slice(1)) heard.add(text)
    await pass(5_500)
    assert.equal(listed(), 29)
  })

  it('need no pause while they find foreign peers', async () => {
    const { listed, pass } = host(30, () => ({ foreign: 'x' }))
    await pass(2_500)
    assert.equal(listed(), 0)
  })
})
