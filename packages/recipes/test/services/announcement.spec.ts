/** The state that an announcement reports before it has received any message. */
import assert from 'node:assert/strict'
import { services } from '@quorate/recipes'
import type { Announcement } from '../../src/services/announcement.ts'
import { type Member, SimulatedCluster } from '../support/cluster.ts'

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
})
