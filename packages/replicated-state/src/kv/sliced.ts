/** Work that grows with the number of keys, written so that its caller can pause it. */

/** Yields wherever the work may pause, with the number of keys handled since the last yield. */
export type Sliced<T> = Generator<number, T, undefined>

/** The engine sorts this many items in about a millisecond. */
const runLength = 1_024

/** Runs the work to its end without a pause. */
export function atOnce<T>(work: Sliced<T>): T {
  for (;;) {
    const step = work.next()
    if (step.done === true) return step.value
  }
}

/** A merge sort. It may reorder `items`. */
export function* sorted<T>(items: T[], compare: (a: T, b: T) => number): Sliced<T[]> {
  if (items.length <= runLength) {
    yield items.length
    return items.sort(compare)
  }
  const half = items.length >> 1
  const left = yield* sorted(items.slice(0, half), compare)
  const right = yield* sorted(items.slice(half), compare)
  for (let l = 0, r = 0; l + r < items.length;) {
    const isLeft =
      r === right.length || (l < left.length && compare(left[l] as T, right[r] as T) <= 0)
    const at = l + r
    items[at] = (isLeft ? left[l++] : right[r++]) as T
    // One comparison costs far less than deleting a key.
    if (at % runLength === 0) yield runLength / 8
  }
  return items
}
