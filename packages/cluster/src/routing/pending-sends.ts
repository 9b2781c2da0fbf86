/**
 * Buffers membership messages for a peer until a link to it opens. These messages may be lost, so
 * the buffer is small and drops the oldest when it is full.
 */
import { forgetOldest, type PeerId } from '@quorate/kernel'

const maxPeers = 64
const maxMessages = 4

export class PendingSends {
  /** Ordered by last use, with the most recent peer last. */
  readonly #messages = new Map<PeerId, Uint8Array[]>()

  hold(to: PeerId, message: Uint8Array): void {
    const messages = [...(this.#messages.get(to) ?? []), message].slice(-maxMessages)
    this.#messages.delete(to)
    this.#messages.set(to, messages)
    forgetOldest(this.#messages, maxPeers)
  }

  /** Removes and returns the messages for a peer whose link has opened. */
  take(to: PeerId): readonly Uint8Array[] {
    const messages = this.#messages.get(to) ?? []
    this.#messages.delete(to)
    return messages
  }
}
