import assert from 'node:assert/strict'
import type { Peer } from 'quorate'
import { serveDashboard } from 'quorate/dashboard'
import { createTestCluster } from 'quorate/testing'
import { act, token } from './client.ts'

async function makeLeader(serving: Peer, { id }: Peer) {
  await using server = await serveDashboard(serving, { token })
  return await act(server.url, { type: 'transfer', peer: id })
}

describe('Dashboard: "Make leader"', () => {
  it('works on a follower, for another voter and for itself', async () => {
    await using cluster = await createTestCluster()
    const leader = await cluster.leader()
    const [serving, other] = cluster.peers.filter((one) => one !== leader) as [Peer, Peer]
    for (const next of [other, serving]) {
      const { status, text } = await makeLeader(serving, next)
      assert.equal(status, 200, text)
      assert.equal(await cluster.leader(), next)
    }
  })

  it('works on an observer', async () => {
    await using cluster = await createTestCluster()
    const leader = await cluster.leader()
    const next = cluster.peers.find((one) => one !== leader) as Peer
    const { status, text } = await makeLeader(await cluster.addPeer({ voter: false }), next)
    assert.equal(status, 200, text)
    assert.equal(await cluster.leader(), next)
  })
})
