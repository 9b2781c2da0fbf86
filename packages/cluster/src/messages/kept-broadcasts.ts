/**
 * This peer's latest broadcasts, numbered from 1. The recent ones are always kept, because gossip is
 * late to announce a new member or its first handler. Older ones stay while a member needs them to catch up.
 */
import { assert, type Instant, type Timing } from '@quorate/kernel'
import { Queue } from '@quorate/replicated-state'
import type { MessageBatch } from '../contract/messages.ts'
import { memoryOf } from './outflow.ts'

type KeptBatch = MessageBatch & { readonly keptAt: Instant }

/** The first `count` broadcasts: their memory, and the time of the latest. */
interface Prefix {
  readonly count: number
  readonly bytes: number
  readonly at: Instant
}

const maxRecentBytes = 4 * 2 ** 20
const minRecentMs = 5_000
const maxBytes = 32 * 2 ** 20
/** A member that returns after a minute has another one to catch up. */
export const maxAgeMs = 120_000

const none: Prefix = { count: 0, bytes: 0, at: 0 }

export class KeptBroadcasts {
  readonly #timing: Timing
  readonly #batches = new Queue<KeptBatch>()
  #bytes = 0
  #old = none
  #dropped = none

  constructor(timing: Timing) {
    this.#timing = timing
  }

  get count(): number {
    return this.#dropped.count + this.#batches.length
  }

  /** The broadcasts that are no longer recent. */
  get old(): Prefix {
    return this.#old
  }

  /** The broadcasts that are no longer kept. */
  get dropped(): Prefix {
    return this.#dropped
  }

  get recentMs(): number {
    return Math.max(minRecentMs, 4 * this.#timing.probeIntervalMs)
  }

  get(number: number): KeptBatch {
    assert(number > this.#dropped.count && number <= this.count, 'only a kept broadcast is read')
    return this.#batches.at(number - 1 - this.#dropped.count) as KeptBatch
  }

  add(batch: MessageBatch, now: Instant): void {
    this.#batches.push({ to: undefined, bytes: batch.bytes, requests: batch.requests, keptAt: now })
    this.#bytes += memoryOf(batch)
  }

  /** Drops what exceeds the limits, and the old broadcasts before `neededFrom`. */
  trim(neededFrom: number, now: Instant): void {
    while (this.#old.count < this.count) {
      if (this.#fitsAfter(this.#old, maxRecentBytes, now - this.recentMs)) break
      this.#old = this.#extend(this.#old)
    }
    while (this.#dropped.count < this.#old.count) {
      const isNeeded = this.#dropped.count + 1 >= neededFrom
      if (isNeeded && this.#fitsAfter(this.#dropped, maxBytes, now - maxAgeMs)) break
      this.#dropped = this.#extend(this.#dropped)
      this.#batches.shift()
    }
  }

  #fitsAfter({ count, bytes }: Prefix, limitBytes: number, since: Instant): boolean {
    return this.#bytes - bytes <= limitBytes && this.get(count + 1).keptAt >= since
  }

  #extend({ count, bytes }: Prefix): Prefix {
    const batch = this.get(count + 1)
    return { count: count + 1, bytes: bytes + memoryOf(batch), at: batch.keptAt }
  }
}
