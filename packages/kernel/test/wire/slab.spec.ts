import assert from 'node:assert/strict'
import { SlabAllocator, WireWriter } from '../../src/index.ts'

describe('copies of values', () => {
  it('keep their bytes when the source or other copies change', () => {
    const slabs = new SlabAllocator(1_024)
    const originals = Array.from({ length: 500 }, (_, i) => new Uint8Array(i).fill(i))
    const copies = originals.map((bytes) => slabs.copy(bytes))
    for (const bytes of originals) bytes.fill(0)
    for (const [i, copy] of copies.entries()) {
      assert.deepEqual(copy, new Uint8Array(i).fill(i))
    }
  })

  it('share memory when they are small, and only then', () => {
    const slabs = new SlabAllocator(1_024)
    const [first, second, large] = [100, 100, 1_000].map((n) => slabs.copy(new Uint8Array(n)))
    assert.equal(first?.buffer, second?.buffer)
    assert.equal(large?.buffer.byteLength, 1_000)
  })

  it('are not copied again into a message when they are long', () => {
    const copy = new SlabAllocator(1_024).copy(new Uint8Array(100_000).fill(7))
    const message = new WireWriter().uint32(1).bytes(copy).uint32(2).finish()
    assert.equal(message.buffer, copy.buffer)
    assert.deepEqual(
      [...message.subarray(0, 5), ...message.subarray(-2)],
      [1, 160, 141, 6, 7, 7, 2],
    )
    assert.deepEqual(copy, new Uint8Array(100_000).fill(7))
  })

  it('retain little memory when all other copies are gone', () => {
    const slabs = new SlabAllocator(1_024)
    for (const length of [1, 20, 64, 65, 256, 257]) {
      const copies = Array.from({ length: 200 }, () => slabs.copy(new Uint8Array(length)))
      const most = Math.max(...copies.map(({ buffer }) => buffer.byteLength))
      assert.ok(most <= 1_024, `${length}: ${most}`)
    }
  })
})
