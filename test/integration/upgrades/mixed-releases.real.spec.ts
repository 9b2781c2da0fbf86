/** A lock's release waits for its commit while a peer of 0.11.0 remains. */
import assert from 'node:assert/strict'
import { lock } from '@quorate/recipes'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { useRelease } from '@quorate/test-support/released'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

const secret = 'Hc6mW2rT9xLq4VbN7dKs1ZyF5gJp8AeU'

describe('releases of locks beside release 0.11.0', function () {
  this.timeout(60_000)
  const release = useRelease('0.11.0')
  const peers: Peer[] = []

  afterEach(() => stopAll(peers.splice(0)))

  it('wait for their commit, except while no old peer has a session', async () => {
    const options = { cluster: uniqueCluster('releases'), secret, transport: 'tcp' }
    const former = await import(release.quorate())
    const old = await former.createPeer({
      ...options,
      discovery: { lan: false },
      bootstrap: { expect: 1 },
      voters: 3,
    })
    peers.push(old)
    const discovery = { lan: false, seeds: [old.address] }
    for (let i = 0; i < 3; i++) peers.push(await createPeer({ ...options, discovery }))
    await Promise.all(peers.map((one) => one.ready()))
    await until('three peers vote', () => old.quorum.voters.length === 3, 30_000)
    const peer = peers[1]
    const oldLock = (await import(release.recipes())).lock(old, 'a')
    const isKeyLeft = async () => {
      await lock(peer, 'a').run(() => {})
      return peer.state.local.children('/recipes/locks/a').names.length > 0
    }

    for (let i = 0; i < 10; i++) {
      assert.equal(await isKeyLeft(), false)
      assert.equal(await oldLock.tryRun(() => 'free'), 'free')
    }

    await old.leave()
    await until('a release ends before its commit', isKeyLeft, 30_000)
    assert.equal(peer.features.has('early-release'), false)

    // Another old peer joins, and applies the entries with the flag that it does not know.
    for (let i = 0; i < 10; i++) await isKeyLeft()
    const token = await lock(peer, 'a').run((held) => held.fencingToken)
    const seeds = [peer.address]
    const late = await former.createPeer({ ...options, discovery: { lan: false, seeds } })
    peers.push(late)
    await late.ready()
    const lateLock = (await import(release.recipes())).lock(late, 'a')
    await peer.state.text.set('/after', 'the releases')
    assert.deepEqual(await lateLock.queue(), [])
    assert.deepEqual(late.state.cursor, peer.state.cursor)
    assert.ok((await lateLock.run((held) => held.fencingToken)) > token)
    for (let i = 0; i < 10; i++) {
      assert.equal(await isKeyLeft(), false)
      assert.equal(await lateLock.tryRun(() => 'free'), 'free')
    }
  })
})
