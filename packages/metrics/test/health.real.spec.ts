import assert from 'node:assert/strict'
import { createPeer } from '@quorate/peer'
import { createTestCluster } from '@quorate/testing'
import { type HealthChecks, type HttpHandler, healthChecks } from '../src/index.ts'

async function statusCodeOf(handler: HttpHandler): Promise<number> {
  let statusCode = 0
  const writeHead = (code: number) => {
    statusCode = code
  }
  await handler(undefined, { headersSent: false, writeHead, end: JSON.parse })
  return statusCode
}

/** The status, and the status codes of liveness and readiness. */
async function answersOf({ check, liveness, readiness }: HealthChecks): Promise<unknown[]> {
  const [{ status }, ...codes] = await Promise.all([
    check(),
    statusCodeOf(liveness),
    statusCodeOf(readiness),
  ])
  return [status, ...codes]
}

describe('health checks', function () {
  // The first peer loads the network stack, which takes seconds from the sources.
  this.timeout(30_000)

  it('say live but not ready before the peer has joined', async () => {
    await using peer = await createPeer({ cluster: 'health', discovery: { lan: false } })
    assert.deepEqual(await answersOf(healthChecks(peer)), ['starting', 200, 503])
  })

  it('keep passing without a quorum, unless readiness requires one', async () => {
    await using cluster = await createTestCluster()
    const peer = await cluster.leader()
    const [usual, strict] = [healthChecks(peer), healthChecks(peer, { requireQuorum: true })]
    assert.deepEqual(await answersOf(strict), ['running', 200, 200])
    cluster.partition(...cluster.peers)
    await cluster.advance(10_000)
    assert.deepEqual(await answersOf(usual), ['running', 200, 200])
    assert.equal((await usual.check()).hasQuorum, false)
    assert.deepEqual(await answersOf(strict), ['running', 200, 503])
    cluster.heal()
    await cluster.until(() => peer.quorum.isAvailable)
    assert.deepEqual(await answersOf(strict), ['running', 200, 200])
  })

  it('fail readiness when a shutdown begins, and liveness only when it has ended', async () => {
    await using cluster = await createTestCluster()
    const peer = await cluster.leader()
    const health = healthChecks(peer)
    cluster.pause(peer)
    const stopped = peer.stop()
    assert.deepEqual(await answersOf(health), ['stopping', 200, 503])
    cluster.resume(peer)
    await stopped
    assert.deepEqual(await answersOf(health), ['stopped', 503, 503])
    assert.equal(peer.listenerCount('fatal'), 0)
  })

  it('keep passing after a drain that no signal began', async () => {
    await using cluster = await createTestCluster()
    const peer = await cluster.leader()
    await peer.drain()
    assert.deepEqual(await answersOf(healthChecks(peer)), ['running', 200, 200])
  })

  it('refuse a promise of a peer', () => {
    assert.throws(() => healthChecks(Promise.resolve() as never), /await createPeer/)
  })
})
