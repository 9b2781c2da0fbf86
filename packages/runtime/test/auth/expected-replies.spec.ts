import assert from 'node:assert/strict'
import { ExpectedReplies } from '../../src/auth/expected-replies.ts'

function taken(expected: ExpectedReplies, address: string): number {
  let count = 0
  while (expected.take(address)) count++
  return count
}

describe('expected replies', () => {
  it('match the messages sent to an address, up to eight', () => {
    const expected = new ExpectedReplies()
    assert.equal(taken(expected, 'a:1'), 0)
    for (let i = 0; i < 3; i++) expected.add('a:1')
    for (let i = 0; i < 100; i++) expected.add('a:2')
    assert.deepEqual([taken(expected, 'a:1'), taken(expected, 'a:2')], [3, 8])
    assert.equal(taken(expected, 'a:1'), 0)
  })

  it('are tracked for the 4,096 most recently written addresses', () => {
    const expected = new ExpectedReplies()
    for (let i = 0; i < 4_096; i++) expected.add(`a:${i}`)
    expected.add('a:0')
    expected.add('b:1')
    assert.deepEqual(
      [taken(expected, 'a:0'), taken(expected, 'a:1'), taken(expected, 'a:2')],
      [2, 0, 1],
    )
    assert.equal(taken(expected, 'b:1'), 1)
  })
})
