/** Subnets in CIDR notation, IPv4 and IPv6. */
import { BlockList, isIP } from 'node:net'

/** Whether `host` is an IP address in one of the subnets. */
export function isInSubnets(subnets: readonly string[], host: string): boolean {
  const version = isIP(host)
  if (version === 0) return false
  const family = version === 6 ? 'ipv6' : 'ipv4'
  const list = new BlockList()
  for (const subnet of subnets) {
    const [network = '', bits] = subnet.split('/')
    // BlockList would match every IPv4 address against an IPv6 subnet such as ::/0.
    if (isIP(network) === version) list.addSubnet(network, Number(bits), family)
  }
  return list.check(host, family)
}
