/**
 * What this replica knows from the list of replicas: which addresses are listed, since when, and
 * until when it may rely on being listed itself.
 *
 * A reading of an external list is a lease. A replica that was delisted at time d sees its address
 * until d + lag at the latest, and so holds nothing after d + lag + the lease. The others therefore
 * act on a list only after it has been unchanged for that long.
 *
 * The others may never have seen a reconfiguration, and share only the options with this replica. So
 * the lease is never longer than the options say, and the wait never shorter.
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
  /** The cluster's timing. It changes in place. */
  readonly timing: Timing
  /** The session timeout in this replica's options. */
  readonly ownTimeoutMs: number
  /** The longest session timeout under which the cluster's grants may still be running. */
  readonly maxTimeoutMs: () => number
}

export class Listing {
  readonly #options: ListingOptions
  #addresses: ReadonlySet<Address> = new Set()
  #readAt: Instant = never
  #askedAt: Instant = never
  #unchangedSince: Instant = never
  /** When the latest reading that showed this replica began. */
  #confirmedAt: Instant = never
  #resumedAt: Instant = never
  #wallOffsetMs = 0
  #joiners: readonly Address[] = []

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
    if (this.#confirmedAt === never) return never
    if (this.#isExact) return Number.POSITIVE_INFINITY
    const { maxTimeoutMs, timing } = this.#options
    return this.#confirmedAt + safeShareMs(this.#leaseMs(maxTimeoutMs()), timing.driftBound)
  }

  /** The live peers that are not replicas; undefined if the list cannot know them. */
  get joiners(): readonly Address[] | undefined {
    return this.kind === 'host' ? this.#joiners : undefined
  }

  /** When an external list last changed. */
  get changedAt(): Instant {
    return this.#isExact ? never : this.#unchangedSince
  }

  /**
   * The longest session that a leader may grant to a peer that is not a replica. It ends with the
   * leader's lease, and within the timeout that a new replica knows from its options. The last part
   * of a lease is not granted, because shorter grants make a holder send keep-alives faster.
   */
  maxGrantMs(now: Instant): number {
    const { ownTimeoutMs, maxTimeoutMs } = this.#options
    const leftMs = Math.min(this.confirmedUntil - now, ownTimeoutMs)
    return leftMs < this.#leaseMs(maxTimeoutMs()) / readingsPerLease ? 0 : leftMs
  }

  get #isExact(): boolean {
    return this.#options.kind !== 'external'
  }

  #leaseMs(timeoutMs: number): number {
    return leaseShare * Math.min(timeoutMs, this.#options.ownTimeoutMs)
  }

  wallMs(now: Instant): number {
    return now + this.#wallOffsetMs
  }

  /** When every replica that is not listed will have given up. `timeoutMs` is their longest timeout. */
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
      return this.#askedAt + this.#leaseMs(timing.sessionTimeoutMs) / readingsPerLease
    const isNeeded = isSeeking || this.#confirmedAt === never
    return isNeeded ? this.#askedAt + timing.probeIntervalMs : undefined
  }

  onAsked(now: Instant): void {
    this.#askedAt = now
  }

  onReading({ startedAt, addresses, joiners = [], wallMs }: ListReading, now: Instant): void {
    // Readings may overlap, and one that began before a suspension is older than it looks.
    if (startedAt < this.#readAt || startedAt < this.#resumedAt) return
    const { address, maxTimeoutMs } = this.#options
    const listed = new Set(addresses)
    const hasLost = [...this.#addresses].some((known) => !listed.has(known))
    // The list may have changed and changed back during a long gap.
    const hasGap = startedAt - this.#readAt > this.#leaseMs(maxTimeoutMs())
    if (hasLost || hasGap || listed.size !== this.#addresses.size) this.#unchangedSince = now
    this.#joiners = joiners
    this.#addresses = listed
    this.#readAt = startedAt
    this.#wallOffsetMs = wallMs - now
    if (listed.has(address)) this.#confirmedAt = startedAt
  }

  /** Handles a system suspension in which the clock missed `lostMs`. */
  resumed(lostMs: number, now: Instant): void {
    this.#confirmedAt -= lostMs
    this.#readAt -= lostMs
    this.#askedAt = never
    this.#resumedAt = now
  }
}
