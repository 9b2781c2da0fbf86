import assert from 'node:assert/strict'
import { services } from '@quorate/recipes'
import type { Announcement } from '../../src/services/announcement.ts'
import { type Member, SimulatedCluster } from '../support/cluster.ts'
import { createTestCluster } from '../support/test-cluster.ts'

describe('an announcement', () => {
  it('is not listed in the first instruction after a pause that was too long', async () => {
    const cluster = new SimulatedCluster(3, 3)
    const [first] = cluster.members as [Member]
    for (const member of cluster.members) member.start()
    const { peer, process } = first.run ?? assert.fail()
    await cluster.until('there is a session', () => peer.state.session.isHeld)
    let announcement: Announcement | undefined
    process.arrive('stream', async () => {
      announcement = await services(peer, 'api').announce(1)
    })
    await cluster.until('it is listed', () => announcement?.isListed === true)
    process.pause()
    await cluster.run(6_500)
    assert.equal(announcement?.isListed, false)
    process.resume()
    await cluster.until('it is listed again', () => announcement?.isListed === true)
  })

  for (const view of ['consistent', 'available'] as const) {
    it(`is withdrawn from the ${view} view when a shutdown begins, ahead of its drain`, async () => {
      await using cluster = await createTestCluster({ size: 1 })
      const [peer] = cluster.peers
      const api = services(peer, 'api', { view })
      await (await api.announce(0)).withdraw()
      const announcement = await api.announce(1)
      peer.jobs.beginClosing(20_000)
      assert.equal(peer.jobs.withdrawals.size, 1)
      await Promise.all(peer.jobs.withdrawals)
      assert.equal(api.pick(), undefined)
      assert.equal(announcement.signal.reason.code, 'ERR_QUORATE_DRAINING')
      await assert.rejects(api.announce(2), { code: 'ERR_QUORATE_DRAINING' })
      assert.deepEqual(await api.list(), [])
    })
  }

  it('is withdrawn by a plain drain', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const api = services(cluster.peers[0], 'api')
    await api.announce(1)
    await cluster.peers[0].drain()
    await cluster.advance(100)
    assert.deepEqual(await api.list(), [])
  })
})
