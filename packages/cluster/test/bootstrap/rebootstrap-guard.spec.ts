import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Bench, clusterId, member } from './bench.ts'

const { sessionTimeoutMs } = lanTiming

describe('rebootstrap guard', () => {
  it('waits a session timeout for members of a cluster without voters, and no longer', () => {
    const { guard } = new Bench()
    assert.ok(!guard.mayHold([member('f', { clusterId: undefined, expect: 3 })], 0))
    assert.equal(guard.deadline, undefined)
    assert.ok(guard.mayHold([member('d')], 100))
    assert.equal(guard.deadline, 100 + sessionTimeoutMs)
    assert.ok(guard.mayHold([member('d'), member('e')], 99 + sessionTimeoutMs))
    assert.ok(!guard.mayHold([member('d'), member('e')], 100 + sessionTimeoutMs))
    assert.equal(guard.deadline, undefined, 'nothing is due any more')
  })

  it('does not wait for a member that holds nothing, is leaving or is certainly gone', () => {
    const { guard, crashed } = new Bench()
    crashed.add('crashed')
    const others = [
      member('lost', { isLost: true }),
      member('leaving', { isRetiring: true }),
      member('crashed', {}, 'dead'),
      member('left', {}, 'left'),
      member('me'),
    ]
    assert.ok(!guard.mayHold(others, 0))
    assert.ok(guard.mayHold([...others, member('d')], 0))
    assert.ok(!guard.mayHold(others, 1))
  })

  it('considers promises lost only after a proven crash without a disk', () => {
    const { guard, crashed } = new Bench()
    for (const id of ['a', 'b']) crashed.add(id)
    const others = [member('a', {}, 'dead'), member('b', { isDurable: true }), member('c')]
    assert.deepEqual(guard.ended(others), ['a'])
  })

  it('waits for a member that went silent, because silence does not prove a crash', () => {
    const { guard } = new Bench()
    assert.ok(guard.mayHold([member('d')], 0))
    assert.ok(guard.mayHold([member('d', {}, 'dead')], sessionTimeoutMs - 1))
    assert.ok(!guard.mayHold([member('d', {}, 'dead')], sessionTimeoutMs))
    const voter = new Bench().guard
    assert.ok(!voter.mayHold([member('a', { isVoter: true })], 0))
    assert.ok(voter.mayHold([member('a', { isVoter: true }, 'dead')], 3_000))
  })

  it('searches for remaining members as soon as all candidates are present', () => {
    const searchMs = 2 * lanTiming.probeIntervalMs
    const { guard } = new Bench({ searchesFirst: true })
    const bootstrapOnly = ['d', 'e'].map((id) => member(id, { clusterId: undefined, expect: 3 }))
    assert.ok(!guard.mayHold(bootstrapOnly.slice(1), 0))
    assert.ok(guard.mayHold(bootstrapOnly, 1_000))
    assert.equal(guard.deadline, 1_000 + searchMs)
    assert.ok(!guard.mayHold(bootstrapOnly, 1_000 + searchMs))
    assert.ok(!guard.mayHold(bootstrapOnly.slice(1), 2_000))
    assert.ok(
      guard.mayHold(bootstrapOnly, 3_000),
      'one candidate was gone, and all see each other again',
    )
    assert.ok(!new Bench().guard.mayHold(bootstrapOnly, 0))
  })

  it('searches until all addresses were tried, but not forever', () => {
    const { heartbeatMs, probeIntervalMs } = lanTiming
    const bench = new Bench({ searchesFirst: true })
    const { guard } = bench
    const bootstrapOnly = ['d', 'e'].map((id) => member(id, { clusterId: undefined, expect: 3 }))
    bench.isAsking = true
    assert.ok(guard.mayHold(bootstrapOnly, 0))
    assert.ok(guard.mayHold(bootstrapOnly, 2 * probeIntervalMs))
    assert.equal(guard.deadline, 2 * probeIntervalMs + heartbeatMs)
    assert.ok(guard.mayHold(bootstrapOnly, sessionTimeoutMs - 1))
    assert.equal(guard.deadline, sessionTimeoutMs)
    assert.ok(!guard.mayHold(bootstrapOnly, sessionTimeoutMs))
    assert.ok(!guard.mayHold(bootstrapOnly, sessionTimeoutMs + 1), 'the search does not restart')
  })

  it('waits a bounded time for a name to resolve, then searches', () => {
    const searchMs = 2 * lanTiming.probeIntervalMs
    const { guard } = new Bench({ searchesFirst: true })
    const bootstrapOnly = ['d', 'e'].map((id) => member(id, { clusterId: undefined, expect: 3 }))
    guard.lookUp(false, 0)
    assert.ok(!guard.mayHold(bootstrapOnly.slice(1), 0), 'no peer bootstraps yet')
    assert.ok(guard.mayHold(bootstrapOnly, 1_000))
    assert.equal(guard.deadline, 2 * sessionTimeoutMs)
    guard.lookUp(true, 5_010)
    assert.ok(guard.mayHold(bootstrapOnly, 5_010))
    assert.equal(guard.deadline, 5_010 + searchMs)
    assert.ok(!guard.mayHold(bootstrapOnly, 5_010 + searchMs))
    const { guard: others } = new Bench({ searchesFirst: true })
    others.lookUp(false, 0)
    assert.ok(others.mayHold(bootstrapOnly, 2 * sessionTimeoutMs - 1))
    assert.ok(others.mayHold(bootstrapOnly, 2 * sessionTimeoutMs))
    assert.ok(!others.mayHold(bootstrapOnly, 2 * sessionTimeoutMs + searchMs))
  })

  it('waits for each cluster separately', () => {
    const { guard } = new Bench()
    const before = member('x', { clusterId: clusterId.replaceAll('0', '9') })
    assert.ok(guard.mayHold([before, member('a', { isVoter: true })], 0))
    assert.ok(guard.mayHold([before, member('a', { isVoter: true }, 'dead')], 4_000))
    assert.ok(guard.mayHold([before, member('d')], sessionTimeoutMs))
    assert.equal(guard.deadline, 4_000 + sessionTimeoutMs)
  })

  it('counts from when the last voter was seen, because sessions were extended until then', () => {
    const { guard } = new Bench()
    assert.ok(guard.mayHold([member('d')], 0))
    assert.ok(!guard.mayHold([member('d'), member('a', { isVoter: true })], 10))
    assert.ok(guard.mayHold([member('d'), member('a', { isVoter: true }, 'dead')], 9_000))
    assert.equal(guard.deadline, 9_000 + sessionTimeoutMs)
  })
})
