/** Decides which of the application's handlers get a batch, or the notice of a loss. */
import { type Instant, type PeerId, slewBoundOf } from '@quorate/kernel'
import { type Audience, messageBits } from '../contract/messages.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { Piece } from '../wire/generated/messages.js'
import type { Channel } from './channel.ts'
import type { Arrival } from './inflow.ts'

const notYet = Number.POSITIVE_INFINITY

/** A kept broadcast seems younger by its time on the way, and by the drift of two clocks. */
const rejoinMarginMs = 500

export class Delivery {
  readonly #parts: Pick<ClusterParts, 'context' | 'timing'>
  readonly #boot: number
  /** Since when there is a handler, and one that catches up. */
  #since: Instant = notYet
  #catchUpSince: Instant = notYet
  /** When this process's former identity ended, which may have got the broadcasts until then. */
  #rejoinedAt: Instant = Number.NEGATIVE_INFINITY

  constructor(parts: Pick<ClusterParts, 'context' | 'timing'>, boot: number) {
    this.#parts = parts
    this.#boot = boot
  }

  get hasHandler(): boolean {
    return this.#since < notYet
  }

  get catchesUp(): boolean {
    return this.#catchUpSince < notYet
  }

  /** The `messageBits` that announce the handlers. */
  get bits(): number {
    const { takesBroadcasts, catchesUp } = messageBits
    return (this.hasHandler ? takesBroadcasts : 0) | (this.catchesUp ? catchesUp : 0)
  }

  /** Returns false if only `catchUp` has changed. */
  setHandlers(since: Instant = notYet, catchUpSince: Instant = notYet): boolean {
    const isSame = this.hasHandler && since < notYet && this.catchesUp !== catchUpSince < notYet
    if (!isSame) this.#since = since
    this.#catchUpSince = catchUpSince
    return !isSame
  }

  onRejoined(at: Instant): void {
    this.#rejoinedAt = at + rejoinMarginMs
  }

  /** This clock has stood still, so it would date a skipped broadcast too early. */
  onResumed(lostMs: number): void {
    this.#since -= lostMs
    this.#catchUpSince -= lostMs
  }

  onPiece(channel: Channel, piece: Piece, { hasGap, batch }: Arrival, now: Instant): void {
    const { peer: from, inflow } = channel
    const isRepeat = piece.repeatFor > 0
    // An earlier run of this peer may have got what is repeated for it.
    const isForThisRun = !isRepeat || piece.repeatFor === this.#boot
    const since = isRepeat ? this.#catchUpSince : this.#since
    const isMissed = piece.skippedMs > 0 && this.#isAfter(since, piece.skippedMs, now)
    if (hasGap || (isMissed && !isRepeat))
      this.reportLoss(from, piece.isRepairable ? 'plain' : undefined)
    if (isForThisRun && piece.skippedMs > 0 && inflow.skipTo(piece.serial) && isMissed)
      this.reportLoss(from, 'catch-up')
    if (batch === undefined) return
    const isNext = piece.serial === 0 || (isForThisRun && inflow.advanceTo(piece.serial))
    const isTooOld = piece.keptMs > 0 && !this.#isAfter(since, piece.keptMs, now)
    if (isTooOld || (isRepeat && !isNext)) return inflow.onTaken(batch.length)
    if (piece.keptMs > 0 && !this.#isAfter(this.#rejoinedAt, piece.keptMs, now)) {
      this.reportLoss(from)
      return inflow.onTaken(batch.length)
    }
    const notice = { type: 'messages', from, bytes: batch } as const
    const only = isRepeat ? 'catch-up' : 'plain'
    this.#parts.context.push(isNext && !isRepeat ? notice : { ...notice, only })
  }

  reportLoss(from: PeerId, only?: Audience): void {
    if (this.hasHandler)
      this.#parts.context.push({ type: 'messages-lost', from, ...(only && { only }) })
  }

  /** Whether a piece of this age is from after `since`. The time on the way only makes it seem younger. */
  #isAfter(since: Instant, ageMs: number, now: Instant): boolean {
    return now - (ageMs - 1) * (1 - 2 * slewBoundOf(this.#parts.timing.driftBound)) >= since
  }
}
