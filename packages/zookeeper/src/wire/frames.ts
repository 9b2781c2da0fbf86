/** Splits a byte stream into frames, each of which stands behind its 32-bit length. */
import { intAt, MalformedError } from './jute.ts'

export class FrameSplitter {
  /** The unread bytes are those from `#start` up to `#end`. */
  #bytes: Uint8Array = new Uint8Array(0)
  #start = 0
  #end = 0

  /** The next four bytes as a number; undefined until they have arrived. */
  get nextLength(): number | undefined {
    return this.#end - this.#start < 4 ? undefined : intAt(this.#bytes, this.#start)
  }

  get unreadBytes(): number {
    return this.#end - this.#start
  }

  push(chunk: Uint8Array): void {
    const unread = this.#end - this.#start
    if (unread === 0) {
      this.#reset(chunk, chunk.length)
      return
    }
    // Doubling keeps the cost linear when a large frame arrives byte by byte.
    if (this.#end + chunk.length > this.#bytes.length) {
      const bytes = new Uint8Array(2 * unread + chunk.length)
      bytes.set(this.#bytes.subarray(this.#start, this.#end))
      this.#reset(bytes, unread)
    }
    this.#bytes.set(chunk, this.#end)
    this.#end += chunk.length
  }

  /**
   * Returns the next frame if it is complete. Later calls never change its bytes.
   * @throws MalformedError as soon as its length is known to exceed `maxBytes`.
   */
  next(maxBytes: number): Uint8Array | undefined {
    const length = this.nextLength
    if (length === undefined) return undefined
    if (length < 0 || length > maxBytes) throw new MalformedError('a frame is too long')
    const end = this.#start + 4 + length
    if (end > this.#end) return undefined
    const frame = this.#bytes.subarray(this.#start + 4, end)
    this.#start = end
    if (end === this.#end) this.#reset(new Uint8Array(0), 0)
    return frame
  }

  #reset(bytes: Uint8Array, end: number): void {
    this.#bytes = bytes
    this.#start = 0
    this.#end = end
  }
}
