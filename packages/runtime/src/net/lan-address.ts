/**
 * Ranks the addresses for `listen.host: 'lan'`. Node does not report an interface's type, so the name,
 * the hardware address and the prefix length identify it. The default route only breaks ties, because
 * a LAN may have no router, and a guest Wi-Fi always has one.
 */
import type { NetworkInterfaceInfo } from 'node:os'
import { defaultRouteHost } from './default-route.ts'
import type { InterfaceTable } from './interfaces.ts'
import { guestBridge } from './own-host.ts'
import { isInSubnets } from './subnets.ts'
import { readInterfaces } from './system-interfaces.ts'

/** Windows translates "Ethernet" into Chinese, Japanese and Korean. On macOS, Wi-Fi matches too. */
const ethernetNames = ['eth', 'en', '以太网', '乙太網路', 'イーサネット', '이더넷']
// The bundler escapes strings but not patterns, and one wide character doubles a module's memory.
const ethernet = new RegExp(`^(?:${ethernetNames.join('|')})`, 'i')
const otherWired = /^(?:em\d|bond\d|team\d|br\d|br-lan|vmbr\d|vEthernet)/i
const wireless = /^(?:wl|wi-?fi)/i

/** Tunnels, modems, and networks for this machine's guests: on Linux, on macOS and on Windows. */
const otherNames = [
  guestBridge,
  /^(?:wg|tun|tap|zt|ppp|ww|rmnet|veth|vboxnet|incusbr|cni-|flannel|cali|cilium|kube-|dummy)/,
  /^(?:utun|ipsec|feth|awdl|llw|anpi|vmenet|vnic|bridge1\d\d)/,
  /^(?:vEthernet \((?:WSL[ )]|Default Switch|DockerNAT|nat\))|Cellular)/,
  // Wi-Fi Direct and hotspots: "Local Area Connection* 2", in any language.
  /\*(?: \d+)?$/,
  /tailscale|wireguard|zerotier|hamachi|vpn|virtualbox|vmnet|bluetooth|loopback/i,
]

/**
 * Adapters that Windows may call "Ethernet 2": the host's side of VirtualBox and VMware networks, and
 * the tunnels of TAP-Windows, AnyConnect and GlobalProtect.
 */
const otherHardware = /^(?:0a:00:27|00:50:56:c0|00:ff|00:05:9a:3c:7a|02:50:41:00:00):/

/** Hyper-V, Docker, libvirt and LXC. A guest's own Ethernet has these too, so they exclude nothing. */
const virtualHardware = /^(?:00:15:5d|02:42|52:54:00|00:16:3e):/

const privateSubnets = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']

export type Candidate = NetworkInterfaceInfo & { readonly name: string }

export interface LanChoice {
  /** The names or addresses to choose from, best first. @default all that may lead to a LAN */
  readonly interfaces?: readonly string[] | undefined
  /** The address in use. */
  readonly current?: string | undefined
  /** The address from which the default route leads. */
  readonly routed?: string | undefined
  /** @default the system's interfaces */
  readonly table?: InterfaceTable | undefined
}

/** Returns the IPv4 address to listen on, or undefined if the machine is on no LAN. */
export function chooseLanAddress(choice: LanChoice = {}): string | undefined {
  const { current, table = readInterfaces() } = choice
  // The system cannot list its interfaces while the process has no free file descriptor.
  return table === undefined ? current : lanAddresses(table, choice)[0]?.address
}

/** Like `lanAddresses`, with the system's default route. Undefined if it lists no interfaces. */
export async function rankedLanAddresses(choice: LanChoice): Promise<Candidate[] | undefined> {
  const { table = readInterfaces() } = choice
  const all = table && lanAddresses(table, choice)
  if (table === undefined || all === undefined || all.length < 2) return all
  return lanAddresses(table, { ...choice, routed: await defaultRouteHost() })
}

/** The addresses that may lead to the LAN, best first. */
export function lanAddresses(table: InterfaceTable, choice: LanChoice): Candidate[] {
  const { interfaces = [], current, routed } = choice
  const all = externalAddresses(table)
  const isListed = interfaces.length > 0
  const candidates = isListed
    ? interfaces.flatMap((one) => all.filter(({ name, address }) => [name, address].includes(one)))
    : all.filter(mayLeadToLan)
  const isLeased = ({ address }: Candidate) => !address.startsWith('169.254.')
  const isPrivate = ({ address }: Candidate) => isListed || isInSubnets(privateSubnets, address)
  const preferences: ((candidate: Candidate) => boolean)[] = [
    isLeased,
    ({ name, mac }) => isListed || ethernet.test(name) || !virtualHardware.test(mac),
    ({ name }) => isListed || isPhysical(name),
    isPrivate,
    ({ address }) => address === current,
    ({ name }) => isListed || isWired(name),
    ({ address }) => isListed || address === routed,
  ]
  const rankOf = (one: Candidate, rules = preferences) =>
    rules.reduce((rank, isPreferred) => 2 * rank + Number(isPreferred(one)), 0)
  // An interface keeps its link-local or public address only until DHCP gives it a better one.
  const isFallback = (one: Candidate, kinds = [isLeased, isPrivate]) =>
    candidates.some((it) => it.name === one.name && rankOf(it, kinds) > rankOf(one, kinds))
  const usable = [...new Set(candidates)].filter((one) => !isFallback(one))
  return usable.sort((a, b) => rankOf(b) - rankOf(a))
}

/** The IPv4 addresses other than loopback. */
export function externalAddresses(table: InterfaceTable): Candidate[] {
  return Object.entries(table)
    .flatMap(([name, infos = []]) => infos.map((info) => ({ ...info, name })))
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
}

function mayLeadToLan({ name, mac, cidr }: Candidate): boolean {
  if (otherNames.some((pattern) => pattern.test(name)) || otherHardware.test(mac)) return false
  // A tunnel can have any name, but it has no hardware address or no neighbours.
  return cidr?.endsWith('/32') !== true && (isPhysical(name) || mac !== '00:00:00:00:00:00')
}

function isWired(name: string): boolean {
  return ethernet.test(name) || otherWired.test(name)
}

function isPhysical(name: string): boolean {
  return isWired(name) || wireless.test(name)
}
