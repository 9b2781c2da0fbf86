import assert from 'node:assert/strict'
import { createTestCluster } from '@quorate/testing'

describe('a peer that a test cluster adds with the highest priority', function () {
  this.timeout(30_000)

  for (const size of [1, 3]) {
    it(`takes over from a cluster of ${size}, whose sessions go on`, async () => {
      await using cluster = await createTestCluster({ size })
      const former = await cluster.leader()
      await former.state.create('/held', new Uint8Array(), { ephemeral: true })
      const highest = await cluster.addPeer({ priority: 1 })
      await cluster.advance(8_000)
      assert.deepEqual([highest.isLeader, highest.quorum.voters.length], [true, size])
      assert.ok(await highest.state.get('/held'))
    })
  }
})
