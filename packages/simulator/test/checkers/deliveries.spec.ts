import assert from 'node:assert/strict'
import { Deliveries } from '../../src/checkers/deliveries.ts'

/** `a` gets one broadcast of `b` and misses the next, at 20. It hears of its own absence at `toldAt`. */
function reportsOf({ toldAt, isAlive }) {
  const [a, b] = ['a', 'b'].map((id) => ({ id, name: id, startedAt: 0, process: { isAlive } }))
  const reports = []
  const world = { now: 0 }
  const deliveries = new Deliveries({
    world,
    runs: () => [a],
    count() {},
    report: (id) => reports.push(id),
  })
  deliveries.onTaking(a, true)
  world.now = 10
  deliveries.onNotice(a, {
    type: 'messages',
    from: 'b',
    bytes: deliveries.add(b, undefined, 8).bytes,
  })
  world.now = 20
  deliveries.add(b, undefined, 8)
  world.now = toldAt
  deliveries.onNotice(a, { type: 'messages-lost', from: 'a' })
  deliveries.onVerdict()
  return reports
}

describe('the checker of deliveries', () => {
  it("accepts a receiver's own absence only for an earlier broadcast of a sender that has ended", () => {
    assert.deepEqual(reportsOf({ toldAt: 30, isAlive: false }), [])
    assert.deepEqual(reportsOf({ toldAt: 15, isAlive: false }), ['D1'])
    assert.deepEqual(reportsOf({ toldAt: 30, isAlive: true }), ['D1'])
  })
})
