/** The `AsyncLocalStorage` store that the application's functions see. */
import assert from 'node:assert/strict'
import { AsyncLocalStorage } from 'node:async_hooks'
import { once } from 'node:events'
import { leaderElection, lock, queue, scheduler, services, shards } from '@quorate/recipes'
import { createTestCluster } from '../support/test-cluster.ts'

const user = new AsyncLocalStorage()

const lasting =
  (note) =>
  ({ signal }) =>
    note() && once(signal, 'abort')

const starts = {
  'queue handler': (peer, note) => {
    queue(peer, 'a').text.process(note)
    return queue(peer, 'a').text.put('x')
  },
  schedule: (peer, run) => scheduler(peer, 'a', { schedule: { every: 3_600_000 }, run }).trigger(),
  'health check': (peer, check) => services(peer, 'a').announce({}, { health: { check } }),
  election: (peer, note) => void leaderElection(peer, 'a').run(lasting(note)),
  shard: (peer, note) => void shards(peer, 'a', { count: 1 }).run(lasting(note)),
  'function of whileLeading': (peer, note) => void peer.whileLeading(lasting(note)),
}

describe('the async context of a job', () => {
  for (const [kind, start] of Object.entries(starts)) {
    it(`is clean in a ${kind} that a request has started`, async () => {
      await using cluster = await createTestCluster({ size: 1 })
      const seen = []
      await user.run('ada', async () => {
        await start(cluster.peers[0], () => seen.push(user.getStore()) > 0)
        assert.equal(user.getStore(), 'ada')
      })
      await cluster.until(() => seen.length > 0)
      assert.deepEqual(new Set(seen), new Set([undefined]))
    })
  }

  it("is the caller's under a lock", async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const run = (name) =>
      user.run(name, () => lock(cluster.peers[0], 'a').run(() => user.getStore()))
    assert.deepEqual(await Promise.all([run('ada'), run('bob')]), ['ada', 'bob'])
  })
})
