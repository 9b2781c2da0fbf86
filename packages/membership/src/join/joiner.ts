/**
 * Contacts possible members: discovered addresses, unknown peers that send packets or appear in
 * gossip, and the addresses of long-dead members. Each kind is retried at its own pace.
 *
 * Every request has a random sequence number, because a reply to another request, an earlier run or
 * another peer proves nothing.
 */
import {
  type Address,
  earliest,
  type Instant,
  integerBelow,
  isLargeGroup,
  type PeerId,
  type Random,
} from '@quorate/kernel'
import type { PacketSender } from '../gossip/packet-sender.ts'
import type { Pace } from '../options.ts'
import type { Detector } from '../probe/detector.ts'
import { isLive, type Member } from '../view/member.ts'
import type { View } from '../view/view.ts'
import type { Message } from '../wire/wire.ts'
import { AddressBook } from './address-book.ts'
import { type Attempt, SeedList } from './seeds.ts'
import { type UnverifiedPeer, UnverifiedPeers } from './unverified-peers.ts'

export type JoinerMark =
  | 'stranger-introduced' // An unknown peer answered a probe, and joined.
  | 'stranger-silent' // An unknown peer never answered.

export interface JoinManagerOptions {
  readonly pace: Pace
  readonly random: Random
  readonly view: View
  readonly sender: PacketSender
  readonly detector: Detector
  readonly mark: (mark: JoinerMark) => void
}

/** How many seeds to contact at a time until the first full view arrives. */
const joinsAtOnce = 4

export class JoinManager {
  readonly #options: JoinManagerOptions
  readonly #seeds: SeedList
  readonly #book: AddressBook
  readonly #unverified: UnverifiedPeers
  /** Whether a full view has arrived. Until then, joins also go to members already known. */
  #hasView = false

  constructor(options: JoinManagerOptions) {
    const { pace, random } = options
    this.#options = options
    this.#seeds = new SeedList({
      retryMs: pace.joinRetryMs,
      slowestMs: pace.joinSlowestMs,
      patienceMs: pace.joinPatienceMs,
    })
    this.#book = new AddressBook({
      random,
      firstMs: pace.bookFirstMs,
      slowestMs: pace.bookSlowestMs,
      keepMs: pace.bookKeepMs,
    })
    this.#unverified = new UnverifiedPeers(pace)
  }

  /** Adds an address proposed by discovery. Returns whether it is new, and this peer has no view yet. */
  discover(address: Address, now: Instant): boolean {
    if (this.knows(address)) return false
    const { view, pace } = this.#options
    // A peer that knows other members will probably learn of the new one through gossip first.
    const waitMs = view.table.liveOthers === 0 ? 0 : pace.joinRetryMs
    return this.#seeds.discover(address, this.#drawSequence(), now + waitMs) && !this.#hasView
  }

  /** Whether a join to this address would find nothing new. */
  knows(address: Address): boolean {
    return this.#hasView && this.#isLiveAt(address)
  }

  /** Whether a report of this peer is being verified. */
  awaits(id: PeerId): boolean {
    return this.#unverified.has(id)
  }

  /** Keeps the address of an expired tombstone if the member died: it may only be partitioned. */
  reaped({ status, address }: Member, now: Instant): void {
    if (status !== 'dead' || this.#isLiveAt(address)) return
    this.#book.add(address, this.#drawSequence(), now)
  }

  left(address: Address): void {
    this.#book.forget(address)
  }

  /** Starts verifying an unknown peer that sent a packet or appeared in gossip. */
  introduce(who: Omit<UnverifiedPeer, 'sequence'>, now: Instant): void {
    if (this.#options.view.isLeaving) return
    this.#unverified.add({ ...who, sequence: this.#drawSequence() }, now)
  }

  /** Whether the message answers one of this peer's joins, which proves that it is fresh. */
  hasAsked(message: Message): boolean {
    return message.type === 'sync' && this.#seeds.hasAsked(message.sequence)
  }

  /** Whether a discovered address has not yet had time to answer. */
  isAsking(now: Instant): boolean {
    return this.#seeds.hasFresh(now)
  }

  get isVerifying(): boolean {
    return this.#unverified.size > 0
  }

  /** Whether the unverified peers are a large group with this peer and the member that has reported them. */
  get verifiesMany(): boolean {
    return isLargeGroup(this.#unverified.size + 2)
  }

  /** Stops contacting a peer that has become a member. */
  entered({ id, address }: Member): void {
    if (this.#unverified.delete(id)) this.#options.mark('stranger-introduced')
    if (this.#hasView) this.#seeds.forget(address)
    this.#book.forget(address)
  }

  /** Handles a full view that answers a join. */
  joined(sequence: number): void {
    this.askedItself(sequence)
    if (this.#hasView) return
    this.#hasView = true
    for (const { address } of this.#options.view.table.members()) this.#seeds.forget(address)
  }

  /** Stops retrying the address of this join, because there is no other peer to find there. */
  askedItself(sequence: number): void {
    this.#seeds.answered(sequence)
    this.#book.answered(sequence)
  }

  /** Handles an ack. If it verifies an unknown peer, adds that peer to the view. */
  answered(sequence: number, target: PeerId, now: Instant): void {
    const unknownPeer = this.#unverified.answer(sequence, target)
    if (unknownPeer !== undefined) this.#options.view.admit(unknownPeer, now)
  }

  /** Sends the joins and pings that are due. */
  flush(now: Instant): void {
    const { sender, detector, mark } = this.#options
    const patience = detector.patience(now, this.#unverified.size + this.#seeds.size)
    for (const join of this.#seeds.due(now, this.#hasView ? 1 : joinsAtOnce, patience)) {
      this.#sendJoin(join)
    }
    for (const join of this.#book.due(now)) this.#sendJoin(join)
    const { ask, silent } = this.#unverified.due(now, patience)
    for (const { id, address, sequence, isIndirect } of ask) {
      sender.ping({ id, address }, sequence, true)
      if (isIndirect) detector.askOthers({ type: 'ping-request', sequence, target: id, address })
    }
    for (const _ of silent) mark('stranger-silent')
  }

  deadline(): Instant | undefined {
    return earliest(this.#seeds.deadline(), this.#book.deadline(), this.#unverified.deadline())
  }

  #sendJoin({ address, sequence }: Attempt): void {
    const { view, sender } = this.#options
    sender.send({ id: undefined, address }, { type: 'join', sequence }, [view.self])
  }

  #isLiveAt(address: Address): boolean {
    const { table } = this.#options.view
    return table.members().some((one) => isLive(one) && one.address === address)
  }

  #drawSequence(): number {
    return 1 + integerBelow(this.#options.random, 2 ** 48)
  }
}
