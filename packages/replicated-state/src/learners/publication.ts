/**
 * Publishes each range of entries once, when it is committed, regardless of the number of learners.
 * This is only an optimization: the streams deliver whatever is lost (see learner-feed.ts).
 *
 * Pubsub has no acknowledgements, and so no window. It therefore carries only light traffic. Under
 * more, publication pauses, and the streams send each learner what its path delivers.
 */
import { assumedBytesPerMs, type Instant, type SendWindow, type Timing } from '@quorate/kernel'
import { maxEntriesPerMessage, maxPublishedEntryBytes, targetPublishedBytes } from '../limits.ts'
import type { Store } from '../log/store.ts'
import type { Encoded } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import type { Learners } from './learners.ts'

export interface PublicationOptions {
  readonly store: Store
  readonly outbox: Outbox
  readonly learners: Learners
  readonly timing: Timing
}

/** For how many heartbeats a pause outlasts the traffic that caused it. */
const pausedHeartbeats = 20

export class Publication {
  readonly #options: PublicationOptions
  /** Entries up to this index were published, or were committed while no learner listened. */
  #upTo: number
  readonly #sharedWindow: SendWindow
  /** The log's last index at the last review, and when a learner on the slowest network would have it. */
  #reviewed: number
  #deliveredAt: Instant = Number.NEGATIVE_INFINITY
  #pausedAfter: number | undefined
  #pausedUntil: Instant = Number.NEGATIVE_INFINITY

  constructor(options: PublicationOptions, sharedWindow: SendWindow) {
    this.#options = options
    this.#sharedWindow = sharedWindow
    this.#upTo = options.store.commitIndex
    this.#reviewed = options.store.log.last.index
  }

  get isPaused(): boolean {
    return this.#pausedAfter !== undefined
  }

  /** The last index that was published before the pause; undefined without a pause. */
  get pausedAfter(): number | undefined {
    return this.#pausedAfter
  }

  pause(now: Instant): void {
    this.#pausedAfter ??= this.#upTo
    this.#pausedUntil = now + pausedHeartbeats * this.#options.timing.heartbeatMs
  }

  /**
   * Pauses if the log grows too fast for one learner, or if the unpublished entries are too much to
   * send to all at once. Uncommitted entries count, because a follower publishes without asking.
   */
  review(now: Instant): void {
    const { store, learners, timing } = this.#options
    const { log } = store
    const bytesAfter = (index: number) =>
      log.bytesBetween(Math.max(index, log.base.index), log.last.index)
    const addedBytes = bytesAfter(this.#reviewed)
    this.#reviewed = log.last.index
    const queueMs = Math.max(0, this.#deliveredAt - now) + addedBytes / assumedBytesPerMs
    this.#deliveredAt = now + Math.min(queueMs, timing.leaseMs)
    const maxBurstBytes = Math.max(
      this.#sharedWindow.size(now),
      (assumedBytesPerMs * timing.leaseMs) / 4,
    )
    const isBurst = bytesAfter(this.#upTo) * learners.listeners > maxBurstBytes
    if (learners.listeners > 0 && (isBurst || queueMs > timing.leaseMs / 4)) this.pause(now)
    else if (now >= this.#pausedUntil) this.#pausedAfter = undefined
  }

  /**
   * Publishes the entries committed since the last call, if any learner listens. While a follower
   * publishes instead, `delegatedIndex` says how far it is, so that the leader can resume there.
   */
  flush(delegatedIndex?: number): void {
    const { store, learners } = this.#options
    const after = Math.max(this.#upTo, store.log.base.index)
    this.#upTo = Math.max(after, delegatedIndex ?? store.commitIndex)
    if (delegatedIndex === undefined && learners.listeners > 0 && !this.isPaused) {
      publishCommitted(this.#options, after)
    }
  }
}

/** Publishes the committed entries after index `after`, which must not be compacted. */
export function publishCommitted(
  { store, outbox }: Pick<PublicationOptions, 'store' | 'outbox'>,
  after: number,
): void {
  const { log, commitIndex } = store
  for (let previousIndex = after; previousIndex < commitIndex;) {
    const maxCount = Math.min(maxEntriesPerMessage, commitIndex - previousIndex)
    const entries = log.slice(previousIndex + 1, targetPublishedBytes, maxCount)
    const commit = previousIndex + entries.length
    if ((entries[0] as Encoded).bytes.length <= maxPublishedEntryBytes) {
      const previousTerm = log.term(previousIndex) as number
      outbox.mark('gossip-published')
      outbox.publish({ type: 'append', previousTerm, previousIndex, entries, commit, probe: false })
    } else outbox.mark('gossip-too-large')
    previousIndex = commit
  }
}
