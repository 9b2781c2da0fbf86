import assert from 'node:assert/strict'
import { HeldFrames } from '../../src/connections/held-frames.ts'

describe('the frames of a peer that is cut off', () => {
  function cutOff() {
    const membership = { isCutOff: true }
    const sent = []
    const push = ({ to, bytes }) => sent.push(`${to}${bytes.length}`)
    const held = new HeldFrames(membership, { push, noteNews() {} })
    held.send('a', new Uint8Array(1))
    held.send('b', new Uint8Array(2))
    held.work()
    assert.deepEqual(sent, [])
    return { membership, sent, held }
  }

  it('leave when a member is heard, before any later frame', () => {
    const { membership, sent, held } = cutOff()
    membership.isCutOff = false
    held.send('a', new Uint8Array(3))
    assert.deepEqual(sent, ['a1', 'b2', 'a3'])
    assert.equal(held.dueAt(0), undefined)
  })

  it('are lost with their link', () => {
    const { membership, sent, held } = cutOff()
    held.onClosed('a')
    membership.isCutOff = false
    held.work()
    assert.deepEqual(sent, ['b2'])
  })

  it('take at most a mebibyte', () => {
    const { sent, held } = cutOff()
    for (let i = 0; i < 1_000; i++) held.send('a', new Uint8Array(2 ** 14))
    assert.ok(sent.length >= 1_002 - 64)
  })
})
