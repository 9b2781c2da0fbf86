/**
 * Decides, during one leader's term, when the sessions or leases of silent holders end. The holder
 * stops first: it counts from when it sent a keep-alive or renewal and assumes the worst clock
 * drift, while the leader counts from when it received it (invariant S2). A new leader counts
 * sessions from the last contact of its voters with an earlier leader, if they all report one. It
 * grants a full timeout otherwise, and to every lease, whose client may have to reconnect first.
 */
import { type Instant, isDue } from '@quorate/kernel'
import { ExpiryQueue } from '../kv/expiry-queue.ts'

export class ExpiryTable {
  readonly #sharedTimeoutMs: () => number
  readonly #queue = new ExpiryQueue<number>()
  /** Handles whose end is already in the log. The leader no longer extends them. */
  readonly #ending = new Set<number>()

  /**
   * Sessions share one timeout. It is read whenever a deadline is needed, so that a change of the
   * settings applies to running sessions. A lease has its own timeout instead.
   */
  constructor(sharedTimeoutMs: () => number = () => 0) {
    this.#sharedTimeoutMs = sharedTimeoutMs
  }

  /** Restarts the timeout of a handle that was heard from or is new to this leader. */
  extend(handle: number, now: Instant, ownTimeoutMs = 0): void {
    if (!this.#ending.has(handle)) this.#queue.set(handle, now + ownTimeoutMs)
  }

  /** An entry that ends the handle was appended. */
  onEnding(handle: number): void {
    this.#queue.set(handle, undefined)
    this.#ending.add(handle)
  }

  onEnded(handle: number): void {
    this.#queue.set(handle, undefined)
    this.#ending.delete(handle)
  }

  isEnding(handle: number): boolean {
    return this.#ending.has(handle)
  }

  /** Returns a handle that has timed out and must be ended now, if there is one. */
  due(now: Instant): number | undefined {
    return isDue(this.deadline(), now) ? this.#queue.first?.key : undefined
  }

  expiresAt(handle: number): Instant | undefined {
    const at = this.#queue.get(handle)
    return at === undefined ? undefined : at + this.#sharedTimeoutMs()
  }

  deadline(): Instant | undefined {
    const { first } = this.#queue
    return first && first.at + this.#sharedTimeoutMs()
  }
}
