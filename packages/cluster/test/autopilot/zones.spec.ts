import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { ZoneBackoff } from '../../src/autopilot/zones.ts'

/** a and b are in zone 1, and c is in zone 2. Any other voter is in the zone of its number. */
function setUp() {
  const backoff = new ZoneBackoff(lanTiming)
  const change = (sets, facts = {}) => {
    const voterOf = (id) => ({ id, zone: { a: 1, b: 1, c: 2 }[id] ?? id, ...facts })
    for (const ids of sets) backoff.onVoters(ids, voterOf, 0)
  }
  const takeAndLose = (zone, facts) =>
    change(
      [
        ['a', 'b', 'c'],
        ['a', 'b', 'c', zone],
        ['a', 'c', zone],
        ['a', 'c'],
      ],
      facts,
    )
  const waitOf = (zone, since = 0) =>
    [5, 20, 80, 320].find((s) => backoff.hasWaited(zone, since, since + 1_000 * s))
  return { backoff, change, takeAndLose, waitOf }
}

describe('the wait of a zone, in seconds', () => {
  it('grows each time that it loses a vote that it took, and is short again after ten minutes', () => {
    const { takeAndLose, waitOf } = setUp()
    const waits = [1, 2, 3, 4].map(() => {
      takeAndLose(3)
      return waitOf(3)
    })
    assert.deepEqual(waits, [20, 80, 320, 320])
    assert.deepEqual([waitOf(1), waitOf(3, 600_000)], [5, 5])
  })

  it('counts from the loss for a replica that has stayed up', () => {
    const { backoff, takeAndLose } = setUp()
    takeAndLose(3)
    const answers = [19_999, 20_000].map((now) => backoff.hasWaited(3, -1e6, now))
    assert.deepEqual(answers, [false, true])
  })

  it('does not grow by clean stops, or by the loss of a vote that it took from no crowded zone', () => {
    const { change, takeAndLose, waitOf } = setUp()
    for (const facts of [{ hasLeft: true }, { isLeaving: true }]) takeAndLose(3, facts)
    change([
      ['a', 'c', 4],
      ['a', 'c'],
    ])
    assert.deepEqual([waitOf(3), waitOf(4)], [5, 5])
  })

  it('does not grow when the zone has a majority and gives a vote to another', () => {
    const backoff = new ZoneBackoff(lanTiming)
    const voterOf = (id) => ({ id, zone: { a: 1, b: 2, c: 3 }[id[0]] })
    for (const ids of [
      'a1 a2 a3 b1',
      'a1 a2 a3 b1 b2',
      'a1 a2 b1 b2',
      'a1 a2 b1 b2 b3',
      'a1 a2 b1 b2 b3 c1',
      'a1 a2 b1 b2 c1',
    ]) {
      backoff.onVoters(ids.split(' '), voterOf, 0)
    }
    assert.equal(backoff.hasWaited(2, 0, 5_000), true)
  })

  it('is remembered for a bounded number of zones', () => {
    const { takeAndLose, waitOf } = setUp()
    const zones = Array.from({ length: 640 }, (_, i) => i + 3)
    for (const zone of zones) takeAndLose(zone)
    assert.equal(zones.filter((zone) => waitOf(zone) > 5).length, 64)
  })
})
