/**
 * A link's last frame counts only once its sender has closed the link, so the receiver holds it back.
 * Only a FIN is such a close. A firewall can send an RST while the process is still writing a file.
 */
import type { Socket } from 'node:net'

/** It starts with no valid protobuf tag, so no other frame is taken for it. */
const prefix = Buffer.from('\x07last')

export function asLastFrame(bytes: Uint8Array): Uint8Array {
  return Buffer.concat([prefix, bytes])
}

/** Returns the content of a last frame; undefined for any other frame. */
export function readLastFrame(frame: Uint8Array): Uint8Array | undefined {
  const isLast = frame[0] === prefix[0] && prefix.equals(frame.subarray(0, prefix.length))
  return isLast ? frame.subarray(prefix.length) : undefined
}

/** Calls back when a FIN arrives, before libp2p handles it. */
export function onFin(socket: Socket, callback: () => void): void {
  socket.prependOnceListener('end', () => {
    // libuv can report an RST as the end if it arrives together with data. A write fails after it.
    if (socket.writable) socket.write('')
    if (socket.writable) callback()
  })
}
