import assert from 'node:assert/strict'
import { crc32c } from '../../../src/storage/leveldb/crc32c.ts'

describe('crc32c', () => {
  it("gives the polynomial's check value, unsigned", () => {
    assert.equal(crc32c(Buffer.from('123456789')), 0xe3069283)
  })

  it('continues an earlier checksum at any offset', () => {
    const bytes = Uint8Array.from({ length: 100 }, (_, i) => i * 7)
    for (let at = 0; at <= bytes.length; at++) {
      assert.equal(crc32c(bytes.subarray(at), crc32c(bytes.subarray(0, at))), crc32c(bytes))
    }
  })
})
