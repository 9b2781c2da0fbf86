/**
 * Reads protobuf messages. The protobuf runtime's reader builds strings byte by byte, which
 * dominates the cost of transactions with long paths.
 *
 * Invalid UTF-8 is read as U+FFFD, so every decoded string encodes to the same bytes from then on.
 */
import { textOf } from './utf8.ts'

/** The maximum length of a varint. */
const numberBytes = 10
/** A new view for each number would cost more than the copy into this one. */
const doubleBytes = new Uint8Array(8)
const doubleView = new DataView(doubleBytes.buffer)

/** The reader that generated codecs use. Reading past the end throws. */
export class WireReader {
  readonly len: number
  pos = 0
  readonly #bytes: Uint8Array

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
    this.len = bytes.length
  }

  uint32(): number {
    const value = this.uint64Number()
    if (value > 0xffff_ffff) throw new RangeError('a number has more than 32 bits')
    return value
  }

  /** Reads an enum value. All our enums start at 0, so none is negative. */
  int32(): number {
    return this.uint32()
  }

  sint32(): number {
    const value = this.uint32()
    return (value >>> 1) ^ -(value & 1)
  }

  /** A value above 2⁵³ − 1 is inexact and is not a safe integer. */
  uint64Number(): number {
    const first = this.#bytes[this.pos] as number
    if (first < 0x80) {
      this.pos++
      return first
    }
    return this.#number()
  }

  uint64(): bigint {
    const start = this.pos
    const inexact = this.#number()
    if (Number.isSafeInteger(inexact)) return BigInt(inexact)
    let value = 0n
    for (let at = this.pos - 1; at >= start; at--) {
      value = (value << 7n) | BigInt((this.#bytes[at] as number) & 0x7f)
    }
    if (value >= 2n ** 64n) throw new RangeError('a number has more than 64 bits')
    return value
  }

  bool(): boolean {
    return this.uint64Number() !== 0
  }

  double(): number {
    const start = this.#take(8)
    for (let i = 0; i < 8; i++) doubleBytes[i] = this.#bytes[start + i] as number
    return doubleView.getFloat64(0, true)
  }

  /** Returns a view into the input, not a copy. */
  bytes(): Uint8Array {
    const length = this.uint32()
    const start = this.#take(length)
    return this.#bytes.subarray(start, start + length)
  }

  string(): string {
    const start = this.#take(this.uint32())
    return textOf(this.#bytes, start, this.pos)
  }

  /** Skips a field that this version does not know. */
  skipType(type: number): void {
    if (type === 0) this.#number()
    else if (type === 1) this.#take(8)
    else if (type === 2) this.#take(this.uint32())
    else if (type === 5) this.#take(4)
    else throw new Error(`unknown wire type ${type}`)
  }

  /** Reads a varint: seven bits per byte, least significant first. */
  #number(): number {
    const bytes = this.#bytes
    let value = 0
    let unit = 1
    for (let count = 0; count < numberBytes; count++) {
      const byte = bytes[this.#take(1)] as number
      value += (byte & 0x7f) * unit
      if (byte < 0x80) return value
      unit *= 128
    }
    throw new RangeError('a varint is too long')
  }

  /** Consumes `count` bytes and returns their offset. */
  #take(count: number): number {
    const start = this.pos
    if (count > this.len - start) throw new RangeError('the message ends too early')
    this.pos = start + count
    return start
  }
}

interface Codec<T> {
  readonly decode: (reader: never, length: undefined, options: object | undefined) => T
}

/** Decodes a message with its generated codec. */
export function decodeMessage<T>(bytes: Uint8Array, codec: Codec<T>, options?: object): T {
  return codec.decode(new WireReader(bytes) as never, undefined, options)
}
