/** Recognizes that the machine has lost a peer's address, which otherwise looks like packet loss. */
import { type Address, parseAddress } from '@quorate/kernel'
import { isLoopback, isUnspecified } from './addresses.ts'
import { hasHost } from './interfaces.ts'
import { externalAddresses } from './lan-address.ts'
import { readInterfaces } from './system-interfaces.ts'

/**
 * Call it when the peer starts. The returned function describes the loss, or returns undefined. An
 * address that the machine has never had, as behind NAT, is not lost.
 */
export function lostAddressCheck(
  listened: string,
  address: Address,
  read: typeof readInterfaces = readInterfaces,
): () => string | undefined {
  const host = isUnspecified(listened) ? parseAddress(address)?.host : listened
  if (host === undefined || ['lan', 'localhost'].includes(host) || isLoopback(host)) {
    return () => undefined
  }
  const wasOwn = hasHost(read() ?? {}, host)
  return () => {
    const table = wasOwn ? read() : undefined
    if (table === undefined || hasHost(table, host)) return undefined
    const others = externalAddresses(table).map(({ name, address }) => `${address} on ${name}`)
    const present = others.length === 0 ? '' : ` (it has ${others.join(', ')})`
    return `this machine has lost this peer's address ${host}, or its interface is down${present}; restore the address or restart the peer; with DHCP, set listen.host to 'lan'`
  }
}
