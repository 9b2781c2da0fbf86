import assert from 'node:assert/strict'
import { bytes } from '@quorate/test-support/peers'
import { leaderAmong } from '@quorate/test-support/processes/peer-process'
import { Trio } from '@quorate/test-support/trials/disk-cluster'

describe('three processes on disk', function () {
  this.timeout(90_000)
  let trio: Trio

  beforeEach(() => {
    trio = new Trio()
  })

  afterEach(() => trio.remove())

  it('fail over when the leader is killed, and keep every write when all are killed', async () => {
    await trio.start(0, 1, 2)
    const ids = trio.ids()
    const end = trio.load()
    await trio.acknowledges(20)
    const { leader, term } = await leaderAmong(trio.peers)
    await leader.kill()
    const survivors = trio.peers.filter((peer) => peer !== leader)
    await survivors[0]?.ask('state.set', '/after', bytes('the failover'))
    assert.ok((await leaderAmong(survivors)).term > term)

    await Promise.all(survivors.map((peer) => peer.kill()))
    await end()
    await trio.start(0, 1, 2)
    assert.deepEqual(trio.ids(), ids)
    await trio.hasAll()
    assert.ok(await trio.peer(0).ask('state.get', '/after'))
  })
})
