/**
 * Frames on a byte stream, each prefixed with its length as an unsigned varint. A reader holds at
 * most one incomplete frame and grows its buffer only as bytes arrive, so a sender cannot exhaust
 * memory just by declaring a large length.
 */
import { encode, encodeUint8Array, encodingLength } from 'uint8-varint'

/** Maximum frame length. A sender that declares more is disconnected. */
export const maxFrameBytes = 4 * 2 ** 20

const firstBufferBytes = 64 * 2 ** 10
/** Most large frames then need only one more buffer. Each discarded one hastens a full collection. */
const bufferGrowth = 32

/** A frame of this length is worth a write of its own, instead of a copy. */
const minUncopiedBytes = 128 * 2 ** 10

/** How many bytes a frame of this length takes on the stream. */
export function framedBytes(length: number): number {
  return encodingLength(length) + length
}

/** Joins length-prefixed frames into one buffer, so that they take one write and few packets. */
export function joinFrames(frames: readonly Uint8Array[], totalBytes: number): Uint8Array {
  // Small buffers come from Node's pool. Only the bytes written below are returned.
  const joined = Buffer.allocUnsafe(totalBytes)
  let offset = 0
  for (const frame of frames) {
    encodeUint8Array(frame.byteLength, joined, offset)
    offset += encodingLength(frame.byteLength)
    joined.set(frame, offset)
    offset += frame.byteLength
  }
  return new Uint8Array(joined.buffer, joined.byteOffset, offset)
}

/** The same bytes as `joinFrames`, in several chunks if that avoids copying a large frame. */
export function chunksOf(frames: readonly Uint8Array[], totalBytes: number): Uint8Array[] {
  if (totalBytes < minUncopiedBytes) return [joinFrames(frames, totalBytes)]
  const chunks: Uint8Array[] = []
  let small: Uint8Array[] = []
  const joinSmall = () => {
    const bytes = small.reduce((sum, { byteLength }) => sum + framedBytes(byteLength), 0)
    if (small.length > 0) chunks.push(joinFrames(small, bytes))
    small = []
  }
  for (const frame of frames) {
    if (frame.byteLength < minUncopiedBytes) {
      small.push(frame)
      continue
    }
    joinSmall()
    chunks.push(encode(frame.byteLength), frame)
  }
  joinSmall()
  return chunks
}

export class FrameReader {
  readonly #onFrame: (frame: Uint8Array) => void
  #isEnded = false
  #length = 0
  #lengthBits = 0
  #frame: Uint8Array | undefined
  #filled = 0

  /** Each frame passed to `onFrame` has its own buffer of exactly its length. */
  constructor(onFrame: (frame: Uint8Array) => void) {
    this.#onFrame = onFrame
  }

  /** Reads a chunk. Returns false if the framing is invalid; nothing more is read after that. */
  push(chunk: Uint8Array): boolean {
    let offset = 0
    while (offset < chunk.byteLength && !this.#isEnded) {
      if (this.#frame !== undefined) {
        offset += this.#fill(this.#frame, chunk, offset)
      } else if (this.#readLength(chunk[offset++] as number)) {
        offset += this.#begin(chunk, offset)
      }
    }
    return !this.#isEnded
  }

  /** Stops delivering frames, including those in the rest of the current chunk. */
  end(): void {
    this.#isEnded = true
    this.#frame = undefined
  }

  /** True when the length is complete. */
  #readLength(byte: number): boolean {
    this.#length += (byte & 0x7f) * 2 ** this.#lengthBits
    this.#lengthBits += 7
    const isLast = byte < 0x80
    const isOver = this.#length > maxFrameBytes || (!isLast && this.#lengthBits >= 28)
    if (isOver || (isLast && this.#length === 0)) this.end()
    return isLast && !this.#isEnded
  }

  /** Delivers a frame that is complete in this chunk, or starts to buffer it. */
  #begin(chunk: Uint8Array, offset: number): number {
    if (chunk.byteLength - offset < this.#length) {
      this.#frame = new Uint8Array(Math.min(this.#length, firstBufferBytes))
      this.#filled = 0
      return 0
    }
    const frame = new Uint8Array(this.#length)
    frame.set(chunk.subarray(offset, offset + this.#length))
    this.#complete(frame)
    return frame.byteLength
  }

  #fill(frame: Uint8Array, chunk: Uint8Array, offset: number): number {
    const count = Math.min(this.#length - this.#filled, chunk.byteLength - offset)
    let buffer = frame
    if (this.#filled + count > buffer.byteLength) {
      const grown = Math.max(this.#filled + count, buffer.byteLength * bufferGrowth)
      buffer = new Uint8Array(Math.min(this.#length, grown))
      buffer.set(frame.subarray(0, this.#filled))
      this.#frame = buffer
    }
    buffer.set(chunk.subarray(offset, offset + count), this.#filled)
    this.#filled += count
    if (this.#filled === this.#length) this.#complete(buffer)
    return count
  }

  #complete(frame: Uint8Array): void {
    this.#frame = undefined
    this.#length = 0
    this.#lengthBits = 0
    this.#onFrame(frame)
  }
}
