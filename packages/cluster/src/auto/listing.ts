/**
 * What this replica knows from the list of replicas: who is listed, since when, and until when it may
 * rely on being listed itself.
 *
 * A reading of an external list is a lease. A replica that was delisted at time d sees its address
 * until d + lag at the latest, and so holds nothing after d + lag + the lease. The others therefore
 * act on a list only after it has been unchanged for that long.
 */
import {
  type Address,
  type Instant,
  type ListReading,
  type ReplicaList,
  safeShareMs,
  type Timing,
} from '@quorate/kernel'

/** The length of the lease, as a share of the session timeout. */
const leaseShare = 0.8
const readingsPerLease = 4

const never = Number.NEGATIVE_INFINITY

export interface ListingOptions extends Pick<ReplicaList, 'kind' | 'lagMs'> {
  readonly address: Address
  readonly timing: Timing
}

export class Listing {
  readonly #options: ListingOptions
  #addresses: ReadonlySet<Address> = new Set()
  #readAt: Instant = never
  #askedAt: Instant = never
  #unchangedSince: Instant = never
  #confirmedUntil: Instant = never
  #resumedAt: Instant = never
  #wallOffsetMs = 0
  #hasShrunk = false

  constructor(options: ListingOptions) {
    this.#options = options
  }

  get kind(): ReplicaList['kind'] {
    return this.#options.kind
  }

  get lagMs(): number {
    return this.#isExact ? 0 : this.#options.lagMs
  }

  get addresses(): ReadonlySet<Address> {
    return this.#addresses
  }

  /** When the latest reading began. */
  get readAt(): Instant {
    return this.#readAt
  }

  /** Until when this replica counts as listed. An exact list never drops a live replica. */
  get confirmedUntil(): Instant {
    return this.#confirmedUntil
  }

  /** Whether an address has ever left the list. Its replica may have been in a cluster. */
  get hasShrunk(): boolean {
    return this.#hasShrunk
  }

  get #isExact(): boolean {
    return this.#options.kind !== 'external'
  }

  wallMs(now: Instant): number {
    return now + this.#wallOffsetMs
  }

  /** When every replica that is not listed will have given up. `timeoutMs` is their session timeout. */
  settlesAt(timeoutMs: number): Instant {
    if (this.#isExact) return never
    if (this.#readAt < this.#unchangedSince + this.lagMs) return Number.POSITIVE_INFINITY
    const { driftBound } = this.#options.timing
    return this.#unchangedSince + this.lagMs * (1 + driftBound) + leaseShare * timeoutMs
  }

  /** When the next reading is due. An exact list is read again only while a cluster is being sought. */
  dueAt(isSeeking: boolean): Instant | undefined {
    const { timing } = this.#options
    if (!this.#isExact)
      return this.#askedAt + (leaseShare * timing.sessionTimeoutMs) / readingsPerLease
    const isNeeded = isSeeking || this.#confirmedUntil === never
    return isNeeded ? this.#askedAt + timing.probeIntervalMs : undefined
  }

  onAsked(now: Instant): void {
    this.#askedAt = now
  }

  onReading({ startedAt, addresses, wallMs }: ListReading, now: Instant): void {
    // Readings may overlap, and one that began before a suspension is older than it looks.
    if (startedAt < this.#readAt || startedAt < this.#resumedAt) return
    const { address, timing } = this.#options
    const leaseMs = leaseShare * timing.sessionTimeoutMs
    const listed = new Set(addresses)
    const hasLost = [...this.#addresses].some((known) => !listed.has(known))
    // The list may have changed and changed back during a long gap.
    const hasGap = startedAt - this.#readAt > leaseMs
    if (hasLost || hasGap || listed.size !== this.#addresses.size) this.#unchangedSince = now
    this.#hasShrunk ||= hasLost
    this.#addresses = listed
    this.#readAt = startedAt
    this.#wallOffsetMs = wallMs - now
    if (!listed.has(address)) return
    this.#confirmedUntil = this.#isExact
      ? Number.POSITIVE_INFINITY
      : startedAt + safeShareMs(leaseMs, timing.driftBound)
  }

  /** Handles a system suspension in which the clock missed `lostMs`. */
  resumed(lostMs: number, now: Instant): void {
    this.#confirmedUntil -= lostMs
    this.#readAt -= lostMs
    this.#askedAt = never
    this.#resumedAt = now
  }
}
