/** A queue that fills the store must not stop the other recipes. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import type { Peer } from '@quorate/peer'
import {
  leaderElection,
  lock,
  queue,
  rateLimiter,
  scheduler,
  services,
  shards,
} from '../src/index.ts'
import { createTestCluster } from './support/test-cluster.ts'

const isFull = { code: 'ERR_QUORATE_STORE_FULL' }
const storeBytes = 128 * 1_024

async function start() {
  const warnings: string[] = []
  const warn = (_: unknown, text: string) => warnings.push(text)
  const logger = { debug() {}, info() {}, warn, error() {} }
  const cluster = await createTestCluster({ size: 3, limits: { storeBytes }, logger })
  const peers = cluster.peers as [Peer, Peer, Peer]
  const mails = queue(peers[0], 'mails').text
  const freeBytes = () => storeBytes - peers[0].inspect().store.bytes
  /** Leaves between this many bytes and one item more. No put is refused. */
  const fillUpTo = async (bytes: number) => {
    while (freeBytes() > bytes + 3_000) await mails.put('x'.repeat(400))
  }
  /** Uses the last byte. No write is refused. */
  const fill = async () => {
    await peers[0].state.set('/rest', new Uint8Array())
    await fillUpTo(0)
    await peers[0].state.set('/rest', new Uint8Array(freeBytes()))
  }
  const dispose = () => cluster.dispose()
  return { cluster, peers, mails, warnings, fill, fillUpTo, [Symbol.asyncDispose]: dispose }
}

describe('a store that a queue has filled', () => {
  it('grants the first locks, while the same peer keeps writing', async () => {
    await using store = await start()
    const [a] = store.peers
    await store.fill()
    const granted = Array.from({ length: 20 }, async (_, i) => {
      const run = lock(a, `customer/${i}`).run(() => i)
      await a.state.set('/rest', a.state.local.get('/rest')?.value as Uint8Array)
      return await run
    })
    assert.deepEqual(await Promise.all(granted), [...Array(20).keys()])
    await assert.rejects(store.mails.put('more'), isFull)
  })

  it('starts shards, elections, services and schedules, and can still be drained', async () => {
    await using store = await start()
    const { cluster, mails } = store
    const [a, b, c] = store.peers
    await store.fill()
    const owned = new Set<number>()
    const own = async ({ shard, signal }: { shard: number; signal: AbortSignal }) => {
      owned.add(shard)
      await once(signal, 'abort')
    }
    shards(b, 'devices', { count: 30 })
      .run(own)
      .catch(() => {})
    let runs = 0
    scheduler(c, 'tick', { schedule: { every: 200 }, run: () => runs++ })
    await leaderElection(a, 'boss').campaign()
    await services(b, 'api').announce({ port: 1 })
    await cluster.until(() => owned.size === 30 && runs > 2)
    assert.ok(a.inspect().store.bytes > storeBytes)
    await assert.rejects(mails.put('more'), isFull)
    assert.deepEqual(
      store.warnings.filter((text) => /cannot|keeps trying/.test(text)),
      [],
    )

    let { waiting } = await mails.counts()
    // The store is above its limit, so the handlers depend on the limiter's part of the reserve.
    const limiter = rateLimiter(a, 'mails', { count: 1_000, perMs: 1_000 })
    mails.process(async () => {
      await limiter.acquire()
      waiting--
    })
    await cluster.until(() => waiting === 0)
  })

  it('is drained of delayed items while locks keep it above its limit', async () => {
    await using store = await start()
    const [a, b] = store.peers
    const later = queue(a, 'later').text
    let left = 0
    await assert.rejects(async () => {
      for (; ; left++) await later.put('x'.repeat(4_000), { delayMs: 10_000 })
    }, isFull)
    await Promise.all(Array.from({ length: 40 }, (_, i) => lock(b, `held/${i}`).acquire()))
    assert.ok(a.inspect().store.bytes > storeBytes + 30_000)
    later.process(() => void left--)
    await store.cluster.advance(10_000)
    await store.cluster.until(() => left === 0)
  })

  it('is announced before it is full and when it is, with the name of the queue', async () => {
    await using store = await start()
    const { cluster, warnings } = store
    await store.fillUpTo(0.25 * storeBytes)
    await cluster.advance(3_000)
    assert.equal(warnings.length, 0)
    await store.fillUpTo(0.15 * storeBytes)
    await cluster.advance(3_000)
    assert.equal(warnings.length, 3, 'once on each peer')
    assert.match(
      warnings[0] ?? '',
      /8\d% full, mostly with \/recipes\/queues\/mails \(100%, \d+ items\)/,
    )
    await store.fill()
    await cluster.advance(3_000)
    assert.equal(warnings.length, 6)
    assert.match(warnings[5] ?? '', /100% full/)
  })
})
