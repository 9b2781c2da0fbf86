/**
 * The direct children of a path, in sorted order: keys, and implicit parents that are not keys. They
 * are kept in blocks of bounded size, like the leaves of a B-tree. A change therefore moves only one
 * block's paths, and a range costs two binary searches, however wide the level is.
 *
 * Invariant: no block is empty.
 */

const maxPathsPerBlock = 512

/** A part of a level. Both bounds are exclusive, and need not be listed. */
export interface Range {
  readonly after?: string | undefined
  readonly before?: string | undefined
  /** The most items to return. */
  readonly limit?: number | undefined
  /** Starts from the last item of the range. */
  readonly reverse?: boolean | undefined
}

export class Level {
  /** The number of nodes at any depth below the path. The tree maintains it, and `above`. */
  total = 0
  /** The level that lists this level's path; undefined for the root's. */
  above: Level | undefined
  /** Full paths. They are the keys' own strings, so they cost no extra memory or hashing. */
  #blocks: string[][]
  #size = 1

  constructor(first: string) {
    this.#blocks = [[first]]
  }

  get size(): number {
    return this.#size
  }

  /** Returns a level that later changes of this one do not affect. */
  copy(): Level {
    const copy = new Level('')
    copy.#blocks = this.#blocks.map((block) => block.slice())
    copy.#size = this.#size
    copy.total = this.total
    return copy
  }

  *[Symbol.iterator](): Iterator<string> {
    for (const block of this.#blocks) yield* block
  }

  /** The paths in the range, whose bounds are paths too. */
  paths(range: Range = {}): string[] {
    const { limit = this.#size, reverse = false } = range
    const [from, to] = this.#span(range)
    if (reverse) return this.#slice(Math.max(from, to - limit), to).reverse()
    return this.#slice(from, Math.min(to, from + limit))
  }

  /** How many paths lie between the bounds. */
  count(range: Range): number {
    const [from, to] = this.#span(range)
    return to - from
  }

  /** Adds a path, which must not be listed yet. */
  add(path: string): void {
    const at = this.#blockOf(path)
    const block = this.#blocks[at] as string[]
    block.splice(placeIn(block, path), 0, path)
    this.#size++
    if (block.length <= maxPathsPerBlock) return
    const half = block.length >> 1
    this.#blocks.splice(at, 1, block.slice(0, half), block.slice(half))
  }

  /** Deletes a listed path. The caller discards a level that becomes empty. */
  delete(path: string): void {
    const at = this.#blockOf(path)
    const block = this.#blocks[at] as string[]
    block.splice(placeIn(block, path), 1)
    this.#size--
    if (block.length === 0) this.#blocks.splice(at, 1)
  }

  /** The positions of the range's first path, and of the one after its last. */
  #span({ after, before }: Range): [number, number] {
    // No string sorts between a string and the same one followed by NUL.
    const from = after === undefined ? 0 : this.#countBelow(`${after}\0`)
    const to = before === undefined ? this.#size : this.#countBelow(before)
    return [from, Math.max(from, to)]
  }

  #countBelow(path: string): number {
    const at = this.#blockOf(path)
    let count = placeIn(this.#blocks[at] as string[], path)
    for (let i = 0; i < at; i++) count += (this.#blocks[i] as string[]).length
    return count
  }

  #slice(from: number, to: number): string[] {
    const paths: string[] = []
    let start = 0
    for (const block of this.#blocks) {
      if (start >= to) break
      const end = Math.min(block.length, to - start)
      for (let i = Math.max(0, from - start); i < end; i++) paths.push(block[i] as string)
      start += block.length
    }
    return paths
  }

  /** The last block that does not begin after the path, or else the first block. */
  #blockOf(path: string): number {
    let low = 0
    for (let high = this.#blocks.length - 1; low < high;) {
      const middle = (low + high + 1) >> 1
      if ((this.#blocks[middle]?.[0] as string) <= path) low = middle
      else high = middle - 1
    }
    return low
  }
}

/** How many paths of the block sort before this one. */
function placeIn(block: readonly string[], path: string): number {
  let low = 0
  for (let high = block.length; low < high;) {
    const middle = (low + high) >> 1
    if ((block[middle] as string) < path) low = middle + 1
    else high = middle
  }
  return low
}
