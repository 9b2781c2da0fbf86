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

  it('wait for their commit, until the last old peer has gone', async () => {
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
  })

  it('let an old peer join and apply a log with early releases, and then wait again', async () => {
    const options = { cluster: uniqueCluster('releases'), secret, transport: 'tcp' }
    const founding = { ...options, bootstrap: { expect: 3 } }
    const peer = await createPeer({ ...founding, discovery: { lan: false } })
    const discovery = { lan: false, seeds: [peer.address] }
    peers.push(peer)
    for (let i = 0; i < 2; i++) peers.push(await createPeer({ ...founding, discovery }))
    await Promise.all(peers.map((one) => one.ready()))
    let token = 0n
    const isKeyLeft = async () => {
      token = await lock(peer, 'a').run((held) => held.fencingToken)
      return peer.state.local.children('/recipes/locks/a').names.length > 0
    }
    for (let i = 0; i < 10; i++) await until('a release ends before its commit', isKeyLeft, 30_000)

    const former = await import(release.quorate())
    const old = await former.createPeer({ ...options, discovery })
    peers.push(old)
    await old.ready()
    const oldLock = (await import(release.recipes())).lock(old, 'a')
    await peer.state.text.set('/after', 'the releases')
    assert.deepEqual(await oldLock.queue(), [])
    assert.deepEqual(old.state.cursor, peer.state.cursor)
    assert.ok((await oldLock.run((held) => held.fencingToken)) > token)
    for (let i = 0; i < 10; i++) {
      assert.equal(await isKeyLeft(), false)
      assert.equal(await oldLock.tryRun(() => 'free'), 'free')
    }
  })
})
