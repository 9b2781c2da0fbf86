/** `ifRevision`, on simulated time. */
import assert from 'node:assert/strict'
import type { Peer } from '@quorate/peer'
import { createTestCluster, type TestCluster } from '@quorate/testing'

const mismatch = { code: 'ERR_QUORATE_VERSION_MISMATCH' }

describe('ifRevision', () => {
  let cluster: TestCluster
  let text: Peer['state']['text']

  beforeEach(async () => {
    cluster = await createTestCluster({ size: 1 })
    text = cluster.peers[0].state.text
  })
  afterEach(() => cluster.dispose())

  it('does not match a key that was deleted and created again, as ifVersion does', async () => {
    const old = await text.set('/cart', 'tea', { ifRevision: 0 })
    await text.delete('/cart', { ifRevision: old.revision })
    const { revision } = await text.set('/cart', 'coffee')
    const data = { path: '/cart', expected: old.revision, actual: revision }
    const stale = { ifRevision: old.revision }
    await assert.rejects(text.set('/cart', 'milk', stale), { ...mismatch, data })
    await assert.rejects(text.delete('/cart', { ...stale, force: true }), mismatch)
    assert.equal((await text.get('/cart')).value, 'coffee')
    assert.equal((await text.set('/cart', 'milk', { ifRevision: revision })).version, 2)
    assert.equal((await text.set('/cart', 'tea', { ifVersion: 2 })).version, 3)
  })

  it('treats a missing key as ifVersion does', async () => {
    await text.set('/a/b', '')
    for (const condition of [{ ifRevision: 1 }, { ifVersion: 1 }]) {
      const recursive = { ...condition, recursive: true, force: true }
      await assert.rejects(text.set('/a', '', condition), mismatch)
      await assert.rejects(text.delete('/a', condition), { code: 'ERR_QUORATE_KEY_MISSING' })
      assert.deepEqual(await text.delete('/a', { ...condition, force: true }), { revision: 0 })
      assert.deepEqual(await text.delete('/gone', recursive), { revision: 0 })
      await assert.rejects(text.delete('/a', recursive), mismatch)
    }
  })

  it('keeps a lifetime, or comes with a new one', async () => {
    const first = await text.set('/code', '1', { ttlMs: 60_000, ifRevision: 0 })
    await assert.rejects(text.set('/code', '2', { ephemeral: true, ifRevision: 0 }), mismatch)
    await text.set('/code', '3', { ifRevision: first.revision })
    await cluster.advance(61_000)
    assert.equal(await text.get('/code'), undefined)
  })

  it("adds no step to a transaction's result or error", async () => {
    const { revision } = await text.set('/a', '')
    const steps = () => text.transaction().set('/b', '', { ifRevision: 0 }).set('/c', '')
    const failed = { code: 'ERR_QUORATE_TRANSACTION_FAILED', index: 2, path: '/a' }
    await assert.rejects(steps().delete('/a', { ifRevision: 0 }).commit(), failed)
    await assert.rejects(
      steps().set('/a', '', { ifRevision: revision, ifVersion: 9 }).commit(),
      failed,
    )
    const { keys } = await steps().delete('/a', { ifRevision: revision }).commit()
    assert.deepEqual(keys, [{ path: '/b', version: 1 }, { path: '/c', version: 1 }, { path: '/a' }])
  })
})
