/**
 * Carries values in order, in parts that fit a peer's messages. A part starts with a byte each for the
 * format's version, its index and the number of parts, and four bytes for the value's serial number.
 */
import { Buffer } from 'node:buffer'
import { randomInt } from 'node:crypto'
import type { Messages } from '@quorate/peer'
import { setBounded } from './bounded-map.ts'
import { decode, encode } from './codec.ts'

export const defaultTopic = 'quorate/socket.io'
const version = 1
const headerBytes = 7
const partBytes = 2 ** 19
const maxValueBytes = 32 * 2 ** 20
const maxQueuedBytes = 128 * 2 ** 20
/**
 * A frozen receiver holds the peer's promises for 2 s, so the channels run this far ahead of them. The
 * peer drops what exceeds twice as much, and counts an overhead for each message.
 */
const maxAheadBytes = 16 * 2 ** 20
const overheadBytes = 256
/** A backlog leaves in bursts of this size, so that it does not block the event loop. */
const burstBytes = 2 * 2 ** 20
/** An answer can overtake a repeated broadcast, so one sender's large values can interleave. */
const maxIncomplete = 4

/** All channels of a peer fill the same queues. */
const aheadOf = new WeakMap<Messages, { bytes: number }>()

const onlyPart = (value: unknown): Buffer =>
  Buffer.concat([Buffer.from([version, 0, 1, 0, 0, 0, 0]), encode(value)])

export class Channel {
  /** The parts of each sender's incomplete values, by serial number. */
  readonly incoming = new Map<string, Map<number, Buffer[]>>()
  /** Awaited after the first burst, because a member that the peer has not met cannot slow it down. */
  met: Promise<void> | undefined
  readonly #messages: Messages
  readonly #topic: string
  readonly #ahead: { bytes: number }
  readonly #warn: (text: string, error?: unknown) => void
  readonly #queue: { part: Buffer; to: string | undefined }[] = []
  readonly #waiting: { sentBytes: number; resolve: (paced: Promise<void>) => void }[] = []
  #paced = Promise.resolve()
  #sentBytes = 0
  #queuedBytes = 0
  #serial = randomInt(2 ** 32)

  constructor(
    messages: Messages,
    warn: (text: string, error?: unknown) => void,
    topic = defaultTopic,
  ) {
    this.#messages = messages
    this.#topic = topic
    this.#ahead = aheadOf.get(messages) ?? { bytes: 0 }
    aheadOf.set(messages, this.#ahead)
    this.#warn = warn
  }

  get isFull(): boolean {
    return this.#queuedBytes >= maxQueuedBytes
  }

  get isIdle(): boolean {
    return this.#queuedBytes + this.#ahead.bytes === 0
  }

  /** Resolves when the peer has taken all that is queued now, and is ready for more. */
  get flushed(): Promise<void> {
    if (this.#queuedBytes === 0) return this.#paced
    const sentBytes = this.#sentBytes + this.#queuedBytes
    return new Promise((resolve) => this.#waiting.push({ sentBytes, resolve }))
  }

  /** Sends to one member, or to all others. Warns and returns false if it cannot queue the value. */
  send(value: unknown, to?: string): boolean {
    const before = this.#queuedBytes
    try {
      if (!this.isFull) this.#enqueue(encode(value), to)
      else this.#warn('drops events, because 128 MiB wait for other replicas; emit more slowly')
    } catch (error) {
      this.#warn('cannot encode an event or answer for other replicas', error)
    }
    const isQueued = this.#queuedBytes > before
    if (before === 0) void this.#flush()
    return isQueued
  }

  /** Broadcasts a small value unless others are queued. A stopped peer causes no warning. */
  sendIfEmpty(value: unknown): void {
    if (this.#queuedBytes === 0)
      this.#messages.broadcast(this.#topic, onlyPart(value)).catch(() => {})
  }

  /** Resolves with the member's answer to this small value. */
  request(value: unknown, to: string, signal?: AbortSignal): Promise<Uint8Array> {
    return this.#messages.request(to, this.#topic, onlyPart(value), { signal })
  }

  /** Returns the value that this part completes, if any. */
  receive(from: string, { buffer, byteOffset, length }: Uint8Array): unknown {
    const part = Buffer.from(buffer, byteOffset, length)
    if (part[0] !== version)
      return this.#warn(`ignores a replica with the format ${part[0]}; run the same release on all`)
    const [index, count, serial] = [part[1], part[2], part.readUInt32LE(3)]
    if (count === 1) return decode(part.subarray(headerBytes))
    const values = this.incoming.get(from) ?? new Map<number, Buffer[]>()
    const parts = index === 0 ? [] : (values.get(serial) ?? [])
    const isNext = parts.length === index
    values.delete(serial)
    if (isNext && parts.push(part.subarray(headerBytes)) !== count)
      setBounded(values, serial, parts, maxIncomplete)
    if (values.size > 0) this.incoming.set(from, values)
    else this.incoming.delete(from)
    if (!isNext) return this.#warn('missed a part of a large event; check the network')
    return parts.length === count ? decode(Buffer.concat(parts)) : undefined
  }

  #enqueue(bytes: Buffer, to: string | undefined): void {
    if (bytes.length > maxValueBytes)
      return this.#warn(
        'cannot send over 32 MiB to other replicas; split the event',
        `${bytes.length} bytes`,
      )
    const count = Math.ceil(bytes.length / partBytes)
    this.#serial = (this.#serial + 1) >>> 0
    for (let index = 0; index < count; index++) {
      const start = index * partBytes
      const part = Buffer.allocUnsafe(headerBytes + Math.min(partBytes, bytes.length - start))
      part.set([version, index, count])
      bytes.copy(part, part.writeUInt32LE(this.#serial, 3), start)
      this.#queue.push({ part, to })
      this.#queuedBytes += part.length
    }
  }

  async #flush(): Promise<void> {
    let burstEnd = Number.POSITIVE_INFINITY
    while (this.#queue.length > 0) {
      for (const { part, to } of this.#queue.splice(0, 1_024)) {
        if (this.met && this.#sentBytes >= burstBytes) {
          await this.met
          this.met = undefined
          burstEnd = 0
        }
        this.#paced = this.#pass(part, to)
        if (this.#ahead.bytes >= maxAheadBytes || this.#sentBytes >= burstEnd) {
          await this.#paced
          burstEnd = this.#sentBytes + burstBytes
        }
        this.#queuedBytes -= part.length
        this.#sentBytes += part.length
        while (this.#waiting[0]?.sentBytes === this.#sentBytes)
          this.#waiting.shift()?.resolve(this.#paced)
      }
    }
  }

  #pass(part: Buffer, to: string | undefined): Promise<void> {
    const bytes = part.length + overheadBytes
    const onEnd = (error: unknown) => {
      this.#ahead.bytes -= bytes
      if (error) this.#warn('cannot reach other replicas', error)
    }
    this.#ahead.bytes += bytes
    if (to) return this.#messages.send(to, this.#topic, part).then(onEnd, onEnd)
    return this.#messages.broadcast(this.#topic, part).then(onEnd, onEnd)
  }
}
