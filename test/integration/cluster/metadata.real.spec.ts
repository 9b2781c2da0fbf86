/** All members see a peer's metadata, from the start and after every change. */
import assert from 'node:assert/strict'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { type Peer, QuorateError } from 'quorate'

describe('metadata of members', function () {
  this.timeout(30_000)

  let peers: Peer[]

  before(async () => {
    const metadata = { role: 'api' }
    peers = await bootstrapPeers(2, { cluster: uniqueCluster('metadata'), metadata })
  })

  after(() => stopAll(peers))

  it('is known from the start, propagates to all members, and is frozen', async () => {
    // The leader's own tags cause updates too.
    const [a, b] = peers[0].isLeader ? peers.toReversed() : peers
    assert.deepEqual(b.members.get(a.id)?.metadata, { role: 'api' })
    const updates: unknown[] = []
    b.on('member:update', ({ member }) => {
      if (member.id === a.id) updates.push(member.metadata)
    })
    await a.members.setMetadata({ role: 'api', load: 3 })
    assert.deepEqual(a.members.get(a.id)?.metadata, { role: 'api', load: 3 })
    await until('the other one sees it', () => b.members.get(a.id)?.metadata.load === 3)
    assert.deepEqual(updates, [{ role: 'api', load: 3 }])
    assert.ok(Object.isFrozen(b.members.get(a.id)?.metadata))
  })

  it('is rejected if invalid, and nothing changes', async () => {
    const [a] = peers as [Peer]
    const before = a.members.get(a.id)
    await assert.rejects(a.members.setMetadata({ text: 'x'.repeat(600) }), QuorateError)
    assert.deepEqual(a.members.get(a.id), before)
  })

  it('cannot be set on a stopped peer', async () => {
    const [, b] = peers as [Peer, Peer]
    await b.stop()
    const code = 'ERR_QUORATE_STOPPED'
    await assert.rejects(b.members.setMetadata({}), { code })
  })
})
