/**
 * Tells whether many members are starting together, as after a power cut. Such members answer late, and
 * gossip of every record would make them later.
 *
 * Only new addresses begin a wave, so members that keep changing their metadata cause none. The joiners change
 * their records as they find their place, and for a limited time each change resumes the wave.
 */
import {
  type Address,
  forgetOldest,
  type Instant,
  isLargeGroup,
  never,
  retryFactorOf,
} from '@quorate/kernel'
import type { Pace } from '../options.ts'

/** For how many times `waveMs` after the joins a change resumes the wave, in a group of nine. */
const resumableWaves = 3

const maxAddresses = 32

export class Wave {
  /** When the latest crowd was seen to join. */
  joinedAt: Instant = never
  readonly #pace: Pick<Pace, 'waveMs'>
  /** When the latest few addresses appeared, the earliest first. */
  readonly #seenAt = new Map<Address, Instant>()
  #until: Instant = never

  constructor(pace: Pick<Pace, 'waveMs'>) {
    this.#pace = pace
  }

  isRunning(now: Instant): boolean {
    return now < this.#until
  }

  /**
   * A wave begins when the addresses that have appeared within `waveMs` are a large group by themselves.
   * Gossip copes better with lost datagrams, so a peer that is not slow waits for twice as many.
   */
  onJoin(address: Address, isSlow: boolean, now: Instant): void {
    const { waveMs } = this.#pace
    if (now < (this.#seenAt.get(address) ?? never) + waveMs) return
    for (const [seen, at] of this.#seenAt) if (at + waveMs <= now) this.#seenAt.delete(seen)
    this.#seenAt.set(address, now)
    forgetOldest(this.#seenAt, maxAddresses)
    if (!isLargeGroup(this.#seenAt.size / (isSlow ? 1 : 2))) return
    this.joinedAt = now
    this.#until = now + waveMs
  }

  /** `size`: the number of live members. */
  onChange(size: number, now: Instant): void {
    const { waveMs } = this.#pace
    if (now < this.joinedAt + resumableWaves * retryFactorOf(size) * waveMs)
      this.#until = now + waveMs
  }

  /** Forgets the joins, because their addresses were new only to this peer. */
  cancel(): void {
    this.#seenAt.clear()
    this.joinedAt = this.#until = never
  }
}
