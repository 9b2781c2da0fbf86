/**
 * The replicated lease table. A lease owns ephemeral keys, as a session does, but it has its own
 * timeout and outlives the peer that opened it. Any peer that knows its secret can attach to it.
 */

/** The log index of the entry that opened a lease. No session has the same handle. */
export type LeaseHandle = number

/** Identifies one holder of a lease. Each attach gives the next `attachment`, and fences the last. */
export interface Attachment {
  readonly epoch: number
  readonly lease: LeaseHandle
  readonly attachment: number
}

/** A request to renew leases, or its answer, which lists those that were renewed. */
export interface Renewal {
  readonly id: number
  readonly attachments: readonly Attachment[]
}

export interface Lease {
  readonly handle: LeaseHandle
  /** A lease from before a recovery can only expire. */
  readonly epoch: number
  /** The hash of the password. */
  readonly secret: string
  readonly keys: Set<string>
  timeoutMs: number
  attachment: number
  /** How many strict writes this attachment has made. */
  writes: number
}

/** A lease was opened or attached, or has ended. */
export interface LeaseEvent {
  readonly type: 'lease'
  readonly lease: LeaseHandle
  /** The present attachment; 0 if the lease has ended. */
  readonly attachment: number
}

export class Leases {
  /** In the order in which they were opened. */
  readonly #alive = new Map<LeaseHandle, Lease>()

  get size(): number {
    return this.#alive.size
  }

  get(handle: LeaseHandle): Lease | undefined {
    return this.#alive.get(handle)
  }

  alive(): Iterable<Lease> {
    return this.#alive.values()
  }

  add(lease: Lease): void {
    this.#alive.set(lease.handle, lease)
  }

  delete(handle: LeaseHandle): void {
    this.#alive.delete(handle)
  }

  /** The lease if this is its present attachment in the cluster's `epoch`, or else why not. */
  attached(by: Attachment, epoch: number): Lease | 'lease-ended' | 'lease-moved' {
    const lease = this.#alive.get(by.lease)
    if (lease?.epoch !== epoch || by.epoch !== epoch) return 'lease-ended'
    return lease.attachment === by.attachment ? lease : 'lease-moved'
  }
}
