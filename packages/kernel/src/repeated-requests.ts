import type { Instant } from './machine/machine.ts'

/**
 * The requests of one kind that have no answer yet. Messages can be lost, so their owner sends
 * them again at an interval until it deletes them. The receiver must therefore tolerate duplicates.
 */
export class RepeatedRequests<Key, Request> extends Map<Key, Request> {
  #sendAt: Instant = Number.NEGATIVE_INFINITY

  /** Adds a request, and makes all of them due. */
  add(key: Key, request: Request): void {
    this.set(key, request)
    this.hurry()
  }

  /** Makes the requests due now, for example because their receiver or content has changed. */
  hurry(): void {
    this.#sendAt = Number.NEGATIVE_INFINITY
  }

  deadline(): Instant | undefined {
    return this.size > 0 ? this.#sendAt : undefined
  }

  /** Returns the requests to send now, oldest first. They are due again after `intervalMs`. */
  takeDue(now: Instant, intervalMs: number): readonly (readonly [Key, Request])[] {
    if (this.size === 0 || now < this.#sendAt) return []
    this.#sendAt = now + intervalMs
    return [...this]
  }
}
