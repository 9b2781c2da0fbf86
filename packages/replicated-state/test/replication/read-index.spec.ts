import assert from 'node:assert/strict'
import type { ReplicatedStateOptions } from '../../src/index.ts'
import { Bench, sent } from '../support/harness.ts'

function readyLeader(options: Partial<ReplicatedStateOptions> = {}): Bench {
  const leader = new Bench('a', undefined, options)
  leader.lead(1)
  leader.commitAll()
  return leader
}

/** Sends a read request, and says whether the leader answers it, starts a round, or waits. */
function reactionTo(leader: Bench, from: string, term = leader.term): string {
  const effects = leader.receive<'read-request'>(from, { type: 'read-request', id: 7 }, term)
  const [reply] = sent(effects, 'read-reply')
  if (reply !== undefined) return `index ${reply.message.index} to ${reply.to}`
  return effects.some(({ type }) => type === 'confirm') ? 'round' : 'nothing'
}

describe('a read that its request confirms', () => {
  it('is answered at once if the follower and the leader are a majority', () => {
    assert.equal(reactionTo(readyLeader(), 'c'), 'index 2 to c')
  })

  it('needs a round if it comes from a learner or from the leader', () => {
    assert.equal(reactionTo(readyLeader(), 'x'), 'round')
    const effects = readyLeader().step({ type: 'read', id: 1 })
    assert.ok(effects.some(({ type }) => type === 'confirm'))
    assert.ok(!effects.some(({ type }) => type === 'readable'))
  })

  it('waits until the leader has committed an entry of its term', () => {
    const leader = new Bench('a')
    leader.lead(1)
    assert.equal(reactionTo(leader, 'c'), 'nothing')
  })

  it('is ignored if it comes from another term', () => {
    assert.equal(reactionTo(readyLeader(), 'c', 0), 'nothing')
  })

  it('needs a round among four voters', () => {
    const leader = readyLeader()
    leader.step({ type: 'reconfigure', voters: ['a', 'b', 'c', 'x'] })
    leader.commitAll('b')
    leader.commitAll('c')
    assert.equal(leader.state.commitIndex, 3)
    assert.equal(reactionTo(leader, 'c'), 'round')
  })

  it('needs a round until a change of voters is committed, and from a removed voter', () => {
    const leader = readyLeader()
    leader.step({ type: 'reconfigure', voters: ['a', 'b'] })
    assert.equal(reactionTo(leader, 'b'), 'round')
    leader.commitAll('b')
    leader.confirmAll()
    assert.equal(reactionTo(leader, 'b'), 'index 3 to b')
    assert.equal(reactionTo(leader, 'c'), 'round')
  })
})
