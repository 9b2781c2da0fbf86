import assert from 'node:assert/strict'
import { forgetOldest } from '../src/index.ts'

describe('forgetOldest', () => {
  it('deletes the first entry only when there are too many', () => {
    const entries = new Set(['a', 'b'])
    assert.equal(forgetOldest(entries, 2), undefined)
    assert.equal(forgetOldest(entries.add('c'), 2), 'a')
    assert.deepEqual([...entries], ['b', 'c'])
  })
})
