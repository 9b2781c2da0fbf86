/**
 * What this replica knows from the list of replicas: which addresses are listed, since when, and which
 * replicas have dropped out of it so recently that they may still be running.
 *
 * Absence is not death. A replica that was delisted at time d may read its own address until d plus
 * the cache time, and its cluster may hold something for one more safety period.
 */

import {
  type Address,
  forgetOldest,
  type Instant,
  type ListReading,
  never,
  type ReplicaList,
  safeShareMs,
  safetyPeriodOf,
  slewBoundOf,
  type Timing,
} from '@quorate/kernel'
import * as clause from './clauses/index.ts'

const readingsPerPermit = 5
const maxRemembered = 1_024

type ReadingDetails = Pick<ListReading, 'seeds' | 'joiners' | 'pending' | 'doubts' | 'mayBeIgnored'>

export interface ListingOptions {
  readonly list: Omit<ReplicaList, 'read'>
  readonly address: Address
  /** The cluster's timing. It changes in place. */
  readonly timing: Timing
  /** The safety period in this replica's options. */
  readonly ownTimeoutMs: number
  /** The longest safety period under which a cluster's permits or grants may still be running. */
  readonly maxTimeoutMs: () => number
}

export class Listing {
  readonly #options: ListingOptions
  #addresses: ReadonlySet<Address> = new Set()
  #reading: ReadingDetails = {}
  #readAt: Instant = never
  /** How long the latest reading took. */
  #tookMs = 0
  #askedAt: Instant = never
  #changedAt: Instant = never
  #resumedAt: Instant = never
  #wallOffsetMs = 0
  #listedAt: Instant = never
  /** When a reading last lacked this replica, although the one before it had shown it. */
  #droppedAt: Instant = never
  #isRemoved = false
  /** Since when each replica has been missing from the list or the members, without proof that it ended. */
  readonly #absent = new Map<Address, Instant>()
  /** Since when each replica has been known to have ended. */
  readonly #ended = new Map<Address, Instant>()

  constructor(options: ListingOptions) {
    this.#options = options
  }

  get kind(): ReplicaList['kind'] {
    return this.#options.list.kind
  }

  /** Whether the list never drops a live replica. */
  get isExact(): boolean {
    return this.kind !== 'external'
  }

  get lagMs(): number {
    return this.isExact ? 0 : this.#options.list.lagMs
  }

  /** The lag by this replica's clock, if that runs fast. A wait for the list must last this long. */
  get maxLagMs(): number {
    return this.lagMs * (1 + this.#slewBound)
  }

  /** The lag by this replica's clock, if that runs slow. The list may have changed by then. */
  get minLagMs(): number {
    return this.lagMs * (1 - this.#slewBound)
  }

  get #slewBound(): number {
    return slewBoundOf(this.#options.timing.driftBound)
  }

  get cacheMs(): number {
    return this.isExact ? 0 : Math.max(this.lagMs, this.#options.list.cacheMs ?? 0)
  }

  /**
   * How long evidence lets a cluster go on. A replica that starts another may never have seen a
   * reconfiguration, so this is never longer than the options say.
   */
  get permitMs(): number {
    const { timing, ownTimeoutMs } = this.#options
    return safeShareMs(Math.min(safetyPeriodOf(timing), ownTimeoutMs), timing.driftBound)
  }

  get intervalMs(): number {
    return this.permitMs / readingsPerPermit
  }

  /** The addresses of the latest reading. */
  get addresses(): ReadonlySet<Address> {
    return this.#addresses
  }

  /** The addresses that are not listed, but where a replica may still be running. */
  get absent(): Iterable<Address> {
    return this.#absent.keys()
  }

  get reading(): ReadingDetails {
    return this.#reading
  }

  /** When the latest reading began. */
  get readAt(): Instant {
    return this.#readAt
  }

  /** When an external list last changed. */
  get changedAt(): Instant {
    return this.isExact ? never : this.#changedAt
  }

  /** Whether any reading has shown this replica. */
  get wasListed(): boolean {
    return this.#listedAt !== never
  }

  /** When the latest reading began that showed this replica. */
  get listedAt(): Instant {
    return this.#listedAt
  }

  /** Whether the latest reading shows this replica, however old it is. */
  get hasSelf(): boolean {
    return this.#addresses.has(this.#options.address)
  }

  /** Whether a reading that still counts shows this replica. */
  isListed(now: Instant): boolean {
    return this.hasSelf && (this.isExact || now < this.#readAt + this.permitMs)
  }

  /**
   * Whether a reading has lacked this replica, and none has since proved that it is listed. Within the
   * cache time of a removal, a reading that shows it may be the older one.
   */
  get isRemoved(): boolean {
    return this.#isRemoved
  }

  /**
   * Whether two readings in a row have failed or are overdue. A slow list is not failing, as long as
   * its readings arrive in time to renew a permit.
   */
  isFailing(now: Instant): boolean {
    const { permitMs, intervalMs } = this
    return now >= this.#readAt + Math.min(permitMs / 2 + this.#tookMs, permitMs - intervalMs)
  }

  hasEnded(address: Address): boolean {
    return this.#ended.has(address)
  }

  wallMs(now: Instant): number {
    return this.#options.list.wallMs?.() ?? now + this.#wallOffsetMs
  }

  /**
   * Until when a delisted replica may read its own address (rule 4). `silent`: the addresses where no
   * census has found out what runs.
   */
  staleUntil(silent: readonly Address[]): Instant {
    if (this.isExact) return never
    const after = (at: Instant, ms: number) => at + ms * (1 + this.#slewBound)
    const cached = silent.map((address) => after(this.#absent.get(address) ?? never, this.cacheMs))
    return Math.max(after(this.#changedAt, this.lagMs), ...cached)
  }

  /** When the next reading is due. An exact list is read again only while a census needs it. */
  dueAt(isNeeded: boolean): Instant | undefined {
    if (!this.isExact) return this.#askedAt + this.intervalMs
    return isNeeded || !this.wasListed
      ? this.#askedAt + this.#options.timing.probeIntervalMs
      : undefined
  }

  onAsked(now: Instant): void {
    this.#askedAt = now
  }

  onReading({ startedAt, addresses, wallMs, ...reading }: ListReading, now: Instant): void {
    // Readings may overlap, and one that began before a suspension is older than it looks.
    if (startedAt < this.#readAt || startedAt < this.#resumedAt) return
    const listed = new Set(addresses)
    const dropped = [...this.#addresses].filter((known) => !listed.has(known))
    // The list may have changed and changed back during a long gap.
    const hasGap = startedAt - this.#readAt > this.permitMs
    if (dropped.length > 0 || hasGap || listed.size !== this.#addresses.size) this.#changedAt = now
    this.#reading = reading
    this.#addresses = listed
    this.#readAt = startedAt
    this.#tookMs = now - startedAt
    this.#wallOffsetMs = wallMs - now
    if (this.hasSelf) this.#listedAt = startedAt
    if (dropped.includes(this.#options.address)) this.#droppedAt = now
    const cachedUntil = this.#droppedAt + this.cacheMs * (1 + this.#slewBound)
    this.#isRemoved = clause.removalStands({
      hasSelf: this.hasSelf,
      readAt: startedAt,
      cachedUntil,
    })
    for (const address of dropped) this.onMissing(address, now)
    this.#forget(startedAt)
  }

  /** Records that a replica has left the list or has been declared dead. */
  onMissing(address: Address, now: Instant): void {
    const [isInList, hasEnded] = [this.#addresses.has(address), this.#ended.has(address)]
    if (!clause.waitForCaches({ isExact: this.isExact, isInList, hasEnded })) return
    this.#absent.set(address, now)
    forgetOldest(this.#absent, maxRemembered)
  }

  /** Records proof that the replica at this address has ended. */
  onEnded(address: Address, now: Instant): void {
    if (this.isExact) return
    this.#absent.delete(address)
    this.#ended.set(address, now)
    forgetOldest(this.#ended, maxRemembered)
  }

  /** Records that an address has neither answered nor refused a connection. */
  onSilent(address: Address): void {
    const endedAt = this.#ended.get(address) ?? Number.POSITIVE_INFINITY
    const { readAt, minLagMs: lagMs } = this
    const isInList = this.#addresses.has(address)
    if (clause.lapsingProof({ isInList, endedAt, readAt, lagMs })) this.onAlive(address)
  }

  onAlive(address: Address): void {
    this.#ended.delete(address)
  }

  /** Handles a system suspension in which the clock missed `lostMs`. */
  resumed(lostMs: number, now: Instant): void {
    this.#readAt -= lostMs
    this.#listedAt -= lostMs
    this.#askedAt = never
    this.#resumedAt = now
  }

  /** A reading that began after every cache has expired is the whole truth about an address. */
  #forget(readAt: Instant): void {
    const cacheMs = this.cacheMs * (1 + this.#slewBound)
    const timeoutMs = this.#options.maxTimeoutMs()
    const isKept = (since: Instant) => clause.remembering({ since, readAt, cacheMs, timeoutMs })
    for (const [address, since] of this.#absent) {
      if (!isKept(since) || this.#addresses.has(address)) this.#absent.delete(address)
    }
    for (const [address, since] of this.#ended) if (!isKept(since)) this.#ended.delete(address)
  }
}
