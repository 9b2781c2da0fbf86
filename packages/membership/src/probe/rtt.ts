/**
 * Probe round-trip times, smoothed as in TCP (RFC 6298 §2): each sample has a weight of one eighth.
 * They show which members are near. No timeout depends on them.
 */
import type { PeerId } from '@quorate/kernel'

const weight = 1 / 8

/** The first sample is often far too high, because a process is busy as it starts. */
const samplesToSettle = 24

export class RoundTrips {
  readonly #isKnown: (id: PeerId) => boolean
  readonly #smoothed = new Map<PeerId, { readonly ms: number; readonly samples: number }>()
  /** Above this size, the entries of unknown peers are pruned. */
  #maxSize = 16

  /** `isKnown` returns whether a peer is still in the view, even as a tombstone. */
  constructor(isKnown: (id: PeerId) => boolean) {
    this.#isKnown = isKnown
  }

  /** In milliseconds; undefined while nothing was measured. */
  get(id: PeerId): number | undefined {
    return this.#smoothed.get(id)?.ms
  }

  /** Whether the first sample has lost its weight, so that fewer samples will do from now on. */
  isSettled(id: PeerId): boolean {
    return (this.#smoothed.get(id)?.samples ?? 0) >= samplesToSettle
  }

  measured(id: PeerId, ms: number): void {
    const { ms: before, samples } = this.#smoothed.get(id) ?? { ms, samples: 0 }
    this.#smoothed.set(id, { ms: before + weight * (ms - before), samples: samples + 1 })
    if (this.#smoothed.size <= this.#maxSize) return
    for (const each of this.#smoothed.keys()) if (!this.#isKnown(each)) this.#smoothed.delete(each)
    this.#maxSize = Math.max(16, 2 * this.#smoothed.size)
  }
}
