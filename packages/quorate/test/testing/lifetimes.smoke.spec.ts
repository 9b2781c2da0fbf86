/** `set` with `ephemeral` or `ttlMs`, on simulated time. */
import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { createTestCluster, type TestCluster } from '@quorate/testing'

const ephemeral = { ephemeral: true }

describe('set with a lifetime', () => {
  let cluster: TestCluster
  let leader: Peer
  let first: Peer
  let second: Peer

  beforeEach(async () => {
    cluster = await createTestCluster({ limits: { storeBytes: 50_000 } })
    leader = await cluster.leader()
    ;[first, second] = cluster.peers.filter((peer) => peer !== leader) as [Peer, Peer]
  })
  afterEach(() => cluster.dispose())

  const read = async (path: string) => (await leader.state.text.get(path))?.value

  it('renews a key, also if nothing but a jump of the clock lies between two sets', async () => {
    await using sole = await createTestCluster({ size: 1 })
    const { text } = sole.peers[0].state
    await sole.advance(60_000)
    for (let i = 0; i < 5; i++) {
      assert.equal((await text.set('/beat', '1', { ttlMs: 60_000 })).version, i + 1)
      await sole.advance(40_000)
    }
  })

  it('takes a key over as one update, and the key ends only with its new owner', async () => {
    const watch = leader.state.text.watch('/a')
    await first.state.text.create('/a', 'old', ephemeral)
    await second.state.text.set('/a', 'new', ephemeral)
    await cluster.expireSession(first)
    await second.state.text.set('/a', 'again', ephemeral)
    await cluster.crash(second)
    const seen: string[] = []
    for await (const batch of watch) {
      assert.ok(batch.type === 'changes')
      seen.push(...batch.changes.map(({ type, value, version }) => `${type} ${value} ${version}`))
      if (seen.length === 4) break
    }
    assert.deepEqual(seen, ['create old 1', 'update new 2', 'update again 3', 'delete again 3'])
  })

  it('leaves no permanent key if it is sent in the next session', async () => {
    await first.state.text.set('/a', 'idle', ephemeral)
    cluster.partition(first)
    await cluster.advance(7_000)
    const late = first.state.text.set('/a', 'busy', ephemeral)
    cluster.heal()
    await cluster.advance(10_000)
    assert.equal((await late).version, 1)
    await first.stop()
    assert.equal(await read('/a'), undefined)
  })

  it('replaces a TTL with an owner, an owner with a TTL, and one TTL with another', async () => {
    const { text } = first.state
    await text.set('/a', '1', { ttlMs: 60_000 })
    await text.set('/a', '2', ephemeral)
    await cluster.advance(120_000)
    assert.equal((await text.set('/a', '3', { ttlMs: 60_000 })).version, 3)
    await text.set('/a', '4', { ttlMs: 3_600_000 })
    await first.stop()
    await cluster.advance(3_500_000)
    assert.equal(await read('/a'), '4')
    await cluster.advance(200_000)
    assert.equal(await read('/a'), undefined)
  })

  it('takes a key from a lease', async () => {
    const lease = await first.state.lease({ timeoutMs: 60_000 })
    await first.state.text.create('/a', 'leased', { lease })
    await second.state.text.set('/a', 'own', ephemeral)
    await lease.release()
    assert.equal(await read('/a'), 'own')
  })

  it('gives a key with children a TTL, but no owner', async () => {
    const { text } = first.state
    const refusal = { code: 'ERR_QUORATE_EPHEMERAL_PARENT' }
    await text.create('/a', 'container', { container: true })
    await text.set('/a/b', '1', ephemeral)
    await assert.rejects(text.set('/a', '2', ephemeral), refusal)
    await assert.rejects(text.set('/a/b/c', '2', { ttlMs: 60_000 }), refusal)
    await text.set('/a', 'timed', { ttlMs: 60_000 })
    await text.delete('/a/b')
    assert.equal(await read('/a'), 'timed')
  })

  it('uses the reserve of a full store only for an ephemeral key, and a refusal keeps the owner', async () => {
    await leader.state.set('/data', new Uint8Array(49_400))
    await first.state.text.set('/a', '1', ephemeral)
    const grown = second.state.text.set('/a', 'longer', { ttlMs: 60_000 })
    await assert.rejects(grown, { code: 'ERR_QUORATE_STORE_FULL' })
    await first.stop()
    assert.equal(await read('/a'), undefined)
  })

  it('refuses options that contradict each other, and enables nothing for a plain set', async () => {
    for (const options of [
      { ephemeral: true, ifVersion: 0 },
      { ttlMs: 1, ifVersion: 1 },
      { ephemeral: true, ttlMs: 1 },
      { ttlMs: 0 },
    ]) {
      await assert.rejects(first.state.json.set('/a', 1, options), { code: 'ERR_QUORATE_OPTION' })
    }
    await first.state.json.set('/a', 1, { ephemeral: false, ttlMs: undefined, ifVersion: 0 })
  })
})
