/**
 * The messages within a batch. Each record has a byte for its kind, a byte for the length of its topic
 * and four for the length of its value. Then follow eight bytes for a request's id, except in a
 * broadcast, and the topic and the value. An empty topic repeats the one before.
 */
import { Buffer } from 'node:buffer'

export const kinds = {
  broadcast: 1,
  request: 2,
  /** A request whose handler may start only on the leader. */
  leaderRequest: 3,
  /** The caller no longer waits. */
  cancel: 4,
  reply: 5,
  /** The handler threw. The topic is the error's code, and the value its message. */
  failure: 6,
  /** The handler did not run. The value is the reason. */
  refusal: 7,
  /** Precedes a `failure`, with the error's name, code and stack as JSON, or a schema's `refusal`, with its text. */
  cause: 8,
} as const

/** A string stands for its UTF-8, which is written straight into the batch. */
export type Payload = Uint8Array | string

export interface MessageRecord<Value = Uint8Array> {
  readonly kind: number
  readonly id: number
  readonly topic: string
  readonly value: Value
}

export const maxTopicBytes = 128
export const maxValueBytes = 2 ** 20

const headerBytes = 6
const idBytes = 8

/** Small records share a batch of this size. A larger record is a batch of its own. */
const batchBytes = 32_768

export class BatchWriter {
  #scratch: Buffer | undefined
  #buffer: Buffer | undefined
  #length = 0
  #topic = ''

  /** Returns false if the batch has no room. An empty batch takes any record. */
  add({ kind, id, topic, value }: MessageRecord<Payload>, valueBytes: number): boolean {
    const mostBytes = headerBytes + idBytes + maxTopicBytes + valueBytes
    if (this.#length > 0 && this.#length + mostBytes > batchBytes) return false
    this.#scratch ??= Buffer.alloc(batchBytes)
    const buffer = mostBytes > batchBytes ? Buffer.alloc(mostBytes) : this.#scratch
    const start = this.#length
    let at = start + headerBytes
    if (kind !== kinds.broadcast) at = buffer.writeDoubleLE(id, at)
    const topicBytes = topic === this.#topic ? 0 : buffer.write(topic, at, maxTopicBytes)
    buffer[start] = kind
    buffer[start + 1] = topicBytes
    buffer.writeUInt32LE(valueBytes, start + 2)
    at += topicBytes
    if (typeof value === 'string') buffer.write(value, at)
    else buffer.set(value, at)
    this.#buffer = buffer
    this.#length = at + valueBytes
    if (topicBytes > 0) this.#topic = topic
    return true
  }

  /** Returns the batch in a buffer of its own, so that it retains no other while it waits. */
  finish(): Uint8Array {
    const buffer = this.#buffer as Buffer
    const bytes = new Uint8Array(buffer.buffer, buffer.byteOffset, this.#length)
    this.#length = 0
    this.#topic = ''
    this.#buffer = undefined
    return buffer === this.#scratch ? bytes.slice() : bytes
  }
}

export class BatchReader {
  readonly #buffer: Buffer
  #at = 0
  #topic = ''

  constructor({ buffer, byteOffset, length }: Uint8Array) {
    this.#buffer = Buffer.from(buffer, byteOffset, length)
  }

  /** The bytes that have not been read. */
  get leftBytes(): number {
    return this.#buffer.length - this.#at
  }

  /** Goes back to before the last record, where this many bytes were left. */
  rewind(leftBytes: number): void {
    this.#at = this.#buffer.length - leftBytes
  }

  /** Returns undefined, and skips the rest, if the bytes are no record. The value is not copied. */
  next(): MessageRecord | undefined {
    const buffer = this.#buffer
    const start = this.#at
    this.#at = buffer.length
    if (start + headerBytes > buffer.length) return undefined
    const kind = buffer[start] as number
    const topicAt = start + headerBytes + (kind === kinds.broadcast ? 0 : idBytes)
    const valueAt = topicAt + (buffer[start + 1] as number)
    const valueBytes = buffer.readUInt32LE(start + 2)
    if (valueAt + valueBytes > buffer.length) return undefined
    this.#at = valueAt + valueBytes
    if (valueAt > topicAt) this.#topic = buffer.toString('utf8', topicAt, valueAt)
    const id = kind === kinds.broadcast ? 0 : buffer.readDoubleLE(start + headerBytes)
    const value = new Uint8Array(buffer.buffer, buffer.byteOffset + valueAt, valueBytes)
    return { kind, id, topic: this.#topic, value }
  }
}
