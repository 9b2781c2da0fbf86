/**
 * The receiving half of a stream of messages: it joins pieces into batches, and finds gaps.
 *
 * A batch is acknowledged only once the application has taken it. A slow or blocked application
 * therefore slows its senders, and no more than a window and a batch wait for it.
 */
import { costOf, maxBatchBytes } from '../contract/messages.ts'
import type { Ack, Piece } from '../wire/generated/messages.js'

/** A sender that keeps to its window never gets near this. */
const maxUntakenBytes = 8 * maxBatchBytes

export interface Arrival {
  /** Whether something before this piece was lost. */
  readonly hasGap: boolean
  /** The batch that this piece completes. */
  readonly batch: Uint8Array | undefined
}

/** How far the handlers that catch up have read a stream. */
export type Position = Pick<Ack, 'run' | 'stream' | 'serial'>

export class Inflow {
  #run = ''
  #stream = 0
  #serial = 0
  #expected = 0
  #lostUpTo = 0
  /** The offset in the latest acknowledgement. */
  #acknowledged = 0
  /** The offset that the sender wants acknowledged without delay. */
  #askedUpTo: number | undefined
  #untakenBytes = 0
  #partial: { readonly bytes: Uint8Array; filled: number } | undefined

  constructor(former?: Position) {
    if (former === undefined) return
    this.#begin(former)
    this.#serial = former.serial
  }

  get position(): Position {
    return { run: this.#run, stream: this.#stream, serial: this.#serial }
  }

  /** Whether an acknowledgement would tell the sender something. */
  get owesAck(): boolean {
    return this.#askedUpTo !== undefined || this.#takenUpTo > this.#acknowledged
  }

  get isAckDue(): boolean {
    return this.#askedUpTo !== undefined && this.#takenUpTo >= this.#askedUpTo
  }

  get #takenUpTo(): number {
    return Math.max(this.#acknowledged, this.#expected - this.#untakenBytes)
  }

  /** Returns undefined for a piece that others have overtaken, as after a change of the link. */
  onPiece(piece: Piece): Arrival | undefined {
    if (piece.run !== this.#run || piece.stream > this.#stream) this.#begin(piece)
    if (piece.stream < this.#stream || piece.offset < this.#expected) return undefined
    const isProbe = piece.data.length === 0 && !(piece.skippedMs > 0)
    const isAccepted = isProbe || this.#untakenBytes < maxUntakenBytes
    const hasGap = piece.offset > this.#expected || !isAccepted
    this.#expected = piece.offset + (isProbe ? 0 : costOf(piece.data.length))
    if (hasGap) {
      this.#partial = undefined
      this.#lostUpTo = isAccepted ? piece.offset : this.#expected
    }
    if (piece.wantsAck || hasGap) this.#askedUpTo ??= this.#expected
    const batch = isAccepted && piece.data.length > 0 ? this.#join(piece) : undefined
    this.#untakenBytes += batch?.length ?? 0
    return { hasGap, batch }
  }

  /** Counts the broadcast with this serial number, and returns true, if it is the next one. */
  advanceTo(serial: number): boolean {
    return serial === this.#serial + 1 && this.skipTo(serial)
  }

  /** Waits for no broadcast up to this serial number. Returns whether any was missing. */
  skipTo(serial: number): boolean {
    if (serial <= this.#serial) return false
    this.#serial = serial
    return true
  }

  onTaken(bytes: number): void {
    this.#untakenBytes = Math.max(0, this.#untakenBytes - bytes)
  }

  takeAck(): Ack {
    const offset = this.#takenUpTo
    this.#acknowledged = offset
    // A sender that has asked is waiting, so the rest is acknowledged as soon as it is taken.
    const hasRest = this.#askedUpTo !== undefined && offset < this.#expected
    this.#askedUpTo = hasRest ? this.#expected : undefined
    return {
      run: this.#run,
      stream: this.#stream,
      offset,
      lostUpTo: this.#lostUpTo,
      serial: this.#serial,
    }
  }

  #begin({ run, stream }: Position): void {
    this.#run = run
    this.#stream = stream
    this.#serial = this.#expected = this.#lostUpTo = this.#acknowledged = 0
    this.#askedUpTo = this.#partial = undefined
  }

  /** Drops the rest of a batch whose beginning was lost. */
  #join({ data, batchBytes }: Piece): Uint8Array | undefined {
    if (batchBytes > 0) {
      this.#partial = undefined
      if (batchBytes === data.length) return data
      if (batchBytes <= maxBatchBytes)
        this.#partial = { bytes: new Uint8Array(batchBytes), filled: 0 }
    }
    const partial = this.#partial
    if (partial === undefined || partial.filled + data.length > partial.bytes.length)
      return undefined
    partial.bytes.set(data, partial.filled)
    partial.filled += data.length
    if (partial.filled < partial.bytes.length) return undefined
    this.#partial = undefined
    return partial.bytes
  }
}
