/**
 * The addresses of dead members whose tombstones have expired. They are retried with backoff, so a
 * partition that outlasts its tombstones still heals.
 *
 * Members that left are not included, because they do not return on their own.
 */
import { type Address, earliest, forgetOldest, type Instant, type Random } from '@quorate/kernel'
import type { Attempt } from './seeds.ts'

interface AddressEntry {
  readonly sequence: number
  readonly since: Instant
  pauseMs: number
  nextAt: Instant
}

export interface AddressBookOptions {
  readonly random: Random
  /** The first pause between two joins. Doubles up to `slowestMs`. */
  readonly firstMs: number
  readonly slowestMs: number
  /** How long to keep an address that never answers. */
  readonly keepMs: number
}

/** The book can be small: one address across a partition is enough to find the rest. */
const maxAddresses = 256

export class AddressBook {
  readonly #options: AddressBookOptions
  /** The oldest first. */
  readonly #entries = new Map<Address, AddressEntry>()

  constructor(options: AddressBookOptions) {
    this.#options = options
  }

  get size(): number {
    return this.#entries.size
  }

  /** Starts retrying this address. An existing entry is left unchanged. */
  add(address: Address, sequence: number, now: Instant): void {
    if (this.#entries.has(address)) return
    const pauseMs = this.#options.firstMs
    this.#entries.set(address, {
      sequence,
      since: now,
      pauseMs,
      nextAt: now + this.#spread(pauseMs),
    })
    forgetOldest(this.#entries, maxAddresses)
  }

  /** Removes the address that answered the join with this sequence. */
  answered(sequence: number): void {
    for (const [address, entry] of this.#entries) {
      if (entry.sequence === sequence) this.#entries.delete(address)
    }
  }

  /** Removes an address at which a member is known or from which it has left. */
  forget(address: Address): void {
    this.#entries.delete(address)
  }

  /** Returns the joins to send now. */
  due(now: Instant): Attempt[] {
    const { slowestMs, keepMs } = this.#options
    const attempts: Attempt[] = []
    for (const [address, entry] of this.#entries) {
      if (entry.nextAt > now) continue
      if (now - entry.since > keepMs) {
        this.#entries.delete(address)
        continue
      }
      entry.pauseMs = Math.min(2 * entry.pauseMs, slowestMs)
      entry.nextAt = now + this.#spread(entry.pauseMs)
      attempts.push({ address, sequence: entry.sequence })
    }
    return attempts
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { nextAt } of this.#entries.values()) first = earliest(first, nextAt)
    return first
  }

  /** Adds jitter, so that members that died together are not always retried together. */
  #spread(pauseMs: number): number {
    return pauseMs * (0.75 + 0.25 * this.#options.random.next())
  }
}
