/**
 * Carries values in order, in parts that fit a peer's messages. A part starts with a byte each for the
 * format's version, its index and the number of parts, and four bytes for the value's serial number.
 */
import { Buffer } from 'node:buffer'
import { randomInt } from 'node:crypto'
import type { Messages } from '@quorate/peer'
import { decode, encode } from './codec.ts'

export const topic = 'quorate/socket.io'
const version = 1
const headerBytes = 7
const partBytes = 2 ** 19
const maxValueBytes = 32 * 2 ** 20
const maxQueuedBytes = 128 * 2 ** 20
/** The peer drops a burst that outruns a receiver, so the channel waits for it after this much. */
const burstBytes = 2 * 2 ** 20

export class Channel {
  /** The incomplete value of each sender. */
  readonly incoming = new Map<string, { serial: number; parts: Buffer[] }>()
  readonly #messages: Messages
  readonly #warn: (text: string, error?: unknown) => void
  readonly #queue: { part: Buffer; to: string | undefined }[] = []
  readonly #waiting: { sentBytes: number; resolve: () => void }[] = []
  #sentBytes = 0
  #queuedBytes = 0
  #burstBytes = 0
  #serial = randomInt(2 ** 32)

  constructor(messages: Messages, warn: (text: string, error?: unknown) => void) {
    this.#messages = messages
    this.#warn = warn
  }

  /** Resolves when the peer has taken all that is queued now. */
  get flushed(): Promise<void> {
    if (this.#queuedBytes === 0) return Promise.resolve()
    const sentBytes = this.#sentBytes + this.#queuedBytes
    return new Promise((resolve) => this.#waiting.push({ sentBytes, resolve }))
  }

  /** Sends to one member, or to all others. Warns and returns false if it cannot queue the value. */
  send(value: unknown, to?: string): boolean {
    const before = this.#queuedBytes
    try {
      if (before < maxQueuedBytes) this.#enqueue(encode(value), to)
      else this.#warn('drops events, because 128 MiB wait for other replicas; emit more slowly')
    } catch (error) {
      this.#warn('cannot encode an event or answer for other replicas', error)
    }
    const isQueued = this.#queuedBytes > before
    if (before === 0) void this.#flush()
    return isQueued
  }

  /** Returns the value that this part completes, if any. */
  receive(from: string, { buffer, byteOffset, length }: Uint8Array): unknown {
    const part = Buffer.from(buffer, byteOffset, length)
    if (part[0] !== version)
      return this.#warn(`ignores a replica with the format ${part[0]}; run the same release on all`)
    const [index, count, serial] = [part[1], part[2], part.readUInt32LE(3)]
    if (count === 1) return decode(part.subarray(headerBytes))
    const value = index === 0 ? { serial, parts: [] as Buffer[] } : this.incoming.get(from)
    this.incoming.delete(from)
    if (value?.serial !== serial || value.parts.length !== index)
      return this.#warn('missed a part of a large event; check the network')
    if (value.parts.push(part.subarray(headerBytes)) === count)
      return decode(Buffer.concat(value.parts))
    return void this.incoming.set(from, value)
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
    const messages = this.#messages
    while (this.#queue.length > 0) {
      for (const { part, to } of this.#queue.splice(0, 1_024)) {
        const sent = to ? messages.send(to, topic, part) : messages.broadcast(topic, part)
        const paced = sent.catch((error) => this.#warn('cannot reach other replicas', error))
        this.#burstBytes += part.length
        if (this.#burstBytes >= burstBytes) await paced
        this.#burstBytes %= burstBytes
        this.#queuedBytes -= part.length
        this.#sentBytes += part.length
        while (this.#waiting[0]?.sentBytes === this.#sentBytes) this.#waiting.shift()?.resolve()
      }
    }
  }
}
