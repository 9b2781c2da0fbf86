/** What both ends do with a line. */
import type { Socket } from 'node:net'

/** Some clouds forget a flow that has been idle for 60 s. */
export const keepAliveMs = 20_000

/** A listener on :: sees IPv4 addresses as mapped, and each machine has its own zone names. */
export function plainHost(host = ''): string {
  return host.replace(/^::ffff:(?=.*\.)|%.*$/g, '')
}

/** The addresses and ports of a connection, with the holder's first. */
export function lineName(socket: Socket, ownEnd: 'holder' | 'voter'): string {
  const local = `${plainHost(socket.localAddress)} ${socket.localPort}`
  const remote = `${plainHost(socket.remoteAddress)} ${socket.remotePort}`
  return ownEnd === 'holder' ? `${local} ${remote}` : `${remote} ${local}`
}

/** Never sends a FIN, which on a drained line would be half of the signature. */
export function resetLine(socket: Socket): void {
  if (socket.connecting || socket.destroyed) socket.destroy()
  else socket.resetAndDestroy()
}
