/**
 * Finds the key that expires first: a path, or the handle of a session or lease. It is a binary
 * heap with one slot per key, so it never outgrows the number of keys, however often they are
 * renewed. Updating or removing a key costs O(log n).
 *
 * Keys with equal expiry times are ordered by key, so the first key depends only on the keys and
 * not on the heap's history.
 */

interface Expiring<Key> {
  readonly key: Key
  readonly at: number
}

export class ExpiryQueue<Key extends string | number> {
  readonly #heap: Expiring<Key>[] = []
  readonly #places = new Map<Key, number>()

  get size(): number {
    return this.#heap.length
  }

  get first(): Expiring<Key> | undefined {
    return this.#heap[0]
  }

  /** The key's expiry time; undefined if it has none. */
  get(key: Key): number | undefined {
    const place = this.#places.get(key)
    return place === undefined ? undefined : this.#heap[place]?.at
  }

  /** Sets the key's expiry time. Undefined means that it never expires or was deleted. */
  set(key: Key, at: number | undefined): void {
    const place = this.#places.get(key)
    if (at !== undefined) this.#settle({ key, at }, place ?? this.#heap.length)
    else if (place !== undefined) {
      this.#places.delete(key)
      // The last item moves into the freed slot.
      const last = this.#heap.pop() as Expiring<Key>
      if (place < this.#heap.length) this.#settle(last, place)
    }
  }

  /** Sifts an item up or down from a free slot to its position. */
  #settle(item: Expiring<Key>, start: number): void {
    const heap = this.#heap
    let free = start
    while (free > 0 && isBefore(item, heap[(free - 1) >> 1])) {
      free = this.#move((free - 1) >> 1, free)
    }
    for (let below = 2 * free + 1; below < heap.length; below = 2 * free + 1) {
      if (isBefore(heap[below + 1], heap[below])) below++
      if (!isBefore(heap[below], item)) break
      free = this.#move(below, free)
    }
    heap[free] = item
    this.#places.set(item.key, free)
  }

  /** Moves an item into a free slot, and returns the slot that is free now. */
  #move(from: number, to: number): number {
    const item = this.#heap[from] as Expiring<Key>
    this.#heap[to] = item
    this.#places.set(item.key, to)
    return from
  }
}

function isBefore<Key>(a: Expiring<Key> | undefined, b: Expiring<Key> | undefined): boolean {
  if (a === undefined || b === undefined) return false
  return a.at < b.at || (a.at === b.at && a.key < b.key)
}
