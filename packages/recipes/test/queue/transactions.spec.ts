/** A put with a transaction. */
import assert from 'node:assert/strict'
import { queue } from '@quorate/recipes'
import { Queues } from '../support/queues.ts'

const valuesOf = async (q: Queues) => (await q.at(0).list()).map(({ value }) => value)

describe('a put with a transaction', function () {
  this.timeout(60_000)

  it('commits the steps and the item in one revision, in any mix of views', async () => {
    await using q = await Queues.start()
    const { state } = q.peer(1)
    const jobs = queue(q.peer(1), 'jobs')
    await jobs.json.put(1, { transaction: state.text.transaction().set('/text', 'a') })
    const before = state.cursor.revision
    await jobs.text.put('2', { transaction: state.transaction().set('/bytes', new Uint8Array(1)) })
    const transaction = state.json.transaction().set('/json', { a: 1 })
    assert.equal(await jobs.tryPut(new Uint8Array([51]), { transaction }), true)
    assert.equal(state.cursor.revision - before, 2)
    assert.deepEqual(state.local.children('/').names, ['bytes', 'json', 'text'])
    assert.deepEqual(await valuesOf(q), ['1', '2', '3'])
  })

  it('rejects as commit does if a step fails, and the puts beside it go on in order', async () => {
    await using q = await Queues.start({ size: 1 })
    const { text } = q.peer(0).state
    const failing = text.transaction().set('/a', '').delete('/missing')
    const [, refused] = await Promise.all([
      q.at(0).put('before'),
      q
        .at(0)
        .put('refused', { transaction: failing })
        .catch((error) => error),
      q.at(0).put('with', { transaction: text.transaction().set('/b', '') }),
      q.at(0).put('after'),
    ])
    const expected = await failing.commit().catch((error) => error)
    assert.deepEqual(
      [refused.code, refused.index, refused.message],
      [expected.code, 1, expected.message],
    )
    assert.deepEqual(
      [await valuesOf(q), await text.get('/a')],
      [['before', 'with', 'after'], undefined],
    )
  })

  it('commits nothing if its id would be ignored, or if tryPut finds no space', async () => {
    await using q = await Queues.start({ size: 1 })
    const { text } = q.peer(0).state
    const small = queue(q.peer(0), 'jobs', { capacity: 1 }).text
    const transaction = text.transaction().set('/a', '')
    await small.put('first', { id: 'a' })
    for (const ifExists of [undefined, 'ignore', 'fail']) {
      const putting = small.put('second', { id: 'a', ifExists, transaction })
      await assert.rejects(putting, { code: 'ERR_QUORATE_ITEM_EXISTS' })
    }
    assert.equal(await small.tryPut('second', { transaction }), false)
    const waiting = small.put('second', { transaction })
    await q.cluster.advance(100)
    assert.equal(await text.get('/a'), undefined)
    await small.remove('a')
    await waiting
    assert.deepEqual([await valuesOf(q), (await text.get('/a')).version], [['second'], 1])
  })

  it('commits nothing in a store that has no space for the item', async () => {
    await using q = await Queues.start({ size: 1, limits: { storeBytes: 64 * 1_024 } })
    const { text } = q.peer(0).state
    const putting = q
      .at(0)
      .put('x'.repeat(70_000), { transaction: text.transaction().set('/a', '') })
    await assert.rejects(putting, { code: 'ERR_QUORATE_STORE_FULL' })
    assert.deepEqual([await valuesOf(q), await text.get('/a')], [[], undefined])
  })
})
