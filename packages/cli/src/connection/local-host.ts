/** Chooses the address to listen on, because the peers must be able to connect back to this one. */
import { createSocket } from 'node:dgram'
import { lookup, resolveSrv } from 'node:dns/promises'
import { once } from 'node:events'
import { parseAddress } from '@quorate/kernel'

/**
 * Returns this machine's address on the route to the first target that has one. A target is
 * `host:port`, or a name with SRV records. Undefined if there is no such route.
 */
export async function localHostFor(targets: readonly string[]): Promise<string | undefined> {
  const routes = targets.map((target) => routeTo(target).catch(() => undefined))
  for (const route of routes) {
    const host = await route
    if (host !== undefined) return host
  }
  return undefined
}

async function routeTo(target: string): Promise<string> {
  const host = parseAddress(target)?.host ?? (await resolveSrv(`_quorate._tcp.${target}`))[0]?.name
  const { address, family } = await lookup(host ?? target, { order: 'ipv4first' })
  const socket = createSocket(family === 6 ? 'udp6' : 'udp4')
  try {
    // Connecting a UDP socket sends nothing: it only makes the system choose a route.
    socket.connect(9, address)
    await once(socket, 'connect')
    const local = socket.address().address
    // Deno does not connect the socket in the kernel, and so reports the wildcard address.
    const isUnrouted = local === '0.0.0.0' || local === '::'
    return isUnrouted && /^(127\.|::1$)/.test(address) ? address : local
  } finally {
    socket.close()
  }
}
