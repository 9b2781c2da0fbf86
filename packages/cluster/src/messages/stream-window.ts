/**
 * How much of one stream of messages may be in flight. All streams of a peer also share one window.
 *
 * Only the leader sends much of the log, but all peers may send messages at once. So a byte counts
 * several times in these windows. They start and end that much smaller, and grow as usual.
 */
import { assumedBytesPerMs, type Instant, SendWindow, type Timing } from '@quorate/kernel'

const weight = 8

/** A stream with nothing in flight may always send this much. */
export const minShareBytes = 512

/** The most that a receiver has to hold, however fast the path is. */
const maxFlightBytes = 2 ** 20

/** The most that a stream may have in flight only because a processor is busy. */
const maxLagBytes = 32 * 1_024

export class StreamWindow {
  /**
   * How late the timers of the sender or the receiver are. The windows take that delay for a slow path,
   * and shrink to 2 KiB. But the path is idle meanwhile, and small pieces cost more processor time.
   */
  #lagMs = 0
  readonly #own: SendWindow
  readonly #shared: SendWindow

  constructor(timing: Timing, shared: SendWindow) {
    this.#own = new SendWindow(timing, shared)
    this.#shared = shared
  }

  /** This stream's equal part of the shared window. */
  share(streams: number, now: Instant): number {
    return Math.max(minShareBytes, Math.floor(this.#shared.size(now) / weight / streams))
  }

  /** The bytes that may be sent now. A stream may always fill its share, so none starves. */
  room(share: number, streams: number, now: Instant): number {
    const flight = this.#own.bytesInFlight / weight
    const sharedRoom = Math.max(this.#shared.room(now) / weight, share - flight)
    const room = Math.min(sharedRoom, this.#own.room(now) / weight, maxFlightBytes - flight)
    const lagBytes = Math.min(maxLagBytes, (assumedBytesPerMs * this.#lagMs) / streams)
    return Math.floor(Math.max(room, lagBytes - flight))
  }

  onLag(lagMs: number): void {
    this.#lagMs = lagMs
  }

  onSent(offset: number, bytes: number, now: Instant): void {
    this.#own.onSent(offset, weight * bytes, now)
  }

  onAcknowledged(offset: number, now: Instant): void {
    this.#own.onAcknowledged(offset, now)
  }

  /** Leaves the shared window to the others, because the receiver does not answer. */
  release(): void {
    this.#own.release()
  }
}
