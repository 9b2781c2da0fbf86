/**
 * Decides, during one leader's term, when a lease ends. The holder stops first: it counts from when
 * it sent a renewal that a majority then confirmed, and the leader counts from when it received it.
 * A new leader does not know what earlier leaders promised, so it grants every lease a full timeout.
 */
import type { Instant } from '@quorate/kernel'
import { ExpiryQueue } from '../kv/expiry-queue.ts'
import type { Replica } from '../kv/replica.ts'
import type { Attachment, Lease, LeaseHandle } from './leases.ts'

export class LeaseExpiry {
  readonly #store: { readonly replica: Replica }
  /** The deadlines, by handle in decimal. */
  readonly #deadlines = new ExpiryQueue()
  /** Leases whose end is already in the log. The leader no longer extends them. */
  readonly #ending = new Set<LeaseHandle>()

  constructor(store: { readonly replica: Replica }, now: Instant) {
    this.#store = store
    for (const lease of store.replica.leases.alive()) this.#extend(lease, now)
  }

  /** Called when an entry that opened, attached or ended the lease was applied. */
  onChanged(handle: LeaseHandle, now: Instant): void {
    const lease = this.#store.replica.leases.get(handle)
    if (lease === undefined) {
      this.#deadlines.set(`${handle}`, undefined)
      this.#ending.delete(handle)
    } else if (!this.#ending.has(handle)) this.#extend(lease, now)
  }

  /** An entry that ends the lease was appended. */
  onEnding(handle: LeaseHandle): void {
    this.#deadlines.set(`${handle}`, undefined)
    this.#ending.add(handle)
  }

  /** Restarts the timeouts of the leases that these attachments still hold, and returns those. */
  renew(attachments: readonly Attachment[], now: Instant): Attachment[] {
    const held = attachments.filter((each) => this.holds(each))
    for (const { lease } of held) this.#extend(this.#store.replica.leases.get(lease) as Lease, now)
    return held
  }

  holds(by: Attachment): boolean {
    const { leases, epoch } = this.#store.replica
    return typeof leases.attached(by, epoch) !== 'string' && !this.#ending.has(by.lease)
  }

  /** Returns a lease that has timed out and must be ended now, if there is one. */
  due(now: Instant): LeaseHandle | undefined {
    const { first } = this.#deadlines
    return first !== undefined && now >= first.at ? Number(first.path) : undefined
  }

  deadline(): Instant | undefined {
    return this.#deadlines.first?.at
  }

  #extend({ handle, timeoutMs }: Lease, now: Instant): void {
    this.#deadlines.set(`${handle}`, now + timeoutMs)
  }
}
