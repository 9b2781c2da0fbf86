/**
 * Noise messages on a byte stream, each prefixed with its length in two bytes, high byte first. A
 * reader holds at most one incomplete message.
 */

const prefixBytes = 2

/** Bytes that Noise's cipher adds to a plaintext. */
export const tagBytes = 16

/** The longest plaintext that fits in one message. */
export const maxPlaintextBytes = 0xffff - tagBytes

/** Returns the message with its length in front, in one buffer, so that it takes one write. */
export function withLength(message: Uint8Array): Uint8Array {
  const bytes = Buffer.allocUnsafe(prefixBytes + message.byteLength)
  bytes.writeUInt16BE(message.byteLength)
  bytes.set(message, prefixBytes)
  return bytes
}

/** The readers share one buffer for split messages, because a large value splits nearly all of its own. */
let spare: Uint8Array | undefined

export class NoiseMessageReader {
  readonly #onMessage: (message: Uint8Array) => void
  /** The first byte of a length whose second byte has not arrived. */
  #highByte: number | undefined
  #incomplete: Uint8Array | undefined
  #filled = 0

  /** A message's memory may be reused once `onMessage` returns. */
  constructor(onMessage: (message: Uint8Array) => void) {
    this.#onMessage = onMessage
  }

  push(chunk: Uint8Array): void {
    let offset = 0
    while (offset < chunk.byteLength) {
      if (this.#incomplete !== undefined) {
        offset = this.#fill(this.#incomplete, chunk, offset)
      } else if (this.#highByte === undefined) {
        this.#highByte = chunk[offset++]
      } else {
        const length = this.#highByte * 256 + (chunk[offset++] as number)
        this.#highByte = undefined
        offset = this.#begin(length, chunk, offset)
      }
    }
  }

  /** Delivers a message that is complete in this chunk, or starts to buffer it. Returns the new offset. */
  #begin(length: number, chunk: Uint8Array, offset: number): number {
    const end = offset + length
    if (end <= chunk.byteLength) {
      this.#onMessage(chunk.subarray(offset, end))
      return end
    }
    // Every byte is written before the message is delivered.
    this.#incomplete = (spare ?? Buffer.allocUnsafeSlow(0xffff)).subarray(0, length)
    spare = undefined
    this.#filled = 0
    return offset
  }

  /** Returns the new offset. */
  #fill(message: Uint8Array, chunk: Uint8Array, offset: number): number {
    const part = chunk.subarray(offset, offset + message.byteLength - this.#filled)
    message.set(part, this.#filled)
    this.#filled += part.byteLength
    if (this.#filled === message.byteLength) {
      this.#incomplete = undefined
      this.#onMessage(message)
      spare = Buffer.from(message.buffer)
    }
    return offset + part.byteLength
  }
}
