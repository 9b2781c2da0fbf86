/** A peer of this release brings the baseline features to a cluster whose voter runs 0.10.0. */
import assert from 'node:assert/strict'
import { lock } from '@quorate/recipes'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { useRelease } from '@quorate/test-support/released'
import { until } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'

const limits = { storeBytes: 8_000, valueBytes: 8_000, transactionBytes: 8_000 }
const secret = 'q0Zr7mJ3u1xT9bVn4cK8sLw2eHf6yAd5'

describe('the baseline features in a cluster of 0.10.0', function () {
  this.timeout(60_000)
  const release = useRelease('0.10.0')
  const peers: Peer[] = []
  let old: Peer

  async function start(create: typeof createPeer, options: PeerOptions): Promise<Peer> {
    const peer = await create({ transport: 'tcp', secret, limits, ...options })
    peers.push(peer)
    await peer.ready()
    return peer
  }

  function join(options: Partial<PeerOptions>): Promise<Peer> {
    const discovery = { lan: false, seeds: [old.address] }
    return start(createPeer, { cluster: old.inspect().cluster.name, discovery, ...options })
  }

  beforeEach(async () => {
    old = await start((await import(release.quorate())).createPeer, {
      cluster: uniqueCluster('baseline'),
      discovery: { lan: false },
      bootstrap: { expect: 1 },
      voters: 1,
    })
  })

  afterEach(() => stopAll(peers.splice(0)))

  it('are enabled by a peer that joins, and do not mark the cluster as reconfigured', async () => {
    await join({})
    await until('the voter has applied them', () => old.features.has('reserve'))
    assert.ok(old.features.has('zookeeper-2') && !old.features.has('reconfigure'))
  })

  it("leave a counter's expiry as 0.10.0 has it, on both replicas", async () => {
    const { state, features } = await join({})
    await state.tryAdd('/n', 1n, { ttlMs: 60_000 })
    const first = state.local.get('/n')?.expiresAt
    await until('an addition has restarted the time', async () => {
      await state.tryAdd('/n', 1n, { ttlMs: 60_000 })
      return state.local.get('/n')?.expiresAt !== first
    })
    assert.equal(features.has('add-keeps-expiry'), false)
    assert.deepEqual(await old.state.get('/n'), await state.get('/n'))
  })

  it("come before an observer's first write, so a full store grants its lock", async () => {
    // A refused write would make 0.10.0 enable the reserve itself.
    await old.state.set('/data', new Uint8Array(limits.storeBytes - 600))
    const observer = await join({ voter: false })
    assert.ok(await observer.state.get('/data'))
    await old.state.sync()
    assert.deepEqual(old.inspect().features, [], 'an observer that reads changes nothing')
    assert.equal(await lock(observer, 'first').run(() => 'granted'), 'granted')
    await assert.rejects(observer.state.set('/more', new Uint8Array(400)), {
      code: 'ERR_QUORATE_STORE_FULL',
    })
  })
})
