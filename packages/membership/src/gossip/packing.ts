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

type Header = Omit<Packet, 'news'>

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
    return encoded({ ...header, news: [] }, maxPacketBytes)
  }
  let left = maxPacketBytes - headerBytes(header)
  const news: Update[] = []
  for (const item of first) {
    const length = updateBytes(item)
    if (length > left) continue
    left -= length
    news.push(item)
  }
  const included = new Set(news.map(({ member }) => member.id))
  for (const item of queue.take(left, transmitLimit, included)) news.push(item)
  return encoded({ ...header, news }, maxPacketBytes)
}

/** Limits for splitting a view: bytes and updates per packet. */
interface Cut {
  readonly bytes: number
  readonly news: number
}

export const cutForDatagrams: Cut = {
  bytes: maxPacketBytes,
  news: maxUpdatesPerPacket,
}

/** The limits on a link, which are enough for a view of any usual size. */
export const cutForStream: Cut = {
  bytes: maxStreamPacketBytes,
  news: maxUpdatesPerStreamPacket,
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
  let news: Update[] = []
  let left = budget
  for (const item of view) {
    const length = updateBytes(item)
    if (length > left || news.length === cut.news) {
      packets.push(encoded({ ...header(packets.length), news }, cut.bytes))
      if (packets.length === maxSyncPackets) return packets
      news = []
      left = budget
    }
    left -= length
    news.push(item)
  }
  packets.push(encoded({ ...header(packets.length), news }, cut.bytes))
  return packets
}

function encoded(packet: Packet, longest: number): Uint8Array {
  const bytes = encode(packet)
  assert(bytes.length <= longest, 'a packet is never longer than its bound')
  return bytes
}
