/** ZooKeeper's serialization: big-endian numbers, and bytes, text and lists behind a 32-bit count. */
import { putText, textOf } from '@quorate/kernel'

/** The bytes are not what the protocol allows. */
export class MalformedError extends Error {}

/** Reads one frame. It never allocates more than the frame's size suggests. */
export class JuteReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length
  }

  /** The bytes that have not been read. */
  get rest(): Uint8Array {
    return this.#bytes.subarray(this.#at)
  }

  int(): number {
    return intAt(this.#bytes, this.#take(4))
  }

  long(): bigint {
    return (BigInt(this.int()) << 32n) + BigInt(this.int() >>> 0)
  }

  bool(): boolean {
    return this.#bytes[this.#take(1)] !== 0
  }

  /** Returns a view into the frame, or undefined for null. */
  buffer(): Uint8Array | undefined {
    const count = this.int()
    return count === -1 ? undefined : this.#bytes.subarray(this.#take(count), this.#at)
  }

  /** Reads null as the empty string. */
  text(): string {
    const count = this.int()
    return count === -1 ? '' : textOf(this.#bytes, this.#take(count), this.#at)
  }

  /** Reads null as the empty list. */
  list<T>(read: () => T): T[] {
    const count = this.int()
    if (count < -1) throw new MalformedError('a list has a negative length')
    const items: T[] = []
    while (items.length < count) items.push(read())
    return items
  }

  #take(count: number): number {
    const start = this.#at
    if (count < 0 || count > this.#bytes.length - start) {
      throw new MalformedError('a field does not fit its frame')
    }
    this.#at += count
    return start
  }
}

export function intAt(bytes: Uint8Array, at: number): number {
  const high = ((bytes[at] as number) << 24) | ((bytes[at + 1] as number) << 16)
  return high | ((bytes[at + 2] as number) << 8) | (bytes[at + 3] as number)
}

const noBytes = new Uint8Array(0)

/** Collects frames until they are taken. */
export class JuteWriter {
  #bytes = noBytes
  #at = 0

  get length(): number {
    return this.#at
  }

  /** Writes what `write` writes as one frame. */
  frame(write: () => void): void {
    const start = this.#at
    this.int(0)
    write()
    this.#put(start, this.#at - start - 4)
  }

  take(): Uint8Array {
    const bytes = this.#bytes.subarray(0, this.#at)
    this.#bytes = noBytes
    this.#at = 0
    return bytes
  }

  int(value: number): this {
    this.#reserve(4)
    this.#put(this.#at, value)
    this.#at += 4
    return this
  }

  long(value: bigint): this {
    return this.int(Number(value >> 32n)).int(Number(value & 0xffff_ffffn))
  }

  bool(value: boolean): this {
    this.#reserve(1)
    this.#bytes[this.#at++] = value ? 1 : 0
    return this
  }

  buffer(value: Uint8Array | undefined): this {
    if (value === undefined) return this.int(-1)
    return this.int(value.length).raw(value)
  }

  /** Writes the bytes without a count. */
  raw(value: Uint8Array): this {
    this.#reserve(value.length)
    this.#bytes.set(value, this.#at)
    this.#at += value.length
    return this
  }

  text(value: string): this {
    this.#reserve(4 + 3 * value.length)
    const count = putText(value, this.#bytes.subarray(this.#at + 4))
    this.int(count).#at += count
    return this
  }

  list<T>(items: readonly T[], write: (item: T) => void): this {
    this.int(items.length)
    for (const item of items) write(item)
    return this
  }

  #put(at: number, value: number): void {
    const bytes = this.#bytes
    bytes[at] = value >>> 24
    bytes[at + 1] = value >>> 16
    bytes[at + 2] = value >>> 8
    bytes[at + 3] = value
  }

  #reserve(count: number): void {
    if (this.#at + count <= this.#bytes.length) return
    const bytes = new Uint8Array(Math.max(256, 2 * this.#at + count))
    bytes.set(this.#bytes.subarray(0, this.#at))
    this.#bytes = bytes
  }
}
