/**
 * Counts the probes that a member answered only through a relay or over a link, which shows an
 * operator where datagrams are blocked. The protocol does not depend on the counts.
 */
import type { PeerId } from '@quorate/kernel'

export class DatagramPaths {
  readonly #isKnown: (id: PeerId) => boolean
  readonly #missed = new Map<PeerId, number>()
  /** Above this size, the entries of unknown peers are pruned. */
  #maxSize = 16

  /** `isKnown` returns whether a peer is still in the view, even as a tombstone. */
  constructor(isKnown: (id: PeerId) => boolean) {
    this.#isKnown = isKnown
  }

  /** The probes since the member's last direct ack; undefined if it has answered none. */
  missedBy(id: PeerId): number | undefined {
    return this.#missed.get(id)
  }

  onAck(id: PeerId, isDirect: boolean): void {
    this.#missed.set(id, isDirect ? 0 : (this.#missed.get(id) ?? 0) + 1)
    if (this.#missed.size <= this.#maxSize) return
    for (const each of this.#missed.keys()) if (!this.#isKnown(each)) this.#missed.delete(each)
    this.#maxSize = 16 + 2 * this.#missed.size
  }
}
