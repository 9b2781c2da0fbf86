/**
 * Tells whether many members are joining or changing at once, as when a rack starts. Such members
 * answer late, and gossip of every record would make them later.
 */
import { type Instant, isLargeGroup, type PeerId } from '@quorate/kernel'
import type { Pace } from '../options.ts'

export class Wave {
  readonly #pace: Pick<Pace, 'waveMs'>
  /** When the latest few members joined or changed, the earliest first. */
  readonly #changedAt = new Map<PeerId, Instant>()
  #until: Instant = Number.NEGATIVE_INFINITY

  constructor(pace: Pick<Pace, 'waveMs'>) {
    this.#pace = pace
  }

  /** Whether the members that have changed within `waveMs` are a large group by themselves. */
  isRunning(now: Instant): boolean {
    return now < this.#until
  }

  onChange(id: PeerId, now: Instant): void {
    this.#changedAt.delete(id)
    this.#changedAt.set(id, now)
    if (!isLargeGroup(this.#changedAt.size)) return
    const [[earliest, at]] = this.#changedAt as unknown as [[PeerId, Instant]]
    this.#changedAt.delete(earliest)
    this.#until = at + this.#pace.waveMs
  }
}
