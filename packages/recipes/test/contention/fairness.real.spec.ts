/** Under equal load, every process gets a share of a counter, a configuration and a queue. */
import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { config, counter, queue } from '@quorate/recipes'
import { SimulatedCluster } from '../support/cluster.ts'

const item = new Uint8Array(1)

describe('competing processes', function () {
  this.timeout(0)
  let cluster: SimulatedCluster
  let peers: Peer[]

  beforeEach(async () => {
    cluster = new SimulatedCluster(7, 3)
    peers = cluster.members.map((member) => member.start().peer)
    await cluster.until('the cluster is ready', () =>
      peers.every(({ state }) => state.session.isHeld),
    )
  })

  async function done<T>(call: Promise<T>): Promise<T> {
    let isDone = false
    const settled = call.finally(() => {
      isDone = true
    })
    settled.catch(() => {})
    await cluster.until('it is done', () => isDone, 60_000)
    return await settled
  }

  /** Repeats each process's call until 120 have completed in all, and returns that total. */
  async function assertFair(
    calls: readonly (() => Promise<unknown>)[],
    callers: number,
  ): Promise<number> {
    const shares = calls.map(() => 0)
    let total = 0
    const repeat = async (call: () => Promise<unknown>, i: number) => {
      while (total < 120) {
        await call()
        if (++total <= 120) shares[i] = (shares[i] ?? 0) + 1
      }
    }
    await done(Promise.all(Array.from({ length: callers }, () => calls.map(repeat)).flat()))
    assert.ok(5 * Math.min(...shares) >= Math.max(...shares), `shares: ${shares}`)
    const turns = () => peers[0]?.state.local.children('/recipes/turns').names.length
    await cluster.until('no ticket is left', () => turns() === 0)
    return total
  }

  for (const callers of [1, 10]) {
    describe(`with ${callers} callers each`, () => {
      it('share a counter', async () => {
        const counters = peers.map((peer) => counter(peer, 'n'))
        const total = await assertFair(
          counters.map((one) => () => one.add(1)),
          callers,
        )
        assert.equal(await done(counters[0]?.get() ?? assert.fail()), BigInt(total))
      })

      it('share a configuration', async () => {
        const opened = await done(
          Promise.all(peers.map((peer) => config(peer, '/c', { defaults: 0 }))),
        )
        const total = await assertFair(
          opened.map((one) => () => one.update((n) => n + 1)),
          callers,
        )
        assert.equal(Math.max(...opened.map(({ value }) => value)), total)
      })

      it('share the puts and the takes of a queue', async () => {
        const queues = peers.map((peer) => queue(peer, 'q'))
        await assertFair(
          queues.map((one) => () => one.put(item)),
          callers,
        )
        await assertFair(
          queues.map((one) => async () => await (await one.tryTake())?.done()),
          callers,
        )
      })
    })
  }

  it('share the items of a queue that is mostly empty', async () => {
    const shares = [0, 0, 0]
    const end = new AbortController()
    const consume = async (peer: Peer, i: number) => {
      for (;;) {
        await (await queue(peer, 'q').take({ signal: end.signal })).done()
        shares[i] = (shares[i] ?? 0) + 1
      }
    }
    const consuming = Promise.allSettled(peers.map(consume))
    for (let i = 0; i < 30; i++) {
      await done(queue(peers[0] as Peer, 'q').put(item))
      await cluster.run(20)
    }
    end.abort()
    await done(consuming)
    assert.ok(Math.min(...shares) >= 7, `shares: ${shares}`)
  })

  it('share the space of a full queue', async () => {
    const queues = peers.map((peer) => queue(peer, 'q', { capacity: 1 }))
    const worker = queues[0]?.process(() => {})
    await assertFair(
      queues.map((one) => () => one.put(item)),
      1,
    )
    await done(worker.stop())
  })

  it('remove the ticket of a process that does not use its turn', async () => {
    const [stalled, other] = peers as [Peer, Peer]
    const queues = peers.map((peer) => queue(peer, 'q', { capacity: 1 }))
    const puts = Promise.all(queues.map((one) => one.put(item)))
    await cluster.run(50)
    const [line] = other.state.local.children('/recipes/turns').names
    const first = `/recipes/turns/${line}/turn-${'0'.repeat(16)}`
    await done(stalled.state.create(first, item, { ephemeral: true }))
    await cluster.until('the ticket is known', () => other.state.local.get(first) !== undefined)
    const worker = queues[1]?.process(() => {})
    // The limit on the wait runs on the real clock.
    while (other.state.local.get(first) !== undefined) await cluster.run(1)
    await done(puts)
    await done(worker.stop())
  })
})
