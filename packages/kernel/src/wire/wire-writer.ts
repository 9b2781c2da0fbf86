/**
 * Writes protobuf messages in a single pass. The protobuf runtime's writer records each field as an
 * object and writes them all at the end. That takes several times as long, and Quorate sends many
 * small messages.
 *
 * Every message is written into the same scratch buffer and copied out when it is finished. So each
 * takes only its own length, and nothing is reallocated while it grows. Long byte fields bypass the
 * scratch buffer and are copied at most once, into the finished message. Finished messages are never
 * modified.
 */
import { minLongBytes, withMargins, wrap } from './margins.ts'
import { SlabAllocator } from './slab.ts'
import { putText } from './utf8.ts'

const slabBytes = 16_384
/**
 * A larger scratch buffer is not kept for the next message. It is up to twice the message's size.
 */
const keptBytes = 4_194_304
/** The maximum length of a varint. */
const numberBytes = 10
/** A call to the engine costs as much as encoding this many code units in JavaScript. */
const longText = 64
const doubleBytes = new Uint8Array(8)
const doubleView = new DataView(doubleBytes.buffer)

/** A long byte field, and the offset in the scratch buffer where it belongs. */
interface LongField {
  at: number
  readonly bytes: Uint8Array
}

/** The writer that generated codecs use. It has only the methods that our messages need. */
export class WireWriter {
  readonly #slabs = new SlabAllocator(slabBytes)
  #bytes = new Uint8Array(slabBytes)
  #at = 0
  /** The offsets of the length prefixes of the nested messages that are being written. */
  #open: number[] = []
  /** In the order of their offsets. */
  readonly #long: LongField[] = []

  /** Starts the next message and discards any unfinished one. */
  begin(): void {
    this.#at = 0
    if (this.#open.length > 0) this.#open.length = 0
    if (this.#long.length > 0) this.#long.length = 0
  }

  finish(): Uint8Array {
    const written = this.#bytes.subarray(0, this.#at)
    const message =
      this.#long.length === 0
        ? this.#slabs.copy(written)
        : this.#join(written, this.#long.splice(0))
    if (this.#bytes.length > keptBytes) this.#bytes = new Uint8Array(slabBytes)
    return message
  }

  uint32(value: number): this {
    return this.uint64Number(value >>> 0)
  }

  /** Writes an enum value. All our enums start at 0, so none is negative. */
  int32(value: number): this {
    return this.uint32(value)
  }

  /** Zigzag: small numbers of either sign are short. */
  sint32(value: number): this {
    return this.uint32((value << 1) ^ (value >> 31))
  }

  /** A whole number from 0 to 2⁵³ − 1: seven bits a byte, the lowest first. */
  uint64Number(value: number): this {
    this.#reserve(numberBytes)
    const bytes = this.#bytes
    let at = this.#at
    let rest = value
    for (; rest > 0x7fff_ffff; rest = Math.floor(rest / 128)) bytes[at++] = (rest & 0x7f) | 0x80
    for (; rest > 0x7f; rest >>>= 7) bytes[at++] = (rest & 0x7f) | 0x80
    bytes[at++] = rest
    this.#at = at
    return this
  }

  /** A whole number from 0 to 2⁶⁴ − 1. It is slower than `uint64Number`. */
  uint64(value: bigint): this {
    if (value < 2n ** 53n) return this.uint64Number(Number(value))
    this.#reserve(2)
    const low = Number(value & 0x3fffn)
    this.#bytes[this.#at++] = (low & 0x7f) | 0x80
    this.#bytes[this.#at++] = (low >> 7) | 0x80
    return this.uint64Number(Number(value >> 14n))
  }

  bool(value: boolean): this {
    return this.uint32(value ? 1 : 0)
  }

  double(value: number): this {
    this.#reserve(8)
    doubleView.setFloat64(0, value, true)
    this.#bytes.set(doubleBytes, this.#at)
    this.#at += 8
    return this
  }

  /** The value must not change before `finish`. */
  bytes(value: Uint8Array): this {
    this.uint32(value.length)
    if (value.length >= minLongBytes) {
      this.#long.push({ at: this.#at, bytes: value })
      return this
    }
    this.#reserve(value.length)
    this.#bytes.set(value, this.#at)
    this.#at += value.length
    return this
  }

  /** Writes UTF-8. A lone surrogate has no valid encoding: its three bytes are read as U+FFFD. */
  string(value: string): this {
    this.fork()
    this.#reserve(3 * value.length)
    if (value.length >= longText) {
      this.#at += putText(value, this.#bytes.subarray(this.#at))
      return this.ldelim()
    }
    const bytes = this.#bytes
    let at = this.#at
    for (let i = 0; i < value.length; i++) {
      const unit = value.charCodeAt(i)
      if (unit < 0x80) {
        bytes[at++] = unit
        continue
      }
      const point = value.codePointAt(i) as number
      if (point > 0xffff) i++
      at = putPoint(bytes, at, point)
    }
    this.#at = at
    return this.ldelim()
  }

  /** Starts a nested message, and reserves one byte for its length prefix. */
  fork(): this {
    this.#reserve(1)
    this.#open.push(this.#at++)
    return this
  }

  /** Ends a nested message. Most are short enough for the one-byte length prefix. */
  ldelim(): this {
    const at = this.#open.pop() as number
    const begin = at + 1
    const end = this.#at
    const long = this.#long
    let length = end - begin
    let first = long.length
    for (; first > 0 && (long[first - 1] as LongField).at > at; first--) {
      length += (long[first - 1] as LongField).bytes.length
    }
    if (length < 0x80) {
      this.#bytes[at] = length
      return this
    }
    let more = 0
    for (let rest = length; rest > 0x7f; rest >>>= 7) more++
    // Writing the prefix below must not grow the buffer, which would keep only what precedes it.
    this.#reserve(numberBytes)
    this.#bytes.copyWithin(begin + more, begin, end)
    for (let i = first; i < long.length; i++) (long[i] as LongField).at += more
    this.#at = at
    this.uint32(length)
    this.#at = end + more
    return this
  }

  /** Returns the written bytes with the long fields in their places. */
  #join(written: Uint8Array, long: readonly LongField[]): Uint8Array {
    if (long.length === 1) {
      const { at, bytes } = long[0] as LongField
      const wrapped = wrap(written.subarray(0, at), bytes, written.subarray(at))
      if (wrapped !== undefined) return wrapped
    }
    const length = long.reduce((sum, { bytes }) => sum + bytes.length, written.length)
    const message = withMargins(length)
    let from = 0
    let to = 0
    for (const { at, bytes } of long) {
      message.set(written.subarray(from, at), to)
      to += at - from
      message.set(bytes, to)
      to += bytes.length
      from = at
    }
    message.set(written.subarray(from), to)
    return message
  }

  /** Ensures capacity for `count` more bytes. */
  #reserve(count: number): void {
    const needed = this.#at + count
    if (needed <= this.#bytes.length) return
    const bytes = new Uint8Array(2 * needed)
    bytes.set(this.#bytes.subarray(0, this.#at))
    this.#bytes = bytes
  }
}

/** Encodes a non-ASCII code point: a lead byte, then six bits per byte. Returns the end offset. */
function putPoint(bytes: Uint8Array, at: number, point: number): number {
  const following = point < 0x800 ? 1 : point < 0x1_0000 ? 2 : 3
  const mark = following === 1 ? 0xc0 : following === 2 ? 0xe0 : 0xf0
  bytes[at] = mark | (point >>> (6 * following))
  for (let i = 1; i <= following; i++) {
    bytes[at + i] = 0x80 | ((point >>> (6 * (following - i))) & 0x3f)
  }
  return at + following + 1
}

interface Codec<T> {
  readonly encode: (message: T, writer: never, options: { lengthDelimited: boolean }) => void
}

const sharedWriter = new WireWriter()

/**
 * Encodes a message with its generated codec. Messages that are kept for long need a writer of
 * their own, because each would retain a slab full of others that were only sent.
 */
export function encodeMessage<T>(
  message: T,
  codec: Codec<T>,
  writer = sharedWriter,
): Uint8Array<ArrayBuffer> {
  writer.begin()
  codec.encode(message, writer as never, { lengthDelimited: false })
  return writer.finish() as Uint8Array<ArrayBuffer>
}
