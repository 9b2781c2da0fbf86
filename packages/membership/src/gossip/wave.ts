/**
 * Tells whether many members are starting together, as after a power cut. Such members answer late, and
 * gossip of every record would make them later.
 *
 * Only joins begin a wave, so members that keep changing their metadata cause none. The joiners change
 * their records as they find their place, and for a limited time each change resumes the wave.
 */
import { type Address, type Instant, isLargeGroup, never, retryFactorOf } from '@quorate/kernel'
import type { Pace } from '../options.ts'

/** For how many times `waveMs` after the joins a change resumes the wave, in a group of nine. */
const resumableWaves = 3

export class Wave {
  readonly #pace: Pick<Pace, 'waveMs'>
  /** When the latest few addresses appeared, the earliest first. */
  readonly #seenAt = new Map<Address, Instant>()
  #joinedAt: Instant = never
  #until: Instant = never

  constructor(pace: Pick<Pace, 'waveMs'>) {
    this.#pace = pace
  }

  isRunning(now: Instant): boolean {
    return now < this.#until
  }

  /** A wave begins when the addresses that have appeared within `waveMs` are a large group by themselves. */
  onJoin(address: Address, now: Instant): void {
    const { waveMs } = this.#pace
    if (!this.#seenAt.has(address)) this.#seenAt.set(address, now)
    for (const [earliest, at] of this.#seenAt) {
      const isCrowd = isLargeGroup(this.#seenAt.size)
      if (at + waveMs > now && !isCrowd) return
      this.#seenAt.delete(earliest)
      if (at + waveMs > now) [this.#joinedAt, this.#until] = [now, now + waveMs]
    }
  }

  /** `size`: the number of live members. */
  onChange(size: number, now: Instant): void {
    const { waveMs } = this.#pace
    if (now < this.#joinedAt + resumableWaves * retryFactorOf(size) * waveMs)
      this.#until = now + waveMs
  }

  /** Forgets the joins, because their addresses were new only to this peer. */
  cancel(): void {
    this.#seenAt.clear()
    this.#joinedAt = this.#until = never
  }
}
