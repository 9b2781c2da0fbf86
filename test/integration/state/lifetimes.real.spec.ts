/** `set` with `ephemeral` or `ttlMs`, on real peers. */
import assert from 'node:assert/strict'
import { onEachThread } from '@quorate/test-support/each-thread'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer } from 'quorate'

onEachThread('set with a lifetime', function (worker) {
  this.timeout(120_000)
  const peers: Peer[] = []
  afterEach(() => stopAll(peers.splice(0)))

  it('registers peers that start together, and a successor keeps the key that it took over', async () => {
    const cluster = uniqueCluster('lifetimes')
    async function register(name: string): Promise<Peer> {
      const peer = await createPeer({
        cluster,
        name: `${name}-${peers.length}`,
        bootstrap: 'auto',
        worker,
      })
      peers.push(peer)
      await new Promise((resolve) => {
        peer.on('session:open', () =>
          resolve(peer.state.text.set(`/online/${name}`, peer.id, { ephemeral: true })),
        )
      })
      await peer.ready()
      return peer
    }
    const [a, , old] = await Promise.all([register('a'), register('b'), register('c')])
    const next = await register('c')
    await old.stop()
    assert.deepEqual((await a.state.children('/online')).names, ['a', 'b', 'c'])
    assert.equal(a.state.ownerOf('/online/c'), next.id)

    const steps = next.state.json.transaction().set('/timed', 1, { ttlMs: 600_000 })
    await steps.set('/owned', 2, { ephemeral: true }).commit()
    await next.stop()
    assert.deepEqual((await a.state.children('/')).names, ['online', 'timed'])
    assert.deepEqual(a.state.local.children('/online').names, ['a', 'b'])
    assert.equal(a.state.local.get('/timed')?.ttlMs, 600_000)
  })
})
