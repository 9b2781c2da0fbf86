/** Ranges, and calls that cover more keys than one event-loop iteration may handle. */
import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { onEachThread } from '@quorate/test-support/each-thread'
import { bootstrapPeers, bytes, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer, State, WatchBatch } from 'quorate'

const count = 10_000
const nameOf = (i: number) => String(i).padStart(5, '0')

onEachThread('many keys', function (worker) {
  this.timeout(60_000)
  let peer: Peer
  let state: State

  before(async () => {
    peer = (await bootstrapPeers(1, { cluster: uniqueCluster('many-keys'), worker }))[0] as Peer
    state = peer.state
    for (let i = 0; i < count;) {
      const transaction = state.transaction()
      do transaction.set(`/many/${nameOf(i)}`, bytes('v'))
      while (++i % 100 > 0)
      await transaction.commit()
    }
  })

  after(async () => await stopAll([peer]))

  it('children takes a range, and counts it', async () => {
    const range = { after: '00004', before: '00010', limit: 2, reverse: true }
    const { names, count: between } = await state.children('/many', range)
    assert.deepEqual([names, between], [['00009', '00008'], 5])
    assert.equal(state.local.children('/many', { limit: 0 }).count, count)
    for (const wrong of [{ limit: -1 }, { after: '/many/1' }, { reverse: 1 }, { start: 'a' }]) {
      await assert.rejects(state.children('/many', wrong as object), {
        code: 'ERR_QUORATE_OPTION',
      })
    }
  })

  it('entries reads a subtree in pages', async () => {
    const paths: string[] = []
    for (let hasMore = true; hasMore;) {
      const page = await state.entries('/', { recursive: true, after: paths.at(-1) })
      assert.equal(page.entries.length, 1_000)
      paths.push(...page.entries.map(({ path }) => path))
      hasMore = page.hasMore
    }
    assert.deepEqual(
      paths,
      Array.from({ length: count }, (_, i) => `/many/${nameOf(i)}`),
    )
  })

  it('a recursive delete appears at once to readers and to a watch', async () => {
    const watch = state.watch('/many', { from: 'snapshot' })
    const batches = Promise.all([watch.next(), watch.next()])
    const seen = new Set<number | undefined>()
    const deleting = state.delete('/many', { recursive: true })
    for (; !seen.has(0); await setImmediate())
      seen.add(state.local.children('/many', { limit: 0 }).count)
    await deleting
    assert.deepEqual([...seen], [count, 0])
    const sizeOf = (batch: WatchBatch) =>
      (batch.type === 'resync' ? batch.entries : batch.changes).length
    const delivered = (await batches).map(({ value }) => `${value.type} ${sizeOf(value)}`)
    assert.deepEqual(delivered, [`resync ${count}`, `changes ${count}`])
  })

  it('an addition returns its sum', async () => {
    await state.tryAdd('/sum', 2n)
    assert.equal((await state.tryAdd('/sum', 3n))?.sum, 5n)
  })
})
