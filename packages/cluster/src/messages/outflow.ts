/**
 * The sending half of a stream of messages: a queue of batches, which leave in pieces as the window
 * allows. No piece is sent twice. The receiver sees a gap in the offsets instead.
 */
import { assert, type Instant } from '@quorate/kernel'
import { Queue } from '@quorate/replicated-state'
import { costOf, type MessageBatch } from '../contract/messages.ts'
import type { Ack, Piece } from '../wire/generated/messages.js'
import { minShareBytes, type StreamWindow } from './stream-window.ts'

type Numbering = Partial<Pick<Piece, 'serial' | 'repeatFor'>>

/** Stands in the queue for the broadcasts that were left out there. */
interface Skip extends Numbering {
  skippedAt: Instant
}

export interface QueuedBatch extends MessageBatch, Numbering {
  /** The time of a broadcast that was kept until this peer heard of the receiver. */
  readonly keptAt?: Instant
}

/** The memory that a queued batch takes. */
export function memoryOf({ bytes }: MessageBatch): number {
  return bytes.length + 256
}

/**
 * Less than this is outside the window, and needs no acknowledgement of its own. The reply or the
 * next check carries one.
 */
const askEveryBytes = 2_048

export class Outflow {
  /** The memory that the queue takes. */
  queuedBytes = 0
  /** The bytes of broadcasts and one-way batches that have not left. */
  broadcastBytes = 0
  /** The memory of the queued repeats. They pace no sender. */
  repeatBytes = 0
  /** The queued batches that are for this receiver alone. */
  directBatches = 0
  /** The highest id of a request that has begun to leave. */
  sentRequest = 0
  readonly window: StreamWindow
  readonly #id: Pick<Piece, 'run' | 'stream'>
  readonly #queue = new Queue<QueuedBatch | Skip>()
  /** The queued items that a gap follows. */
  readonly #beforeGap = new WeakSet<MessageBatch | Skip>()
  /** How much of the first batch has left. */
  #position = 0
  #offset = 0
  #acknowledged = 0
  /** The end of the latest piece that asked for an acknowledgement. */
  #askedUpTo = 0
  #lostUpTo = 0
  #expectsAck = false
  /** Whether a broadcast of this stream has had a serial number. */
  #isNumbered = false
  /** No one-way batch or unnumbered broadcast comes after this offset. Infinite while one is queued. */
  #unrepairableUpTo = 0

  constructor(run: string, stream: number, window: StreamWindow) {
    this.window = window
    this.#id = { run, stream }
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0
  }

  get isInFlight(): boolean {
    return this.#acknowledged < this.#offset
  }

  /** Whether the receiver has acknowledged everything. */
  get isSettled(): boolean {
    return this.isEmpty && this.#acknowledged === this.#offset && !this.#expectsAck
  }

  get #isRepairable(): boolean {
    return this.#isNumbered && this.#acknowledged >= this.#unrepairableUpTo
  }

  /** Whether the acknowledgement is one of this stream. */
  owns({ run, stream, offset }: Ack): boolean {
    return run === this.#id.run && stream === this.#id.stream && offset <= this.#offset
  }

  /** Makes a settled stream wait for one more acknowledgement, so that it is probed. */
  expectAck(): void {
    this.#expectsAck ||= this.isSettled
  }

  add(batch: QueuedBatch): void {
    this.#queue.push(batch)
    this.queuedBytes += memoryOf(batch)
    if (batch.repeatFor) this.repeatBytes += memoryOf(batch)
    else if (batch.to === undefined || batch.isOneWay) {
      this.broadcastBytes += batch.bytes.length
      this.#onBroadcast(batch.serial !== undefined)
    }
    if (batch.to !== undefined) this.directBatches++
  }

  /** Tells the receiver that a broadcast at this time left it out. */
  skip(at: Instant, isNumbered = false): void {
    this.#onBroadcast(isNumbered)
    const last = this.#queue.at(this.#queue.length - 1)
    if (last !== undefined && 'skippedAt' in last && !last.repeatFor)
      last.skippedAt = Math.max(last.skippedAt, at)
    else this.#queue.push({ skippedAt: at })
  }

  /** Tells the handlers that catch up not to wait for the broadcasts up to a serial number. */
  giveUp(skip: Required<Skip>): void {
    this.#queue.push(skip)
  }

  /** Makes the receiver see a gap after what is queued, if no more than a reply is missing. */
  leaveGap(): void {
    const last = this.#queue.at(this.#queue.length - 1)
    if (last === undefined) this.#offset++
    else this.#beforeGap.add(last)
  }

  /** Empties the queue, which leaves a gap. Returns the requests that have not begun to leave. */
  drop(): number[] {
    this.#expectsAck = false
    if (this.isEmpty) return []
    const requests = [...this.#queue].flatMap((item) => ('requests' in item ? item.requests : []))
    this.#queue.clear()
    this.#position = this.queuedBytes = this.broadcastBytes = this.directBatches = 0
    this.repeatBytes = 0
    this.leaveGap()
    this.#onEmptied()
    return requests.filter((id) => id > this.sentRequest)
  }

  /** Removes and returns the pieces that fit the window, which this many streams share. */
  take(streams: number, now: Instant): Partial<Piece>[] {
    const { window } = this
    const pieces: Partial<Piece>[] = []
    const share = window.share(streams, now)
    const end = this.#offset + window.room(share, streams, now)
    for (let item = this.#queue.first; item !== undefined; item = this.#queue.first) {
      const room = end - this.#offset
      if (room < minShareBytes) break
      pieces.push(
        'skippedAt' in item ? this.#takeSkip(item, now) : this.#takePiece(item, room, now),
      )
      if (item !== this.#queue.first && this.#beforeGap.delete(item)) this.#offset++
    }
    if (this.isEmpty) this.#onEmptied()
    const last = pieces.at(-1)
    const unasked = this.#offset - Math.max(this.#askedUpTo, this.#acknowledged)
    if (last !== undefined && (unasked >= Math.min(askEveryBytes, share) || !this.isEmpty)) {
      last.wantsAck = true
      window.onSent(this.#offset, unasked, now)
      this.#askedUpTo = this.#offset
    }
    return pieces
  }

  /** Shows the receiver a gap at the end of the stream, and replaces a lost acknowledgement. */
  probe(): Partial<Piece> {
    return { ...this.#id, offset: this.#offset, wantsAck: true, isRepairable: this.#isRepairable }
  }

  /** Takes an acknowledgement that it `owns`. Returns `gap` if the receiver reports a new one. */
  onAck({ offset, lostUpTo }: Ack, now: Instant): 'gap' | 'progress' | undefined {
    const outcome = offset > this.#acknowledged || this.#expectsAck ? 'progress' : undefined
    this.#expectsAck = false
    this.#acknowledged = Math.max(this.#acknowledged, offset)
    this.window.onAcknowledged(offset, now)
    if (lostUpTo <= this.#lostUpTo) return outcome
    this.#lostUpTo = lostUpTo
    return 'gap'
  }

  #onBroadcast(isNumbered: boolean): void {
    if (isNumbered) this.#isNumbered = true
    else this.#unrepairableUpTo = Number.POSITIVE_INFINITY
  }

  #onEmptied(): void {
    const counted = this.queuedBytes + this.broadcastBytes + this.repeatBytes + this.directBatches
    assert(counted === 0, 'an empty queue counts no bytes')
    this.#unrepairableUpTo = Math.min(this.#unrepairableUpTo, this.#offset)
  }

  #takeSkip({ skippedAt, ...numbering }: Skip, now: Instant): Partial<Piece> {
    const offset = this.#offset
    this.#offset += costOf(0)
    this.#queue.shift()
    const flags = { isBroadcast: true, isRepairable: this.#isRepairable }
    return { ...this.#id, ...numbering, ...flags, offset, skippedMs: now - skippedAt + 1 }
  }

  #takePiece(batch: QueuedBatch, room: number, now: Instant): Partial<Piece> {
    const { to, isOneWay, bytes, requests, keptAt, serial = 0, repeatFor = 0 } = batch
    const { run, stream } = this.#id
    const offset = this.#offset
    const position = this.#position
    const isWhole = position === 0 && bytes.length <= room
    const data = (isWhole ? bytes : bytes.subarray(position, position + room)) as Piece['data']
    const isBroadcast = to === undefined || isOneWay === true
    this.#offset += costOf(data.length)
    this.#position += data.length
    this.sentRequest = requests.at(-1) ?? this.sentRequest
    if (isBroadcast && !repeatFor) this.broadcastBytes -= data.length
    if (this.#position === bytes.length) {
      this.#queue.shift()
      this.#position = 0
      this.queuedBytes -= memoryOf(batch)
      if (repeatFor) this.repeatBytes -= memoryOf(batch)
      if (to !== undefined) this.directBatches--
    }
    const batchBytes = position === 0 ? bytes.length : 0
    const keptMs = keptAt === undefined ? 0 : now - keptAt + 1
    return {
      run,
      stream,
      offset,
      data,
      batchBytes,
      isBroadcast,
      keptMs,
      serial,
      repeatFor,
      isRepairable: this.#isRepairable,
      wantsAck: false,
    }
  }
}
