import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { ChangeBatch } from '../../src/kv/edit.ts'
import { bytesOf, weighed } from '../../src/watch/feed.ts'
import { WatchHistory } from '../../src/watch/history.ts'

describe('the history of changes', () => {
  it('returns the latest batches that fit its bounds unchanged, over many pages', async () => {
    const change = fc.record({
      type: fc.constantFrom('create', 'update', 'delete'),
      path: fc.constantFrom('/a', '/b'),
      bytes: fc.constantFrom(0, 100, 480, 512, 513, 9_000),
    })
    const drawn = fc.array(fc.array(change, { minLength: 1, maxLength: 4 }), { minLength: 100 })
    const bounds = { batches: 6, bytes: 18_000 }
    const property = fc.property(drawn, (drawn) => {
      const history = new WatchHistory(0, bounds)
      const model: ChangeBatch[] = []
      const weight = () => model.reduce((sum, { changes }) => sum + bytesOf(changes), 0)
      for (const [i, each] of drawn.entries()) {
        const revision = i + 1
        const changes = each.map(({ type, path, bytes }, version) => {
          return { type, path, value: new Uint8Array(bytes).fill(i + version), version, revision }
        })
        history.add({ revision, changes })
        model.push({ revision, changes })
        while (model.length > bounds.batches || weight() > bounds.bytes) model.shift()
        assert.equal(history.since, revision - model.length)
        const wanted = model
          .slice(i % 3)
          .map((batch) => ({
            ...batch,
            changes: batch.changes.filter(({ path }) => path === '/a'),
          }))
          .filter(({ changes }) => changes.length > 0)
        const reported = history.after(history.since + (i % 3), (path) => path === '/a')
        assert.deepEqual(reported, wanted)
        const [again] = history.after(history.since + (i % 3), (path) => path === '/a')
        assert.equal(again?.changes[0], reported[0]?.changes[0], 'watches that resume share it')
      }
    })
    await fc.assert(property, { numRuns: 20, endOnFailure: true })
  })
})

describe('a change that waits for a watch', () => {
  it('does not retain the page that held its value', () => {
    const value = new Uint8Array(16_384).fill(7).subarray(0, 100)
    const change = { type: 'update', path: '/a', value, version: 2, revision: 3 } as const
    const [waiting] = weighed(3, [change]).changes
    assert.deepEqual(waiting, change)
    assert.notEqual(waiting.value.buffer, value.buffer)
  })

  it('counts its page when too many keys were deleted at once to copy them', () => {
    const changes = Array.from({ length: 600 }, (_, i) => {
      const value = new Uint8Array(16_384).subarray(0, 100)
      return { type: 'delete', path: `/${i}`, value, version: 1, revision: 3 } as const
    })
    assert.equal(weighed(3, changes).bytes, 600 * 16_384)
  })
})
