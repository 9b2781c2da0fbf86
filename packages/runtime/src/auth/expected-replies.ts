/**
 * Tracks expected replies: each message sent to an address allows one message from it.
 * Unauthenticated senders that exhaust their rate limit therefore cannot block replies to this
 * peer.
 */
import { type Address, forgetOldest } from '@quorate/kernel'

const maxAddresses = 4_096

/** Caps the allowance of an address that never replies. */
const maxMessages = 8

export class ExpectedReplies {
  /** Allowance per address, the most recently written address last. */
  readonly #messages = new Map<Address, number>()

  /** Records a send to this address. */
  add(address: Address): void {
    const messages = this.#messages.get(address) ?? 0
    this.#messages.delete(address)
    this.#messages.set(address, Math.min(messages + 1, maxMessages))
    forgetOldest(this.#messages, maxAddresses)
  }

  /** Uses up one expected reply from this address. Returns false if none is expected. */
  take(address: Address): boolean {
    const messages = this.#messages.get(address) ?? 0
    if (messages === 0) return false
    if (messages > 1) this.#messages.set(address, messages - 1)
    else this.#messages.delete(address)
    return true
  }
}
