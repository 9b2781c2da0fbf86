import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { lock } from '@quorate/recipes'
import { createTestCluster, type TestCluster } from '@quorate/testing'

const value = new Uint8Array([1])

async function rolesOf(cluster: TestCluster): Promise<[leader: Peer, first: Peer, second: Peer]> {
  const leader = await cluster.leader()
  return [leader, ...cluster.peers.filter((peer) => peer !== leader)] as [Peer, Peer, Peer]
}

describe('a test cluster', () => {
  for (const size of [1, 2, 3, 7]) {
    it(`of ${size} is ready and replicates a write`, async () => {
      await using cluster = await createTestCluster({ size })
      const { peers } = cluster
      assert.equal(peers.length, size)
      assert.equal(peers.filter((peer) => peer.isLeader).length, 1)
      await peers[0]?.state.set('/a', value)
      for (const peer of peers) assert.deepEqual((await peer.state.get('/a'))?.value, value)
    })
  }

  it('opens no socket, and leaves no timer even with faults active', async () => {
    await new Promise((resolve) => setImmediate(resolve))
    const resources = () => process.getActiveResourcesInfo().filter((one) => one !== 'Immediate')
    const before = resources()
    const cluster = await createTestCluster()
    assert.deepEqual(resources().sort(), [...before, 'Timeout'].sort())
    const [leader, first] = await rolesOf(cluster)
    cluster.pause(leader)
    cluster.partition(first)
    const writes = [leader, first].map((peer) => assert.rejects(peer.state.set('/a', value)))
    await cluster.advance(1_000)
    await cluster.dispose()
    await Promise.all(writes)
    assert.deepEqual(resources(), before)
    await assert.rejects(cluster.advance(1), { code: 'ERR_QUORATE_STOPPED' })
  })

  it("frees a crashed leader's lock by crash evidence, without a fatal event", async () => {
    await using cluster = await createTestCluster()
    const [leader, first] = await rolesOf(cluster)
    const events: string[] = []
    leader.on('fatal', () => events.push('fatal'))
    first.on('member:leave', () => events.push('leave'))
    const held = await lock(leader, 'a').acquire()
    const waiting = lock(first, 'a').acquire()
    await cluster.crash(leader)
    assert(held.signal.aborted)
    const next = await cluster.leader()
    assert((await waiting).fencingToken > held.fencingToken)
    assert.equal(next.inspect().marks['crash-expired'], 1)
    assert.deepEqual(events, [])
  })

  it('lets a paused holder lose its lock, with no signal to tell it', async () => {
    await using cluster = await createTestCluster()
    const [, first, second] = await rolesOf(cluster)
    const held = await lock(first, 'a').acquire()
    cluster.pause(first)
    await cluster.advance(2_000)
    assert.equal(await lock(second, 'a').tryAcquire(), undefined)
    await cluster.advance(4_000)
    assert((await lock(second, 'a').tryAcquire())?.isHeld)
    assert.deepEqual(
      [held.signal.aborted, first.state.session.isHeld, held.isHeld],
      [false, false, false],
    )
    cluster.resume(first)
    await cluster.until(() => first.state.session.isHeld)
  })

  it('commits nothing on a paused sole voter', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    const peer = await cluster.leader()
    cluster.pause(peer)
    const write = peer.state.set('/a', value)
    await cluster.advance(100)
    assert.equal(peer.state.local.get('/a'), undefined)
    cluster.resume(peer)
    await write
  })

  it('elects on the majority side of a partition, and rejoins after a long one', async () => {
    await using cluster = await createTestCluster()
    const [old] = await rolesOf(cluster)
    cluster.partition(old)
    const leader = await cluster.leader()
    assert.notEqual(leader, old)
    await leader.state.set('/a', value)
    await cluster.advance(60_000)
    assert.equal(old.quorum.isAvailable, false)
    assert.equal(old.state.local.get('/a'), undefined)
    cluster.heal()
    await cluster.until(() => old.state.local.get('/a') && old.state.session.isHeld)
  })

  for (const [size, role] of [
    [3, 'follower'],
    [3, 'leader'],
    [2, 'follower'],
    [1, 'leader'],
  ] as const) {
    it(`expires only the session of a ${role} among ${size}`, async () => {
      await using cluster = await createTestCluster({ size })
      const [leader, follower] = await rolesOf(cluster)
      const target = role === 'leader' ? leader : follower
      const held = await Promise.all(cluster.peers.map((peer) => lock(peer, peer.name).acquire()))
      await cluster.expireSession(target)
      assert.deepEqual(
        held.map(({ signal }) => signal.aborted),
        cluster.peers.map((peer) => peer === target),
      )
      assert((await lock(target, target.name).tryAcquire())?.isHeld)
    })
  }

  it("moves a paused holder's lock sooner with the timing 'datacenter'", async () => {
    await using cluster = await createTestCluster({ timing: 'datacenter' })
    const [leader, first, second] = await rolesOf(cluster)
    await lock(first, 'a').acquire()
    cluster.pause(first)
    await cluster.advance(1_500)
    const held = await lock(second, 'a').tryAcquire()
    assert.equal(held?.isHeld, true)
    await cluster.expireSession(second)
    assert.equal(held?.isHeld, false)
    assert.equal(leader.features.has('safety-period'), true)
  })

  it('expires the session of a paused peer', async () => {
    await using cluster = await createTestCluster()
    const [leader, first] = await rolesOf(cluster)
    await first.state.create('/a', value, { ephemeral: true })
    cluster.pause(first)
    await cluster.expireSession(first)
    assert.equal(await leader.state.get('/a'), undefined)
  })

  it('adds a peer that has the state, after another has stopped gracefully', async () => {
    await using cluster = await createTestCluster()
    const [leader, first] = await rolesOf(cluster)
    await leader.state.set('/a', value)
    await first.stop()
    const added = await cluster.addPeer({ name: 'new' })
    assert.equal(cluster.peers[3]?.name, 'new')
    assert.deepEqual(added.state.local.get('/a')?.value, value)
  })

  it('adds an observer, which never votes', async () => {
    await using cluster = await createTestCluster({ size: 2 })
    const observer = await cluster.addPeer({ voter: false })
    await cluster.advance(15_000)
    assert(observer.state.session.isHeld)
    assert(!observer.inspect().voters.includes(observer.id))
  })

  it('does not count a blocked event loop as time', async () => {
    await using cluster = await createTestCluster({ timing: 'local' })
    const leader = await cluster.leader()
    const { term } = leader
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 250)
    assert(leader.isLeader)
    await cluster.advance(500)
    assert.equal(leader.term, term)
  })

  it('says what each peer is doing when a wait fails', async () => {
    await using cluster = await createTestCluster({ timing: 'local' })
    const [leader, first] = await rolesOf(cluster)
    cluster.pause(first)
    await cluster.crash(leader)
    const { message } = await cluster.leader().then(() => assert.fail(), Object)
    for (const part of ['for a leader', 'has ended', 'is paused', 'has no leader']) {
      assert(message.includes(part), message)
    }
  })

  it('refuses wrong arguments', async () => {
    const refusal = { code: 'ERR_QUORATE_OPTION' }
    for (const options of [{ size: 0 }, { size: '3' }, { worker: true }, { timing: 'slow' }]) {
      await assert.rejects(createTestCluster(options as never), refusal)
    }
    await using cluster = await createTestCluster({ size: 1 })
    const peer = await cluster.leader()
    assert.throws(() => cluster.pause(0 as never), refusal)
    assert.throws(() => cluster.partition(), refusal)
    assert.throws(() => cluster.partition(peer, [peer]), refusal)
    await assert.rejects(cluster.advance(Number.NaN), refusal)
    await assert.rejects(
      cluster.until(async () => false),
      refusal,
    )
  })
})
