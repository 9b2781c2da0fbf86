/**
 * A slab allocator: copies small values into larger shared buffers. A separate buffer costs more to
 * allocate and collect than its bytes do, and while the garbage collector is marking, each new
 * buffer may wait several milliseconds. The smallest values need no buffer, because the engine
 * stores them on the heap.
 *
 * A slab stays in memory as long as any of its values does.
 */
import { minLongBytes, withMargins } from './margins.ts'

/** The engine stores typed arrays up to this size without a separate buffer. */
const tinyBytes = 64
/** A value larger than this fraction of a slab gets its own buffer. */
const smallPart = 1 / 4

export class SlabAllocator {
  readonly #slabBytes: number
  #slab = new Uint8Array(0)
  #used = 0

  constructor(slabBytes: number) {
    this.#slabBytes = slabBytes
  }

  /** Returns a copy of the bytes that nothing else modifies. */
  copy(bytes: Uint8Array): Uint8Array {
    const { length } = bytes
    if (length >= minLongBytes) {
      const copy = withMargins(length)
      copy.set(bytes)
      return copy
    }
    if (length <= tinyBytes || length > this.#slabBytes * smallPart) return new Uint8Array(bytes)
    if (length > this.#slab.length - this.#used) {
      this.#slab = new Uint8Array(this.#slabBytes)
      this.#used = 0
    }
    const start = this.#used
    this.#used += length
    this.#slab.set(bytes, start)
    return this.#slab.subarray(start, this.#used)
  }
}
