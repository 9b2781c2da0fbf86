/**
 * Sizes a window of unacknowledged bytes by what the path delivers. Heartbeats queue behind those
 * bytes, so they must arrive within a small part of the lease.
 *
 * Each acknowledgement shows that the path delivered a number of bytes in a round trip. The window
 * is what that rate delivers in the target time: up to a quarter of the lease, plus the round trip of the
 * empty path (compare FAST TCP, Wei et al. 2006). With a lease of 400 ms on a short path, 64 KiB that
 * are answered in 50 ms allow 128 KiB, and an answer in 200 ms allows 32 KiB.
 */
import { BaseRoundTrip } from './base-round-trip.ts'
import type { Instant } from './machine/machine.ts'
import type { Timing } from './timing.ts'

/** 10 Mbit/s. A window assumes this rate until it has measured one. */
export const assumedBytesPerMs = 1_250

/** Smaller messages would cost more than they save. */
export const minWindowBytes = 16 * 1024

/** The growth in one round trip. A traffic shaper passes a short burst at any speed, so that proves little. */
const maxGain = 4

/** A late answer takes a window of two messages down to one. */
const maxLateGain = 0.7

interface Sent {
  readonly mark: number
  readonly bytes: number
  readonly at: Instant
  /** The bytes in flight with this message: in its own window, and in the shared one. */
  readonly flight: number
  readonly sharedFlight: number
  /** What the shared window had delivered by then. */
  readonly delivered: number
}

/**
 * The bytes in flight to one receiver. Send while `room` is above 0; a message may exceed it. Call
 * `onSent` for each message, `onAcknowledged` for each answer, and `clear` when the link changes.
 */
export class SendWindow {
  readonly #timing: Pick<Timing, 'leaseMs'>
  readonly #shared: SendWindow | undefined
  /** The part of the assumed rate that this sender may use before it has measured the path. */
  initialShare = 1
  #sent: Sent[] = []
  #flight = 0
  /** The oldest bytes in flight, which no longer count in the shared window. */
  #released = 0
  #lastBytes = 0
  #delivered = 0
  #size = 0
  /** A size that the traffic has not confirmed for a while says nothing about the path. */
  #validUntil: Instant = Number.NEGATIVE_INFINITY
  readonly #base = new BaseRoundTrip()
  /** When a window that is down to one message may next try two. */
  #tryAt: Instant = Number.NEGATIVE_INFINITY
  #delayMs = 0

  /**
   * Receivers that may be behind one bottleneck have the same `shared` window. It counts and measures
   * the messages of them all, and the sender checks its `room` too.
   */
  constructor(timing: Pick<Timing, 'leaseMs'>, shared?: SendWindow) {
    this.#timing = timing
    this.#shared = shared
  }

  get bytesInFlight(): number {
    return this.#flight
  }

  get messagesInFlight(): number {
    return this.#sent.length
  }

  /** Whether the last answer took hardly longer than on the empty path. */
  get isPrompt(): boolean {
    return this.#delayMs <= this.#timing.leaseMs / 16
  }

  /** How long the oldest message, and all that was ahead of it, takes at the assumed rate. */
  get transitMs(): number {
    return (this.#sent[0]?.sharedFlight ?? 0) / assumedBytesPerMs
  }

  /** How many bytes may be in flight. */
  size(now: Instant): number {
    if (now < this.#validUntil) return this.#size
    return Math.max(
      minWindowBytes,
      (this.initialShare * assumedBytesPerMs * this.#timing.leaseMs) / 8,
    )
  }

  /** How many more bytes may be sent now; 0 if the window is full. */
  room(now: Instant): number {
    const room = Math.floor(this.size(now)) - this.#flight
    // The next message may be as large as the last one, and half of it should fit.
    return this.#flight > 0 && room < this.#lastBytes / 2 ? 0 : room
  }

  /** The size for the next message. Several should be in flight, so that the window refills evenly. */
  messageBytes(now: Instant): number {
    return Math.max(minWindowBytes, Math.min(this.room(now), Math.floor(this.size(now) / 4)))
  }

  /** `mark` is what the answer will name, such as an index or an offset. It must not decrease. */
  onSent(mark: number, bytes: number, now: Instant): void {
    this.#add(bytes)
    if (this.#shared !== undefined) this.#shared.#add(bytes)
    const all = this.#shared ?? this
    const [flight, sharedFlight, delivered] = [this.#flight, all.#flight, all.#delivered]
    this.#sent.push({ mark, bytes, at: now, flight, sharedFlight, delivered })
  }

  /** All messages up to `mark` have arrived. */
  onAcknowledged(mark: number, now: Instant): void {
    const all = this.#shared ?? this
    const flightBefore = all.#flight
    let last: Sent | undefined
    while ((this.#sent[0]?.mark ?? Number.POSITIVE_INFINITY) <= mark) {
      last = this.#sent.shift() as Sent
      this.#remove(last.bytes)
      all.#delivered += last.bytes
    }
    if (last === undefined) return
    const gain = this.#measure(last, Math.max(last.sharedFlight, flightBefore), now)
    this.#resize(last.flight * gain, gain < 1, now)
    if (all === this) return
    // A message may overtake those to other receivers, so only the bytes that have arrived prove a rate.
    const proven =
      gain < 1 ? last.sharedFlight : Math.min(last.sharedFlight, all.#delivered - last.delivered)
    all.#resize(last.sharedFlight + proven * (gain - 1), gain < 1, now)
  }

  /** Frees this window's part of the shared one, so that a silent receiver does not hold up the others. */
  release(): void {
    if (this.#shared !== undefined) this.#shared.#flight -= this.#flight - this.#released
    this.#released = this.#flight
  }

  /** Forgets the messages in flight, because they are lost. */
  clear(): void {
    this.#remove(this.#flight)
    this.#sent = []
  }

  #add(bytes: number): void {
    this.#flight += bytes
    this.#lastBytes = bytes
  }

  #remove(bytes: number): void {
    const released = Math.min(bytes, this.#released)
    this.#flight -= bytes
    this.#released -= released
    if (this.#shared !== undefined) this.#shared.#flight -= bytes - released
  }

  /** Returns how many times the flight would have fitted the target time. */
  #measure({ bytes, at }: Sent, loadBytes: number, now: Instant): number {
    const { leaseMs } = this.#timing
    const ms = now - at
    const isAlone = loadBytes < 1.5 * bytes
    this.#base.add(ms, loadBytes, isAlone, now)
    this.#delayMs = ms - this.#base.ms
    // A few large messages overshoot the target by much, so they need a lower one.
    const queueMs = leaseMs / (loadBytes > 3 * bytes ? 4 : 5)
    // A busy receiver looks like a long path, and a lease fits no longer one.
    const gain = (Math.min(this.#base.ms, leaseMs * 0.75) + queueMs) / ms
    if (gain >= 2) return Math.min(gain, maxGain)
    if (this.isPrompt) return 2
    // One message at a time would never show whether the path is slow or only long.
    if (isAlone && this.#base.isSteady && now >= this.#tryAt) {
      this.#tryAt = now + 8 * leaseMs
      return 2
    }
    return gain < 1 ? Math.min(gain, maxLateGain) : gain
  }

  /** A timely answer only raises the size, and a late one only lowers it. */
  #resize(measured: number, isLate: boolean, now: Instant): void {
    const size = this.size(now)
    if (!isLate && measured < size / 2) return
    const next = isLate ? Math.min(size, measured) : Math.max(size, measured)
    this.#size = Math.max(minWindowBytes, next)
    this.#validUntil = now + 2 * this.#timing.leaseMs
  }
}
