import assert from 'node:assert/strict'
import { idleAfterMs, viewOf } from '@quorate/inspect'
import { queue } from '@quorate/recipes'
import { createTestCluster } from '@quorate/testing'
import { watchQueues } from '../src/stuck-queues.ts'

describe('the second look at a queue that has not moved', function () {
  this.timeout(60_000)

  for (const isRefreshed of [true, false]) {
    it(isRefreshed ? 'finds that it lacks a worker' : 'finds nothing in an old copy', async () => {
      await using cluster = await createTestCluster({ size: 1 })
      const peer = cluster.peers[0]!
      await queue(peer, 'jobs').text.put('a')
      const refresh = () => cluster.advance(idleAfterMs).then(() => isRefreshed)
      const { signal } = new AbortController()
      const [facts] = await watchQueues(viewOf(peer), ['jobs'], signal, refresh)
      assert.equal(facts?.lacksWorker, isRefreshed)
    })
  }
})
