/**
 * Fills packets with required updates first, then as much gossip as fits. No packet exceeds the
 * size limit, whatever the names or the number of members.
 */
import { assert } from '@quorate/kernel'
import {
  maxPacketBytes,
  maxStreamPacketBytes,
  maxUpdatesPerPacket,
  maxUpdatesPerStreamPacket,
} from '../limits.ts'
import type { Update } from '../view/member.ts'
import { encode, headerBytes, type Packet, updateBytes } from '../wire/wire.ts'
import type { BroadcastQueue } from './broadcast-queue.ts'

export type Header = Omit<Packet, 'updates'>

/** The most packets in one sync. A later sync sends what was omitted. */
const maxSyncPackets = 64

/** Builds one packet with as much of `first` as fits, and gossip in the remaining space. */
export function pack(
  header: Header,
  first: readonly Update[],
  queue: BroadcastQueue,
  transmitLimit: number,
): Uint8Array {
  // The common case: a probe or an ack with no updates.
  if (first.length === 0 && queue.size === 0) {
    return encoded({ ...header, updates: [] }, maxPacketBytes)
  }
  let left = maxPacketBytes - headerBytes(header)
  const updates: Update[] = []
  for (const item of first) {
    const length = updateBytes(item)
    if (length > left) continue
    left -= length
    updates.push(item)
  }
  const included = new Set(updates.map(({ member }) => member.id))
  for (const item of queue.take(left, transmitLimit, included)) updates.push(item)
  return encoded({ ...header, updates }, maxPacketBytes)
}

/** Limits for splitting a view: bytes and updates per packet. */
interface Cut {
  readonly bytes: number
  readonly updates: number
}

export const cutForDatagrams: Cut = {
  bytes: maxPacketBytes,
  updates: maxUpdatesPerPacket,
}

/** The limits on a link, which are enough for a view of any usual size. */
export const cutForStream: Cut = {
  bytes: maxStreamPacketBytes,
  updates: maxUpdatesPerStreamPacket,
}

/** Whether the full view fits one datagram. */
export function fitsDatagram(header: Header, view: readonly Update[]): boolean {
  let left = maxPacketBytes - headerBytes(header)
  for (const item of view) {
    left -= updateBytes(item)
    if (left < 0) return false
  }
  return view.length <= maxUpdatesPerPacket
}

/** Splits a view into one or more packets. `header` builds the header of the n-th packet. */
export function packView(
  header: (n: number) => Header,
  view: Iterable<Update>,
  cut: Cut,
): Uint8Array[] {
  const packets: Uint8Array[] = []
  const budget = cut.bytes - headerBytes(header(0))
  let updates: Update[] = []
  let left = budget
  for (const item of view) {
    const length = updateBytes(item)
    if (length > left || updates.length === cut.updates) {
      packets.push(encoded({ ...header(packets.length), updates }, cut.bytes))
      if (packets.length === maxSyncPackets) return packets
      updates = []
      left = budget
    }
    left -= length
    updates.push(item)
  }
  packets.push(encoded({ ...header(packets.length), updates }, cut.bytes))
  return packets
}

function encoded(packet: Packet, longest: number): Uint8Array {
  const bytes = encode(packet)
  assert(bytes.length <= longest, 'a packet is never longer than its bound')
  return bytes
}
