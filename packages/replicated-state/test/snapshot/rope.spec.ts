import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { Rope } from '../../src/snapshot/rope.ts'

describe('a rope', () => {
  it('reads as its pieces would if they were joined, in any order', async () => {
    const reads = fc.array(fc.tuple(fc.nat(60), fc.nat(30)))
    const property = fc.property(fc.array(fc.uint8Array()), reads, (pieces, reads) => {
      const rope = new Rope(pieces)
      const joined = new Uint8Array(Buffer.concat(pieces))
      assert.equal(rope.length, joined.length)
      for (const [from, count] of reads) {
        assert.equal(rope.byte(from), joined[from])
        assert.deepEqual(rope.range(from, from + count), joined.subarray(from, from + count))
      }
    })
    await fc.assert(property, { numRuns: 500 })
  })
})
