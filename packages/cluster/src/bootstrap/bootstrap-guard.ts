/**
 * The rule that `expect` applies to the census: a peer does not bootstrap while a member of an
 * existing cluster may be stalled at an address that it knows. Silence proves nothing, because the
 * kernel of a stalled process still accepts connections. So an address without a live member blocks
 * until a probe shows that no peer of this cluster listens there, or until the membership record of
 * that peer arrives and tells whether it has a cluster.
 */
import {
  type Address,
  type Instant,
  type PeerId,
  type PeriodTiming,
  type ProbeResult,
  safetyPeriodOf,
} from '@quorate/kernel'
import { type Member, type MembershipInput, reportedMembers } from '@quorate/membership'
import type { Census } from '../census/census.ts'
import type { ClusterInput } from '../contract/cluster.ts'
import { decodeTags } from '../wire/tags.ts'
import type { Guard } from './guard.ts'

/** Discovery and gossip can name any number of addresses. */
const maxAddresses = 4_096

/** An address that does not block is forgotten when nothing has named it for this many safety periods. */
const forgetPeriods = 12

export interface BootstrapGuardOptions {
  readonly address: Address
  readonly cluster: string
  readonly timing: PeriodTiming
  readonly census: Census
}

export class BootstrapGuard implements Guard {
  /** The addresses without a live member, as of the last `update`. The census must probe them. */
  open: readonly Address[] = []
  /** This peer's current address, which is never probed. */
  address: Address
  readonly #options: BootstrapGuardOptions
  /** When discovery or gossip last named each address. */
  readonly #namedAt = new Map<Address, Instant>()
  /** The peer that last completed a handshake at each address. It may advertise another one. */
  readonly #peers = new Map<Address, PeerId>()

  constructor(options: BootstrapGuardOptions) {
    this.#options = options
    this.address = options.address
  }

  /** Whether an address is unanswered or has no probe result yet. */
  get isBlocking(): boolean {
    return this.open.some((address) => !this.#isClear(address))
  }

  /** The addresses that accept connections but have not answered. */
  get unanswered(): readonly Address[] {
    const { census } = this.#options
    return this.open.filter((at) => census.resultAt(at) !== undefined && !this.#isClear(at))
  }

  /** What the latest probe has found. A peer's answer stands, because it ends the probes. */
  resultAt(address: Address): ProbeResult | undefined {
    const id = this.#peers.get(address)
    return this.#options.census.resultAt(address) ?? (id ? { result: 'peer', id } : undefined)
  }

  onInput(input: ClusterInput, now: Instant): boolean {
    if (input.type === 'moved') this.address = input.address
    if (input.type === 'discovered') return this.add(input.address, now)
    if (input.type === 'listed') for (const address of input.addresses) this.add(address, now)
    return input.type === 'probed'
  }

  choose(waiting: readonly PeerId[]): readonly PeerId[] {
    return this.isBlocking ? [] : waiting
  }

  /** Notes an address. Returns true if it is new, in which case `update` is due. */
  add(address: Address, now: Instant): boolean {
    const isNew = !this.#namedAt.has(address)
    if (isNew && (address === this.address || !this.#makeSpace())) return false
    this.#namedAt.set(address, now)
    return isNew
  }

  /**
   * Notes the addresses of the cluster members that a membership message reports. A stalled member
   * never enters the member list of a new peer, because it does not answer. Returns as `add` does.
   */
  addReported(
    message: Extract<MembershipInput, { type: 'datagram' | 'stream' }>,
    now: Instant,
  ): boolean {
    let hasNew = false
    for (const { address, status, tags } of reportedMembers(this.#options.cluster, message)) {
      const isInCluster = status !== 'left' && decodeTags(tags).clusterId !== undefined
      if (isInCluster && this.add(address, now)) hasNew = true
    }
    return hasNew
  }

  /** Decides which addresses are open. It is due when the members or a probe's result change. */
  update(members: readonly Member[], now: Instant): void {
    const { census, timing } = this.#options
    for (const { address, status } of members) if (status !== 'left') this.add(address, now)
    const alive = members.filter(({ status }) => status === 'alive')
    const aliveAt = new Set(alive.map(({ address }) => address))
    const aliveIds = new Set<PeerId | undefined>(alive.map(({ id }) => id))
    for (const [address, namedAt] of this.#namedAt) {
      const probed = census.resultAt(address)
      if (probed?.result === 'peer') this.#peers.set(address, probed.id)
      if (!this.#isClear(address)) continue
      this.#peers.delete(address)
      if (now - namedAt > forgetPeriods * safetyPeriodOf(timing)) this.#namedAt.delete(address)
    }
    const hasAnswered = (at: Address) => aliveAt.has(at) || aliveIds.has(this.#peers.get(at))
    this.open = [...this.#namedAt.keys()].filter((address) => !hasAnswered(address))
  }

  /** Stops probing because this peer joins a cluster. The addresses stay, in case that one is lost. */
  suspend(): void {
    this.open = []
  }

  #isClear(address: Address): boolean {
    const result = this.#options.census.resultAt(address)?.result
    return result === 'absent' || result === 'foreign'
  }

  #makeSpace(): boolean {
    if (this.#namedAt.size < maxAddresses) return true
    for (const address of this.#namedAt.keys()) {
      if (this.#isClear(address)) return this.#namedAt.delete(address)
    }
    return false
  }
}
