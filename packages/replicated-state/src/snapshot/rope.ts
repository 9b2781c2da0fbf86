/**
 * Reads several byte arrays as one. Concatenating a large snapshot would double its memory and
 * block the event loop. Reads are fast near the position of the previous read.
 */
export class Rope {
  readonly length: number
  readonly #pieces: readonly Uint8Array[]
  /** The index and start offset of the piece that was read last. */
  #place = 0
  #start = 0

  constructor(pieces: readonly Uint8Array[]) {
    this.#pieces = pieces
    this.length = pieces.reduce((sum, piece) => sum + piece.length, 0)
  }

  /** The byte at `at`; undefined past the end. */
  byte(at: number): number | undefined {
    return at < this.length ? this.#seek(at)[at - this.#start] : undefined
  }

  /** Up to `maxBytes` bytes starting at `from`, without crossing the end of a piece. */
  together(from: number, maxBytes: number): Uint8Array {
    if (from >= this.length) return new Uint8Array(0)
    const piece = this.#seek(from)
    return piece.subarray(from - this.#start, from - this.#start + maxBytes)
  }

  /**
   * The bytes of a range, clamped to the end: a view if they are in one piece, otherwise a copy.
   */
  range(from: number, to: number): Uint8Array {
    const length = Math.min(to, this.length) - from
    const first = this.together(from, length)
    if (first.length >= length) return first
    const bytes = new Uint8Array(length)
    for (let at = 0; at < length;) {
      const next = this.together(from + at, length - at)
      bytes.set(next, at)
      at += next.length
    }
    return bytes
  }

  #seek(at: number): Uint8Array {
    let piece = this.#pieces[this.#place] as Uint8Array
    while (at < this.#start) {
      piece = this.#pieces[--this.#place] as Uint8Array
      this.#start -= piece.length
    }
    while (at >= this.#start + piece.length) {
      this.#start += piece.length
      piece = this.#pieces[++this.#place] as Uint8Array
    }
    return piece
  }
}
