/** Encodes the datagrams that carry a copy of a heartbeat, of a keep-alive, or of the answer to either. */
import type { PeerId } from '@quorate/kernel'
import { HeartbeatCopy } from './generated/frame.js'

/** The first byte. A census begins with 0, a membership packet with 8, and encryption with 0x51. */
const marker = 1

export interface Copy {
  readonly from: PeerId
  /** A frame with that one message. */
  readonly bytes: Uint8Array
}

export function isHeartbeatCopy(datagram: Uint8Array): boolean {
  return datagram[0] === marker
}

export function encodeHeartbeatCopy({ from, bytes }: Copy): Uint8Array {
  const frame = bytes as Uint8Array<ArrayBuffer>
  return Uint8Array.of(marker, ...HeartbeatCopy.encode({ from, frame }))
}

/** Returns undefined if the datagram is unreadable. */
export function decodeHeartbeatCopy(datagram: Uint8Array): Copy | undefined {
  try {
    const { from, frame } = HeartbeatCopy.decode(datagram.subarray(1))
    return from === '' ? undefined : { from, bytes: frame }
  } catch {
    return undefined
  }
}
