/** Encodes the datagrams that ask whether a peer still runs at an address, and their answers. */
import { RunCheck } from './generated/frame.js'

/** The first byte; `heartbeat-copy.ts` lists the others. */
const marker = 2

export function isRunCheck(datagram: Uint8Array): boolean {
  return datagram[0] === marker
}

export function encodeRunCheck(check: RunCheck): Uint8Array {
  return Uint8Array.of(marker, ...RunCheck.encode(check))
}

/** Returns undefined if the datagram is unreadable. */
export function decodeRunCheck(datagram: Uint8Array): RunCheck | undefined {
  try {
    return RunCheck.decode(datagram.subarray(1))
  } catch {
    return undefined
  }
}
