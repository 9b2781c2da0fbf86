import assert from 'node:assert/strict'
import { storageError } from '../../src/storage/storage-error.ts'

describe('a storage error', () => {
  it('has its finding without the advice, for a device that rejoins', () => {
    const error = storageError('copied', '/data', 'is a copy; it has moved')
    assert.equal(error.finding, 'the storage directory /data is a copy; it has moved')
    assert.ok(error.message.startsWith(`${error.finding}; if the original is gone`))
  })
})
