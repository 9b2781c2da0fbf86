import assert from 'node:assert/strict'
import { ZoneFailures } from '../../src/autopilot/zones.ts'
import { memberWith, partsWith } from '../builder.ts'

function setUp() {
  const members = new Map()
  const failures = new ZoneFailures(
    partsWith({ membership: { members: () => [...members.values()] } }),
  )
  const set = (id, status, { zone = 1, now = 0 } = {}) => {
    members.set(id, memberWith(id, { zone }, { status }))
    failures.onMember(members.get(id), now)
  }
  const fail = (options) => {
    for (const status of ['alive', 'dead']) for (const id of ['x', 'y']) set(id, status, options)
  }
  return { failures, set, fail }
}

describe('the wait of a zone', () => {
  it('grows from its second outage on, and is short again after ten quiet minutes', () => {
    const { failures, fail } = setUp()
    const waits = [1, 2, 3, 4, 5].map(() => {
      fail()
      return failures.waitMs(1, 0)
    })
    assert.deepEqual(waits, [5_000, 20_000, 80_000, 320_000, 320_000])
    assert.deepEqual([failures.waitMs(2, 0), failures.waitMs(1, 600_000)], [5_000, 5_000])
  })

  it('ignores clean stops, and crashes that leave a member in the zone', () => {
    const { failures, set } = setUp()
    for (let i = 0; i < 5; i++) for (const status of ['alive', 'left']) set('x', status)
    set('x', 'alive')
    for (let i = 0; i < 5; i++) for (const status of ['alive', 'dead']) set('y', status)
    assert.equal(failures.waitMs(1, 0), 5_000)
  })

  it('is remembered for a bounded number of zones', () => {
    const { failures, fail } = setUp()
    const zones = Array.from({ length: 640 }, (_, i) => i + 1)
    for (const zone of zones.flatMap((one) => [one, one])) fail({ zone })
    assert.equal(zones.filter((zone) => failures.waitMs(zone, 0) > 5_000).length, 64)
  })
})
