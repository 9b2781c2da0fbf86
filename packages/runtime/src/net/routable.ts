/**
 * Accepts only peer addresses that are reachable from this peer's own address. Every proposed
 * address is checked here, so no announcement can make a peer send to a multicast group, a
 * broadcast address or, from a LAN, its own machine's loopback.
 */
import { BlockList, isIP } from 'node:net'
import { type Address, formatAddress, parseAddress } from '@quorate/kernel'
import { parseHostName } from '../names/dns-name.ts'
import { canonicalIp, isLoopback, isPlainIp, isUnspecified, loopbackHost } from './addresses.ts'

const notOnePeer = new BlockList()
notOnePeer.addSubnet('0.0.0.0', 8, 'ipv4')
notOnePeer.addSubnet('224.0.0.0', 4, 'ipv4')
notOnePeer.addAddress('255.255.255.255', 'ipv4')
notOnePeer.addAddress('::', 'ipv6')
notOnePeer.addSubnet('ff00::', 8, 'ipv6')

/** Whether a peer listening at the IP address `from` can reach a single peer at `to`. */
export function isReachable(from: string, to: string): boolean {
  const version = isIP(to)
  if (!isPlainIp(to) || version !== isIP(from)) return false
  if (notOnePeer.check(to, version === 6 ? 'ipv6' : 'ipv4')) return false
  return isUnspecified(from) || isLoopback(to) === isLoopback(from)
}

/** Returns `host:port` with a canonical IP address, or undefined if it is unreachable. */
export function reachableAddress(from: string, address: Address): Address | undefined {
  const parsed = parseAddress(address)
  if (parsed === undefined) return undefined
  const host = loopbackHost(parsed.host)
  return isReachable(from, host) ? formatAddress(canonicalIp(host), parsed.port) : undefined
}

/** The rule of `reachableAddress`, in words. */
export function reachRule(from: string): string {
  const kind = `${isLoopback(from) ? 'a loopback' : 'an'} IPv${isIP(from)} address`
  return `host:port, its host ${kind} that ${from} can talk to`
}

/** Like `reachableAddress`, but also accepts a host name. For addresses that the operator lists. */
export function listedAddress(from: string, address: Address): Address | undefined {
  return parseHostName(address)?.text ?? reachableAddress(from, address)
}

/** The rule of `listedAddress`, in words. */
export function listedRule(from: string): string {
  return `${reachRule(from)}, or a host name`
}
