/** Native leases and the ZooKeeper gateway on real peers. */
import assert from 'node:assert/strict'
import { bootstrapPeers, bytes, stopAll, text, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { errors, opcodes } from '@quorate/zookeeper'
import type { Peer } from 'quorate'
import { digestOf, serveZooKeeper } from 'quorate/zookeeper'
import { fourLetters, RawClient } from '../../zookeeper/support/raw-client.ts'

const ended = (reason: string) => ({ code: 'ERR_QUORATE_LEASE_ENDED', data: { reason } })

describe('leases and gateways, on a peer in this thread and one in a worker', function () {
  this.timeout(60_000)
  let peers: Peer[]
  let plain: Peer
  let worker: Peer

  before(async () => {
    peers = await bootstrapPeers(3, { cluster: uniqueCluster('leases') }, 1)
    ;[plain, , worker] = peers as [Peer, Peer, Peer]
  })

  after(() => stopAll(peers))

  it('a resumed lease keeps its keys, fences its last holder, and deletes them on release', async () => {
    const first = await plain.state.lease({ timeoutMs: 30_000 })
    assert.ok(first.isHeld)
    const { path } = await plain.state.create('/l/a-', bytes('v'), {
      lease: first,
      sequential: true,
    })
    const second = await worker.state.resumeLease(`${first.token}\n`)
    await assert.rejects(plain.state.create('/l/b', bytes(''), { lease: first }), ended('moved'))
    assert.deepEqual([first.isHeld, first.signal.aborted, second.isHeld], [false, true, true])
    await assert.rejects(worker.state.create(path, bytes(''), { lease: second }), {
      code: 'ERR_QUORATE_KEY_EXISTS',
    })
    await second.release()
    assert.equal(await plain.state.get(path), undefined)
    await assert.rejects(plain.state.resumeLease(first.token), ended('expired'))
  })

  it('wrong arguments are refused before anything is sent', async () => {
    const calls = [
      () => plain.state.lease({ timeoutMs: 5 }),
      () => plain.state.resumeLease('nonsense'),
      () => plain.state.create('/x', bytes(''), { lease: undefined as never }),
      () => serveZooKeeper(plain, { listen: '0.0.0.0:0' }),
      () => serveZooKeeper(plain, { listen: 0, digests: ['name:password'] }),
      () => serveZooKeeper(plain, { listen: 'nowhere' }),
    ]
    for (const call of calls) await assert.rejects(call, { code: 'ERR_QUORATE_OPTION' })
  })

  it('a session moves between gateways, and shares its keys with native callers', async () => {
    await using one = await serveZooKeeper(plain, { listen: 0 })
    await using two = await serveZooKeeper(worker, { listen: 0, digests: [digestOf('a', 'b')] })
    await assert.rejects(serveZooKeeper(worker, { listen: one.address }), {
      code: 'ERR_QUORATE_ADDRESS_IN_USE',
    })
    assert.equal(await fourLetters(two.address, 'ruok'), 'imok')
    const first = await RawClient.connect(one.address)
    await first.create('/member', 1, 'python')
    const second = await RawClient.connect(two.address, first.session)
    await first.closed
    await second.auth('a:b')
    assert.equal((await second.read(opcodes.exists, '/native/key', true)).error, errors.noNode)
    assert.equal(text((await plain.state.get('/member'))?.value), 'python')
    await plain.state.set('/native/key', bytes('v'))
    await until('the watch fires', () => second.events.includes('1 /native/key'))
    await second.call(opcodes.close)
    assert.equal(await plain.state.get('/member'), undefined)
  })

  it("a lease's keys outlive its peer by the timeout, and the peer's gateway closes with it", async () => {
    const timeoutMs = 3_000
    const since = performance.now()
    const { address } = await serveZooKeeper(worker, { listen: 0 })
    const lease = await worker.state.lease({ timeoutMs })
    await worker.state.create('/outlives', bytes(''), { lease })
    await worker.stop()
    assert.deepEqual([lease.signal.aborted, await fourLetters(address, 'ruok')], [true, ''])
    await until(
      'the key is gone',
      async () => (await plain.state.get('/outlives')) === undefined,
      30_000,
    )
    assert.ok(performance.now() - since >= timeoutMs)
  })
})
