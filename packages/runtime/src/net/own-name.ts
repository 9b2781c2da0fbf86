/** Recognizes a listed name that stands for this peer, although it resolves to no address of it. */
import { hostname } from 'node:os'
import { type Address, parseAddress } from '@quorate/kernel'
import type { DnsName } from '../names/dns-name.ts'
import { isLoopback } from './addresses.ts'

/** Where Debian's hosts file points the machine's own name. */
const debianOwnHost = '127.0.1.1'

/**
 * Whether the name is this machine's, with this peer's port. `ips`: what it resolves to. Other names on
 * loopback do not count, because a hosts file or a name server may send unwanted names there.
 */
export function isOwnName(
  { host, port }: DnsName,
  ips: readonly string[],
  own: Address,
  machine = hostname(),
): boolean {
  if (port !== parseAddress(own)?.port || !ips.every(isLoopback)) return false
  if (ips.length === 0) return host.toLowerCase() === machine.toLowerCase()
  return ips.includes(debianOwnHost) || firstLabel(host) === firstLabel(machine)
}

function firstLabel(name: string): string {
  return name.toLowerCase().replace(/\..*/, '')
}
