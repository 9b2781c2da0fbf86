import assert from 'node:assert/strict'
import { PendingSends } from '../../src/routing/pending-sends.ts'

describe('pending sends', () => {
  const message = (n: number) => new Uint8Array([n])

  it('returns the buffered messages for a peer once and in order', () => {
    const sendMembership = new PendingSends()
    sendMembership.hold('a', message(1))
    sendMembership.hold('b', message(2))
    sendMembership.hold('a', message(3))
    assert.deepEqual(sendMembership.take('a'), [message(1), message(3)])
    assert.deepEqual(sendMembership.take('a'), [])
    assert.deepEqual(sendMembership.take('b'), [message(2)])
  })

  it('keeps the newest four messages for each of the 64 most recent peers', () => {
    const sendMembership = new PendingSends()
    for (let n = 0; n < 6; n++) sendMembership.hold('a', message(n))
    for (let n = 0; n < 63; n++) sendMembership.hold(`p${n}`, message(n))
    assert.deepEqual(sendMembership.take('a'), [2, 3, 4, 5].map(message))
    sendMembership.hold('p63', message(0))
    sendMembership.hold('p64', message(0))
    assert.deepEqual(sendMembership.take('p0'), [])
    assert.equal(sendMembership.take('p1').length, 1)
  })
})
