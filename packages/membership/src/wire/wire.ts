/**
 * Encodes and decodes packets. `decode` never throws, bounds its allocations and validates every
 * field, so the machine need not check again.
 */
import {
  type Address,
  isAnyValue,
  MessageTable,
  optionalField,
  type PeerId,
  parseAddress,
} from '@quorate/kernel'
import {
  byteLength,
  maxIdBytes,
  maxMetadataBytes,
  maxPacketBytes,
  maxStreamPacketBytes,
  maxTagsBytes,
  maxTextBytes,
  maxUpdatesPerPacket,
  maxUpdatesPerStreamPacket,
} from '../limits.ts'
import type { MemberStatus, Update } from '../view/member.ts'
import {
  Packet as WirePacket,
  Status as WireStatus,
  Update as WireUpdate,
} from './generated/wire.js'

/**
 * The wire format version. Packets of another version are dropped. A peer that cannot read a
 * cluster's packets may bootstrap a second cluster, so incompatible releases must change the
 * handshake version, not this one.
 */
export const wireVersion = 1

/** The request or reply in a packet. */
export type Message =
  | {
      readonly type: 'ping'
      readonly sequence: number
      readonly target: PeerId
      /** Asks for the target's own record, because the sender does not know it yet. */
      readonly introduce: boolean
    }
  | {
      readonly type: 'ack'
      readonly sequence: number
      readonly target: PeerId
      /** The sequence of a ping to the receiver, piggybacked on this ack. */
      readonly asks?: number
    }
  /** A relay reports that the target has not answered yet. */
  | { readonly type: 'nack'; readonly sequence: number; readonly target: PeerId }
  | {
      readonly type: 'ping-request'
      readonly sequence: number
      readonly target: PeerId
      readonly address: Address
    }
  | { readonly type: 'join'; readonly sequence: number }
  | { readonly type: 'compare'; readonly digest: number }
  | {
      readonly type: 'sync'
      readonly sequence: number
      readonly wantsYours: boolean
      /** The sender's hub, if the sender is in a wave. */
      readonly hub?: PeerId
    }
  | { readonly type: 'gossip' }
  /** Sent to another process with the sender's id. */
  | {
      readonly type: 'claim'
      readonly runId: number
      readonly ageMs: number
      readonly echo: number
    }

/** One packet: a message and piggybacked updates. */
export interface Packet {
  readonly cluster: string
  readonly from: PeerId
  readonly message: Message
  readonly updates: readonly Update[]
}

const wireStatus: Readonly<Record<MemberStatus, WireStatus>> = {
  alive: WireStatus.ALIVE,
  suspect: WireStatus.SUSPECT,
  dead: WireStatus.DEAD,
  left: WireStatus.LEFT,
}
const statusOfWire: Readonly<Record<string, MemberStatus>> = {
  [WireStatus.ALIVE]: 'alive',
  [WireStatus.SUSPECT]: 'suspect',
  [WireStatus.DEAD]: 'dead',
  [WireStatus.LEFT]: 'left',
}

const messages = new MessageTable<Message>({
  ping: {
    sequence: isCount,
    target: isId,
    introduce: isAnyValue,
  },
  ack: { sequence: isCount, target: isId, asks: optionalField(isCount, 0) },
  nack: { sequence: isCount, target: isId },
  'ping-request': { sequence: isCount, target: isId, address: isAddress },
  join: { sequence: isCount },
  compare: { digest: isCount },
  sync: { sequence: isCount, wantsYours: isAnyValue, hub: optionalField(isId, '') },
  claim: { runId: isCount, ageMs: isCount, echo: isCount },
  gossip: {},
})

/** Caches each update's encoding for its lifetime, because gossip sends it many times. */
const encodedUpdates = new WeakMap<Update, Uint8Array<ArrayBuffer>>()

export function encode(packet: Packet): Uint8Array {
  const { cluster, from, message, updates } = packet
  // Half of all datagrams are acks: those that a member sends for itself leave its id out.
  const isOwnAck = message.type === 'ack' && message.target === from
  return WirePacket.encode({
    version: wireVersion,
    cluster,
    from,
    ...messages.toFrame(isOwnAck ? { ...message, target: '' } : message),
    updates: updates.map(encodeUpdate),
  })
}

/** Decodes a datagram. Returns undefined unless it is a valid packet of this version. */
export function decode(bytes: Uint8Array): Packet | undefined {
  return bytes.length > maxPacketBytes ? undefined : read(bytes, maxUpdatesPerPacket)
}

/** Decodes a packet from a link, where packets may be longer. */
export function decodeFromStream(bytes: Uint8Array): Packet | undefined {
  return bytes.length > maxStreamPacketBytes ? undefined : read(bytes, maxUpdatesPerStreamPacket)
}

function read(bytes: Uint8Array, maxUpdates: number): Packet | undefined {
  if (versionOf(bytes) !== wireVersion) return undefined
  try {
    const wire = WirePacket.decode(bytes, { limits: { updates: maxUpdates } })
    const { cluster, from, updates } = wire
    if (wire.ack?.target === '') wire.ack.target = from
    const message = messages.fromFrame(wire)
    if (message === undefined || !isText(cluster) || !isId(from)) return undefined
    const items: Update[] = []
    for (const item of updates) {
      const decoded = decodeUpdate(item)
      if (decoded === undefined) return undefined
      items.push(decoded)
    }
    return { cluster, from, message, updates: items }
  } catch {
    return undefined
  }
}

/** The version of the format, from the first two bytes; undefined when there is none. */
export function versionOf(bytes: Uint8Array): number | undefined {
  const version = bytes[1]
  return bytes[0] === 0x08 && version !== undefined && version < 0x80 ? version : undefined
}

/** How many bytes of a packet the item takes up. */
export function updateBytes(update: Update): number {
  const { length } = encodeUpdate(update)
  return length + (length < 0x80 ? 2 : 3)
}

/** Returns an upper bound on the size of a packet without updates. */
export function headerBytes(packet: Omit<Packet, 'updates'>): number {
  const { cluster, from, message } = packet
  let length = 32 + byteLength(cluster) + byteLength(from)
  if ('target' in message) length += byteLength(message.target)
  if ('hub' in message) length += byteLength(message.hub)
  if ('address' in message) length += byteLength(message.address)
  return length
}

function encodeUpdate(update: Update): Uint8Array<ArrayBuffer> {
  const known = encodedUpdates.get(update)
  if (known !== undefined) return known
  const { member, accuser, isCrash } = update
  const { id, name, address, incarnation, status } = member
  const bytes = WireUpdate.encode({
    id,
    name,
    address,
    incarnation,
    status: wireStatus[status],
    // The encoder only reads: whichever buffer backs the tags makes no difference to it.
    tags: member.tags as Uint8Array<ArrayBuffer>,
    metadata: member.metadata as Uint8Array<ArrayBuffer>,
    accuser: accuser ?? '',
    isCrash,
  })
  encodedUpdates.set(update, bytes)
  return bytes
}

function decodeUpdate(bytes: Uint8Array): Update | undefined {
  const wire = WireUpdate.decode(bytes)
  const { id, name, address, incarnation, tags, metadata } = wire
  const status = statusOfWire[wire.status]
  if (status === undefined || !isCount(incarnation)) return undefined
  if (!isId(id) || !isText(name) || !isAddress(address)) return undefined
  if (tags.length > maxTagsBytes || metadata.length > maxMetadataBytes) return undefined
  const { accuser, isCrash } = wire
  if (accuser !== '' && !isId(accuser)) return undefined
  // A valid update has a reporter if and only if it is a suspicion.
  if ((status === 'suspect') !== (accuser !== '')) return undefined
  if (isCrash && status !== 'suspect') return undefined
  return {
    member: {
      id,
      name,
      address,
      incarnation,
      status,
      // Copy, because the host owns the packet's buffer and may reuse it.
      tags: tags.slice(),
      metadata: metadata.slice(),
    },
    accuser: accuser === '' ? undefined : accuser,
    isCrash,
  }
}

function isText(text: string): boolean {
  return text.length > 0 && text.length <= maxTextBytes && byteLength(text) <= maxTextBytes
}

function isId(text: string): boolean {
  return isText(text) && byteLength(text) <= maxIdBytes
}

function isAddress(text: string): boolean {
  return isText(text) && parseAddress(text) !== undefined
}

/**
 * The limit is below the maximum safe integer, so that a member can always raise its incarnation.
 */
function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value < 2 ** 52
}
