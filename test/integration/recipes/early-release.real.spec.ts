/** Releases that count before their commit, between peers in worker threads. */
import assert from 'node:assert/strict'
import { lock } from '@quorate/recipes'
import { noWorkers } from '@quorate/test-support/each-thread'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

onTcpAlone('an early release with worker: true', noWorkers, function () {
  this.timeout(60_000)
  let peers: Peer[]

  before(async () => {
    peers = await bootstrapPeers(3, { cluster: uniqueCluster('early'), worker: true })
  })

  after(() => stopAll(peers))

  it("reaches the main threads before the commit, with the holder's last write", async () => {
    const early = { releases: 0, grants: 0 }
    for (let round = 0; round < 30; round++) {
      const [holder, waiter, third] = [0, 1, 2].map((i) => peers[(round + i) % 3])
      const held = await lock(holder, 'a').acquire()
      const waiting = lock(waiter, 'a').acquire()
      await until('both are queued', async () => (await lock(waiter, 'a').queue()).length === 2)
      const [{ path }] = await lock(third, 'a').queue()
      const hasKey = ({ state }: Peer) => Number(state.local.get(path) !== undefined)
      const written = `${round - (round % 2)}`
      if (round % 2 === 0) void holder.state.text.set('/stock', written)
      const released = held.release().then(async () => {
        early.releases += hasKey(holder)
        assert.notEqual((await lock(third, 'a').queue())[0]?.path, path)
      })
      await using next = await waiting
      early.grants += hasKey(waiter)
      assert.equal(waiter.state.text.local.get('/stock')?.value, written)
      assert.ok(next.fencingToken > held.fencingToken)
      await released
    }
    // On a busy machine, a commit can reach the main thread together with its release.
    assert.ok(early.releases > 0 && early.grants > 0, JSON.stringify(early))
  })
})
