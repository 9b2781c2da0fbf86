/**
 * Keeps the values of one queue's items. An entry's bytes are part of a larger buffer, which a view
 * would retain, and a buffer for each small value costs 200 bytes more. So small values share slabs.
 *
 * Written bytes never change, so a view stays valid. Once half of a slab is unused, its values move
 * to a new one. A few items that stay therefore retain at most twice their size.
 */
import type { Item } from './records.ts'

const maxSlabBytes = 16_384
const maxSharedBytes = 1_024

interface Slab {
  readonly bytes: Uint8Array
  /** The numbers of the items that got a part of it. */
  readonly numbers: number[]
  usedBytes: number
  liveBytes: number
}

export class Values {
  readonly #items: ReadonlyMap<number, Item>
  readonly #slabs = new Map<ArrayBufferLike, Slab>()
  #last: Slab | undefined
  #liveBytes = 0

  constructor(items: ReadonlyMap<number, Item>) {
    this.#items = items
  }

  /** Replaces the item's value with a copy. That is no change of the record. */
  keep(item: { readonly number: number; value: Uint8Array }): void {
    const { length } = item.value
    if (length === 0 || length > maxSharedBytes) {
      item.value = length === 0 ? empty : new Uint8Array(item.value)
      return
    }
    const slab = this.#slabFor(length)
    slab.bytes.set(item.value, slab.usedBytes)
    item.value = new Uint8Array(slab.bytes.buffer, slab.usedBytes, length)
    slab.numbers.push(item.number)
    slab.usedBytes += length
    slab.liveBytes += length
    this.#liveBytes += length
  }

  /** Call it once no item has this value any more. */
  release({ buffer, length }: Uint8Array): void {
    const slab = this.#slabs.get(buffer)
    if (slab === undefined) return
    slab.liveBytes -= length
    this.#liveBytes -= length
    if (2 * slab.liveBytes >= slab.usedBytes) return
    this.#slabs.delete(buffer)
    this.#liveBytes -= slab.liveBytes
    if (this.#last === slab) this.#last = undefined
    for (const number of slab.numbers) {
      const item = this.#items.get(number)
      if (item?.value.buffer === buffer) this.keep(item)
    }
  }

  /** A small queue gets small slabs. */
  #slabFor(length: number): Slab {
    const last = this.#last
    if (last !== undefined && last.usedBytes + length <= last.bytes.length) return last
    const buffer = new ArrayBuffer(Math.min(length + this.#liveBytes, maxSlabBytes))
    this.#last = { bytes: new Uint8Array(buffer), numbers: [], usedBytes: 0, liveBytes: 0 }
    this.#slabs.set(buffer, this.#last)
    return this.#last
  }
}

const empty = new Uint8Array(0)
