/**
 * Builds and sends packets, filling each with gossip. Every packet to a member that this peer does
 * not consider alive says so, so that the member can refute it (Lifeguard §IV-C, buddy system).
 */
import { type Address, type PeerId, type Random, shuffled } from '@quorate/kernel'
import type { Update } from '../view/member.ts'
import type { View } from '../view/view.ts'
import type { Message } from '../wire/wire.ts'
import {
  cutForDatagrams,
  cutForStream,
  fitsDatagram,
  type Header,
  pack,
  packView,
} from './packing.ts'

export interface Recipient {
  /** Undefined if only the address is known. */
  readonly id: PeerId | undefined
  readonly address: Address
  /** Sends over a link instead of by datagram. */
  readonly isByStream?: boolean
}

export interface PacketSenderOptions {
  readonly cluster: string
  readonly view: View
  readonly random: Random
  /** Each item of gossip goes out this many times log2(n + 1). */
  readonly transmitMultiplier: number
  /** Whether a link to that member is open. */
  readonly hasLink: (id: PeerId) => boolean
  /** This peer's hub; undefined unless it is in a wave. */
  readonly hub: () => PeerId | undefined
  readonly emit: (to: Recipient, bytes: Uint8Array) => void
}

export class PacketSender {
  readonly #options: PacketSenderOptions

  constructor(options: PacketSenderOptions) {
    this.#options = options
  }

  /** Sends one packet with the updates in `first`, followed by gossip. */
  send(to: Recipient, message: Message, first: readonly Update[] = []): void {
    const { view, emit } = this.#options
    const { id } = to
    const entry = id === undefined ? undefined : view.table.get(id)
    const isSuspectOrDead = entry !== undefined && entry.member.status !== 'alive'
    // The recipient's own status goes first, so that it fits even in a nearly full packet.
    const updates = isSuspectOrDead ? [entry.update, ...first] : first
    emit(to, pack(this.#header(message), updates, view.gossip, this.#transmitLimit()))
  }

  /** With `introduce`, the ping carries this peer's record and asks for the target's. */
  ping(to: Recipient & { readonly id: PeerId }, sequence: number, introduce: boolean): void {
    const message: Message = { type: 'ping', sequence, target: to.id, introduce }
    this.send(to, message, introduce ? [this.#options.view.self] : [])
  }

  compare(to: Recipient): void {
    const { self, table } = this.#options.view
    this.send(to, { type: 'compare', digest: table.digest() }, [self])
  }

  /**
   * Sends the full view, starting with this peer, which the receiver may not know yet. Uses an open
   * link if the view does not fit one datagram.
   */
  sync(to: Recipient, sequence: number, wantsYours: boolean): void {
    const { view, random, hasLink, emit } = this.#options
    const { self, table } = view
    const others: Update[] = []
    for (const { update } of table.entries()) if (update !== self) others.push(update)
    const header = this.#syncHeader(sequence, wantsYours)
    // Shuffle, so that a view that does not fit omits a different part each time.
    const updates = [self, ...shuffled(random, others)]
    const isByStream =
      to.isByStream === true ||
      (to.id !== undefined && hasLink(to.id) && !fitsDatagram(header(0), updates))
    const cut = isByStream ? cutForStream : cutForDatagrams
    for (const bytes of packView(header, updates, cut)) emit({ ...to, isByStream }, bytes)
  }

  /** Sends the same records to each recipient. */
  batch(recipients: readonly Recipient[], updates: readonly Update[]): void {
    if (recipients.length === 0 || updates.length === 0) return
    const packets = packView(this.#syncHeader(0, false), updates, cutForDatagrams)
    for (const to of recipients) for (const bytes of packets) this.#options.emit(to, bytes)
  }

  #syncHeader(sequence: number, wantsYours: boolean): (n: number) => Header {
    const hub = this.#options.hub()
    const sync = { type: 'sync', sequence, ...(hub && { hub }) } as const
    return (n) => this.#header({ ...sync, wantsYours: wantsYours && n === 0 })
  }

  #header(message: Message): Header {
    const { cluster, view } = this.#options
    return { cluster, from: view.self.member.id, message }
  }

  #transmitLimit(): number {
    const members = this.#options.view.table.liveOthers + 1
    return this.#options.transmitMultiplier * Math.ceil(Math.log2(members + 1))
  }
}
