/** Which of two voters campaigns when the preferred leader returns from a crash. */
import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Bench } from '../support/harness.ts'

const last = { term: 4, index: 10 }
const request = { type: 'pre-vote-request', term: 6, last, priority: 1 }

const leaderless = (voters = ['a', 'b']) =>
  Bench.follower('a', voters, 'b').wait(lanTiming.electionTimeoutMs)
const answersOf = (bench) => bench.sent().map(({ type, granted }) => granted ?? type)

describe('the less preferred of two voters', () => {
  it('campaigns instead of the preferred one', () => {
    assert.deepEqual(answersOf(leaderless().receive('b', request)), [false, 'pre-vote-request'])
  })

  for (const [what, bench, changes] of [
    ['a longer log', () => leaderless(), { last: { term: 4, index: 11 } }],
    ['an equal priority', () => leaderless(), { priority: 0 }],
    ['a third voter', () => leaderless(['a', 'b', 'c']), {}],
    ['a rival that is stopping', () => leaderless().input({ type: 'resign' }), {}],
  ]) {
    it(`supports a candidate with ${what}`, () => {
      assert.deepEqual(answersOf(bench().receive('b', { ...request, ...changes })), [true])
    })
  }

  it('supports the preferred one in the first election', () => {
    const bench = Bench.voter('a', ['a', 'b']).forget()
    assert.deepEqual(answersOf(bench.receive('b', { ...request, term: 5 })), [true])
  })
})
