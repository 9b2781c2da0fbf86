/** A limiter's clocks, and the periods that follow from its window. */
import { type RealTime, realTime } from '@quorate/peer'
import type { RecipePeer } from '../arguments.ts'

/** The share of the window by which the grants under one key may differ in age. */
const spanShare = 0.025
const maxOpenMs = 50
const maxShortWindowMs = 2_000
const maxTimedWindowMs = 300_000
const minValidMs = 1_000
/** The most that `validMs` returns. Peers with another limit rely on both bounds. */
const maxValidMs = 15_000

export class Timing {
  readonly time: RealTime
  /** A key counts its first grant for as long as its last, so this much of the rate can be lost. */
  readonly spanMs: number
  /** How long a batch stays open after its first grant. */
  readonly openMs: number
  /** In a short window, the time of one more write would cost a noticeable part of the rate. */
  readonly isShortWindow: boolean
  /** In a very long window, the extra second of a key's TTL is not worth a timer and a write. */
  readonly isLeftToTtl: boolean
  readonly #peer: RecipePeer
  readonly #perMs: number

  constructor(peer: RecipePeer, perMs: number) {
    this.#peer = peer
    this.#perMs = perMs
    this.time = peer.jobs.time
    this.spanMs = Math.max(1, perMs * spanShare)
    this.openMs = Math.min(this.spanMs, maxOpenMs)
    this.isShortWindow = perMs <= maxShortWindowMs
    this.isLeftToTtl = perMs > maxTimedWindowMs
  }

  /** The monotonic clock. */
  now(): number {
    return (this.time.performanceNow ?? realTime.performanceNow)()
  }

  /** The time on this peer's clock in which a whole window passes, even if the clock runs fast. */
  get keepMs(): number {
    return this.#perMs * (1 + this.#driftBound)
  }

  /** How long a batch may issue grants after its write was sent. In a short window it also waits. */
  validMs(writeMs: number): number {
    return minValidMs + 2 * writeMs + (this.isShortWindow ? 2 * this.#perMs : 0)
  }

  /** Outlasts the window of the last grant if this peer's clock is slow and the leader's is fast. */
  ttlMs(validMs: number): number {
    const drift = this.#driftBound
    // Log time counts whole milliseconds.
    return Math.ceil((validMs / (1 - drift) + this.#perMs) * (1 + drift)) + 1
  }

  /**
   * How long a batch of a longer window counts after this peer has seen its key: for the validity
   * that its TTL shows, and then for this window.
   */
  countMs(ttlMs: number, longerPerMs: number): number {
    const drift = this.#driftBound
    const shownMs = ttlMs / (1 + drift) - longerPerMs
    const mostMs = maxValidMs / (1 - drift)
    // A result outside the bounds means that the writer had another drift bound.
    return (shownMs < minValidMs ? mostMs : Math.min(shownMs, mostMs)) * (1 + drift) + this.keepMs
  }

  get #driftBound(): number {
    return driftBoundOf(this.#peer, this.now())
  }
}

const rereadMs = 1_000
const driftBounds = new WeakMap<object, { readonly bound: number; readonly readAt: number }>()

/** `inspect()` lists all members, which is too much work for each batch. */
function driftBoundOf(peer: RecipePeer, now: number): number {
  const known = driftBounds.get(peer)
  if (known !== undefined && now - known.readAt < rereadMs) return known.bound
  const bound = peer.inspect().settings.timing.driftBound
  driftBounds.set(peer, { bound, readAt: now })
  return bound
}
