import assert from 'node:assert/strict'
import { PassThrough } from 'node:stream'
import { internalsOf } from '@quorate/peer/internal'
import { createTestCluster } from '@quorate/testing'
import { join, noQuorumFailure } from '../../src/connection/join.ts'
import { Output } from '../../src/terminal/output.ts'

/** Joins with a timeout far below the 30 steps of the copy. The copy stalls after `lastStep`. */
async function joinWhileCopying(lastStep: number) {
  await using cluster = await createTestCluster()
  const peer = await cluster.addPeer({ voter: false })
  let done = 0
  Object.defineProperty(peer.state.session, 'isHeld', { get: () => done === 30 })
  Object.defineProperty(internalsOf(peer)?.copies.own(), 'copyProgress', {
    get: () => {
      done = Math.min(done + 1, lastStep)
      return { phase: 'receiving', done, total: 30 }
    },
  })
  const output = new Output(new PassThrough(), new PassThrough())
  const hasJoined = await join(peer, { timeoutMs: 1, signal: new AbortController().signal, output })
  return { hasJoined, message: noQuorumFailure(peer).message }
}

describe('joining a cluster with a large store', function () {
  this.timeout(30_000)

  it('outlasts the timeout while the copy gets further', async () => {
    assert.equal((await joinWhileCopying(30)).hasJoined, true)
  })

  it('ends when the copy stalls, and says so', async () => {
    const { hasJoined, message } = await joinWhileCopying(3)
    assert.equal(hasJoined, false)
    assert.match(message, /the copy of the store has stalled at .*3 B of 30 B/)
  })
})
