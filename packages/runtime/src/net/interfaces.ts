/**
 * Pure functions that choose, from the system's interface table, where to query by multicast and
 * where to announce. Multicast needs an explicit interface, because it does not follow routes. An
 * address is announced only where it is reachable: on the interface that has it.
 */
import { BlockList, isIP } from 'node:net'
import type { NetworkInterfaceInfo } from 'node:os'
import { optionError } from '@quorate/kernel'
import { isLoopback, isUnspecified } from './addresses.ts'
import { isInSubnets } from './subnets.ts'

/** What `os.networkInterfaces()` returns. */
export type InterfaceTable = Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>

export interface ChosenInterface {
  readonly name: string
  /** The IPv4 address by which multicast is sent and received. */
  readonly address: string
  /** The interface's IPv4 subnets. A packet from any other source did not arrive on it. */
  readonly subnets: readonly string[]
  /** Whether to announce here, because the announced address is reachable from this interface. */
  readonly announces: boolean
}

export interface Choice {
  readonly interfaces: readonly ChosenInterface[]
  /** Why multicast is unavailable, by interface name or by the requested address. */
  readonly unusable: ReadonlyMap<string, string>
}

export interface Wanted {
  /** The IP address to announce, at which other peers reach this one. */
  readonly host: string
  /** The IP address that this peer listens on. May be a wildcard. */
  readonly listened: string
  /** Interface names or addresses, or `true` for the interface that the peer listens on. */
  readonly wanted: true | readonly string[]
}

/**
 * Chooses the interfaces for multicast. A peer that listens on a wildcard uses the interface of its
 * announced address. If no interface has that address (it may be a gateway's), any could lead to
 * it: the first is the default, and the address is announced on all chosen interfaces.
 */
export function chooseInterfaces(table: InterfaceTable, options: Wanted): Choice {
  const { host, listened } = options
  const chosen = new Map<string, ChosenInterface>()
  const unusable = new Map<string, string>()
  const isElsewhere = host !== listened && find(table, host, host) === undefined
  const own = isUnspecified(listened) ? (isElsewhere ? firstOf(table, host) : host) : listened
  for (const wanted of options.wanted === true ? [own] : options.wanted) {
    const [name, infos] = find(table, host, wanted) ?? []
    if (name === undefined || infos === undefined) {
      unusable.set(wanted, `no interface of this machine has the name or address ${wanted}`)
      continue
    }
    if (chosen.has(name)) continue
    const four = infos.filter(({ family }) => family === 'IPv4')
    const first = [wanted, listened, host].flatMap((address) =>
      four.filter((i) => i.address === address),
    )
    const { address } = first[0] ?? four[0] ?? {}
    if (address === undefined) {
      unusable.set(name, 'it has no IPv4 address, which multicast DNS needs here')
      continue
    }
    const subnets = four.map(({ cidr, address }) => cidr ?? `${address}/32`)
    chosen.set(name, { name, address, subnets, announces: isElsewhere || hasAddress(infos, host) })
  }
  return { interfaces: [...chosen.values()], unusable }
}

/** Throws for an entry that matches no interface. The error lists the available ones. */
export function requireInterfaces(
  table: InterfaceTable,
  options: { readonly host: string; readonly wanted: readonly string[] },
): void {
  const { host, wanted } = options
  const existing = Object.entries(table)
    .filter(([, infos = []]) => isOfKind(infos, host))
    .map(([name, infos = []]) => `${name}: ${infos.map(({ address }) => address).join(' ')}`)
  const kind = isLoopback(host) ? 'a loopback' : 'no loopback'
  for (const [i, one] of wanted.entries()) {
    if (one.trim() === '' || find(table, host, one.trim()) !== undefined) continue
    const rule =
      `the name or address of an interface that exists and is ${kind} interface, as ${host} is ` +
      `(there ${existing.length === 1 ? 'is' : 'are'} ${existing.join(', ') || 'none'})`
    throw optionError(`discovery.lan.interfaces[${i}]`, one, rule)
  }
}

/** Whether an interface has this IP address. Always true for a wildcard. */
export function hasHost(table: InterfaceTable, host: string): boolean {
  return isUnspecified(host) || Object.values(table).some((infos = []) => hasAddress(infos, host))
}

/** Whether a packet with this source came from a neighbour on the interface. */
export function isOnLink({ subnets }: ChosenInterface, from: string): boolean {
  return isInSubnets(subnets, from)
}

/** Returns an address of the first interface usable for multicast, or `host` if there is none. */
function firstOf(table: InterfaceTable, host: string): string {
  for (const infos of Object.values(table)) {
    const four = infos?.find(({ family }) => family === 'IPv4')
    if (infos !== undefined && four !== undefined && isOfKind(infos, host)) return four.address
  }
  return host
}

function find(
  table: InterfaceTable,
  host: string,
  wanted: string,
): [string, readonly NetworkInterfaceInfo[]] | undefined {
  for (const [name, infos = []] of Object.entries(table)) {
    if (!isOfKind(infos, host)) continue
    if (name === wanted || hasAddress(infos, wanted)) return [name, infos]
  }
  return undefined
}

/** Whether the interface and the host are both loopback or both not. Only then can they connect. */
function isOfKind(infos: readonly NetworkInterfaceInfo[], host: string): boolean {
  return infos.length > 0 && infos.every(({ internal }) => internal === isLoopback(host))
}

/** The loopback interface has all of 127.0.0.0/8, although the table lists only one address. */
function hasAddress(infos: readonly NetworkInterfaceInfo[], host: string): boolean {
  const version = isIP(host)
  if (version === 0) return false
  if (infos.some(({ internal }) => internal) && isLoopback(host)) return true
  const list = new BlockList()
  list.addAddress(host, version === 6 ? 'ipv6' : 'ipv4')
  return infos.some(({ address, family }) => {
    return family === `IPv${version}` && list.check(address, version === 6 ? 'ipv6' : 'ipv4')
  })
}
