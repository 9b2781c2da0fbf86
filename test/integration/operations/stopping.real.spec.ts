/**
 * After `stop()` a peer holds nothing and is not ready, even if it could not notify any other peer.
 */
import assert from 'node:assert/strict'
import { lock, queue } from '@quorate/recipes'
import { onEachTransport } from '@quorate/test-support/each-transport'
import {
  bootstrapPeers,
  bytes,
  leaderOf,
  stopAll,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'

onEachTransport('a peer that has stopped', function (transport) {
  this.timeout(60_000)
  let peers: Peer[] = []

  async function start(size: number, options: PeerOptions): Promise<Peer[]> {
    peers = await bootstrapPeers(size, options)
    return peers
  }

  afterEach(async () => await stopAll(peers))

  it('is no longer ready or leader', async () => {
    const [peer] = await start(1, {
      cluster: uniqueCluster('stopping'),
      transport,
      discovery: { lan: false },
    })
    assert.ok(peer !== undefined)
    const { leadership } = peer
    assert.equal(leadership?.isHeld, true)
    await peer.stop()
    await assert.rejects(peer.ready(), { code: 'ERR_QUORATE_STOPPED' })
    assert.equal(leadership?.isHeld, false)
    assert.equal(leadership?.signal.aborted, true)
    assert.equal(peer.leadership, undefined)
  })

  it('ends its session and aborts its signal, even without a majority', async () => {
    const [last, ...others] = await start(3, {
      cluster: uniqueCluster('stopping-alone'),
      transport,
    })
    assert.ok(last !== undefined)
    await stopAll(others)
    const { session } = last.state
    const { signal } = session
    await last.stop()
    assert.equal(session.isHeld, false)
    assert.equal(session.status, 'closed')
    assert.equal(signal.aborted, true)
    assert.equal(signal.reason.code, 'ERR_QUORATE_SESSION_OVER')
  })

  /**
   * An unhandled rejection ends the process, which would count as a crash if the peer had not left
   * yet.
   */
  it('rejects pending calls only after it has given up its vote', async () => {
    const [first, second, third] = await start(3, {
      cluster: uniqueCluster('stopping-told'),
      transport,
    })
    assert.ok(first !== undefined && second !== undefined && third !== undefined)
    const others = [second, third]
    const held = await lock(second, 'a').acquire()
    const work = queue(first, 'work', { capacity: 1 })
    await work.put(bytes('one'))
    const item = await work.take()
    const waiting = lock(first, 'a').acquire()
    // The session ends before this is answered, so the key has no owner.
    const made = first.state.create('/made', bytes('a'), { ephemeral: true })
    const stopped = first.stop()
    const write = async () => {
      // Operations sent before the session closes are applied.
      for (;;) await first.state.set('/a', bytes('a'))
    }
    const lockB = () => lock(first, 'b').acquire()
    const asked = [() => waiting, () => made, lockB, write, () => item.done()]
    const reported = asked.map(async (ask) => {
      await assert.rejects(ask())
      return others.some((peer) => peer.isLeader && !peer.inspect().voters.includes(first.id))
    })
    assert.deepEqual(
      await within('all calls settle', Promise.all(reported)),
      asked.map(() => true),
    )
    await stopped
    await leaderOf(others)
    await held.release()
  })
})
