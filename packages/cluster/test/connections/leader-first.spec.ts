import assert from 'node:assert/strict'
import { lanTiming, wanTiming } from '@quorate/kernel'
import { LeaderFirst } from '../../src/connections/leader-first.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

const clusterId = 'ab'.repeat(16)

/** A joiner that has found the leader `a`, beside the voters `b` and `c`. */
function joiner({ timing = lanTiming, hasUrgentWork = false, lifelines = undefined } = {}) {
  const seen = { dials: [], probes: [], isDeferred: false }
  const component = new LeaderFirst(
    {
      id: 'joiner',
      timing,
      localStatus: { clusterId },
      election: { leader: 'a' },
      state: { configuration: { voters: ['a', 'b', 'c'] } },
      load: { hasUrgentWork },
      connections: {
        isDirect: () => true,
        demand: (voter) => seen.dials.push(voter),
        sendAdminDirectly: (voter) => seen.probes.push(voter),
      },
      context: {
        statusChanged() {},
        to: (_, { isDeferred }) => Object.assign(seen, { isDeferred }),
      },
    },
    lifelines,
  )
  const tags = encodeTags({ ...decodeTags(new Uint8Array()), clusterId, isSteadyLeader: true })
  component.onStatus([{ id: 'a', status: 'alive', tags }], 0)
  const lock = (now) => {
    const operation = { type: 'create', path: '/lock', ephemeral: true }
    component.onInput({ type: 'operate', operations: [{ operation }] }, now)
    component.work(now)
  }
  const answer = (voter, now) => {
    component.onMessage(voter, { type: 'admin', message: { linkProbe: { isAnswer: true } } })
    component.work(now)
  }
  return { component, seen, lock, answer }
}

describe('the first lock of a joiner', () => {
  it('waits until a majority of the voters has answered', () => {
    const { seen, lock, answer } = joiner()
    lock(0)
    answer('a', 1)
    assert.equal(seen.isDeferred, true)
    answer('b', 2)
    assert.equal(seen.isDeferred, false)
  })

  it('also waits for the lifelines to a majority', () => {
    const opening = new Set(['b', 'c'])
    const lifelines = { awaits: (voter) => opening.has(voter) }
    const { component, seen, lock, answer } = joiner({ lifelines })
    lock(0)
    for (const voter of ['a', 'b', 'c']) answer(voter, 1)
    assert.equal(seen.isDeferred, true)
    opening.delete('c')
    component.work(2)
    assert.equal(seen.isDeferred, false)
  })

  for (const [name, timing, count, waitMs] of [
    ['lan', lanTiming, 9, 500],
    ['wan', wanTiming, 13, 3_600],
  ]) {
    it(`probes a silent voter ${count} times with '${name}', however many locks follow`, () => {
      for (const lockEveryMs of [10_000, 10, 1]) {
        const { component, seen, lock, answer } = joiner({ timing })
        lock(0)
        answer('a', 0)
        assert.equal(component.deadline(), 10)
        for (let now = 1; now < 10_000; now++) {
          if (now % lockEveryMs === 0) lock(now)
          else component.work(now)
          assert.equal(seen.isDeferred, now < waitMs)
        }
        const probesTo = (voter) => seen.probes.filter((one) => one === voter).length
        assert.deepEqual(['a', 'b', 'c'].map(probesTo), [1, count, count])
        assert.equal(component.deadline(), undefined)
      }
    })
  }

  it('only dials the voters during a wave of joins or after a failover', () => {
    const { seen, lock } = joiner({ hasUrgentWork: true })
    lock(0)
    assert.deepEqual(seen, { dials: ['a', 'b', 'c'], probes: [], isDeferred: false })
  })
})
