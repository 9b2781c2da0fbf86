import assert from 'node:assert/strict'
import { Bench, member } from './bench.ts'

describe('loss detector', () => {
  it('releases everything and announces it when a majority of voters crashed and there is no leader', () => {
    const bench = new Bench()
    bench.crashed.add('a')
    assert.deepEqual(bench.asked(), [])
    bench.election.leader = 'c'
    bench.crashed.add('b')
    assert.deepEqual(bench.asked(), [], 'there is a leader, so the evidence is wrong')
    bench.election.leader = undefined
    assert.deepEqual(bench.asked(), ['lost', 'status'])
    assert.ok(bench.localStatus.isLost)
    assert.deepEqual(bench.asked(), [], 'once')
    bench.crashed.delete('b')
    assert.deepEqual(bench.asked(), ['status'], 'it is back')
    assert.ok(!bench.localStatus.isLost)
  })

  it('keeps what it holds while a live voter is missing from its lagging log', () => {
    const bench = new Bench()
    for (const voter of ['a', 'b']) bench.crashed.add(voter)
    bench.members.push(member('d', { isVoter: true }))
    assert.deepEqual(bench.asked(), [])
    bench.members[0] = member('d', { isVoter: true }, 'dead')
    assert.deepEqual(bench.asked(), ['lost', 'status'])
  })

  it('announces that it holds nothing once its session expires, even without evidence', () => {
    const bench = new Bench()
    bench.state.session = undefined
    bench.asked()
    assert.ok(bench.localStatus.isLost)
  })

  it('keeps what it holds in a cluster with disk storage, whose voters come back', () => {
    const bench = new Bench({ isDurable: true })
    for (const voter of ['a', 'b', 'c']) bench.crashed.add(voter)
    assert.deepEqual(bench.asked(), [])
  })
})
