/** Makes the UDP sockets of a peer's own port. */
import { createSocket, type Socket } from 'node:dgram'
import { isIP } from 'node:net'
import { parseAddress } from '@quorate/kernel'

export function udpSocket(family: 4 | 6): Socket {
  return createSocket({
    type: family === 6 ? 'udp6' : 'udp4',
    // An IPv6 socket does not accept IPv4, so that every address has one spelling.
    ipv6Only: family === 6,
    // Addresses are IP addresses. Without a lookup, `bind` and `send` act during the call.
    lookup: (address, _options, callback) => callback(null, address, family),
  })
}

/** Binds a socket that ignores errors and keeps no process alive. It needs no event loop. */
export function bindAtOnce(host: string, port: number): Socket | undefined {
  let isBound = false
  const socket = udpSocket(isIP(host) === 6 ? 6 : 4).on('error', () => {})
  socket.bind({ address: host, port, exclusive: true }, () => (isBound = true)).unref()
  return isBound ? socket : undefined
}

/** Whether the port can be bound. It is free again at once. */
export function canBind(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = udpSocket(isIP(host) === 6 ? 6 : 4)
    const answer = (isBound: boolean) => {
      socket.close()
      resolve(isBound)
    }
    socket.once('error', () => answer(false))
    socket.bind({ address: host, port, exclusive: true }, () => answer(true))
  })
}

/**
 * Keeps other peers from finding this address free. Returns a function that frees the port,
 * or undefined if it cannot be bound.
 *
 * @internal
 */
export function holdDatagramPort(address: string): (() => void) | undefined {
  const parsed = parseAddress(address)
  const socket = parsed && bindAtOnce(parsed.host, parsed.port)
  return socket && (() => socket.close())
}
