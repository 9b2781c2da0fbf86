/** `state.text` and `state.json`. */
import assert from 'node:assert/strict'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer, State } from 'quorate'

describe('the text and JSON views', function () {
  this.timeout(20_000)
  let peer: Peer
  let state: State

  before(async () => {
    const discovery = { lan: false }
    peer = await createPeer({
      cluster: uniqueCluster('views'),
      bootstrap: { expect: 1 },
      discovery,
    })
    await peer.ready()
    state = peer.state
  })
  after(() => peer.stop())

  it('read back what was written, as UTF-8 in the same keys', async () => {
    for (const text of ['5', '', '\ufeffzoë 🍣']) {
      await state.text.set('/text', text)
      assert.equal((await state.text.get('/text'))?.value, text)
      assert.deepEqual(state.local.get('/text')?.value, new TextEncoder().encode(text))
    }
    for (const value of [5, null, false, '\ud800', { a: [1] }]) {
      const { version } = await state.json.set('/json', value)
      const key = state.json.local.get('/json')
      assert.deepEqual([key?.value, key?.version], [value, version])
    }
    const numbers: number[] | undefined = (await state.json.get<{ a: number[] }>('/json'))?.value.a
    assert.deepEqual(numbers, [1])
    assert.equal(await state.json.get('/missing'), undefined)
  })

  it('pass options on', async () => {
    const { path } = await state.json.create('/jobs/n-', 1, { sequential: true, ephemeral: true })
    assert.deepEqual((await state.json.children('/jobs')).names, [path.slice('/jobs/'.length)])
    await assert.rejects(state.text.set(path, '', { ifVersion: 9 }), {
      code: 'ERR_QUORATE_VERSION_MISMATCH',
    })
    await assert.rejects(state.json.get(path, { signal: AbortSignal.abort() }))
    assert.equal((await state.json.entries('/jobs', { limit: 1 })).entries[0]?.value, 1)
    await state.json.delete('/jobs', { recursive: true })
    assert.deepEqual(state.text.local.children('/jobs').names, [])
  })

  it('refuse values that would not come back', async () => {
    const refusal = { code: 'ERR_QUORATE_VALUE', message: /^the value of \/bad / }
    for (const value of [undefined, 1n, { a: Number.NaN }, new Map(), [new Set()], () => {}]) {
      await assert.rejects(state.json.set('/bad', value), refusal)
    }
    for (const value of [5, '\ud800'])
      await assert.rejects(state.text.create('/bad', value as string), refusal)
    await assert.rejects(state.set('/bad', 'text' as never), /use state\.text/)
  })

  it('name the path of a value that does not decode', async () => {
    await state.set('/bytes', new Uint8Array([0xff]))
    const refusal = { code: 'ERR_QUORATE_DECODE', message: /\/bytes/, data: { path: '/bytes' } }
    await assert.rejects(state.text.get('/bytes'), refusal)
    assert.throws(() => state.json.local.get('/bytes'), refusal)
  })

  it('watch past a value that does not decode, and see a transaction as one batch', async () => {
    await state.text.set('/w/bad', '{')
    const watch = state.json.watch<number>('/w', { from: 'snapshot' })
    const { value: first } = await watch.next()
    assert.throws(() => first.entries[0].value, { code: 'ERR_QUORATE_DECODE' })
    await state.json
      .transaction()
      .check('/w/a', { version: 0 })
      .create('/w/a', 1)
      .set('/w/b', 2)
      .delete('/w/a')
      .commit()
    for await (const batch of watch) {
      assert.ok(batch.type === 'changes')
      assert.deepEqual(
        batch.changes.map(({ value }) => value),
        [1, 2, 1],
      )
      break
    }
  })

  it('end a pending read of a watch on return', async () => {
    const watch = state.text.watch('/quiet')
    const pending = watch.next()
    await watch.return?.()
    assert.equal((await pending).done, true)
  })
})
