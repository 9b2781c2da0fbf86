/**
 * Chooses the address for `listen.host: 'lan'`. It ignores routes, because a LAN may have no router
 * and a VPN may own the default route. Node does not report an interface's type, so the name, the
 * hardware address and the prefix length identify it.
 */
import type { NetworkInterfaceInfo } from 'node:os'
import type { InterfaceTable } from './interfaces.ts'
import { guestBridge } from './own-host.ts'
import { isInSubnets } from './subnets.ts'
import { readInterfaces } from './system-interfaces.ts'

const wired = /^(?:eth|en|em\d|bond\d|team\d|br\d|vmbr\d|vEthernet)/i
const wireless = /^(?:wl|wi-?fi)/i

/** Tunnels, modems, and networks for this machine's guests: on Linux, on macOS and on Windows. */
const otherNames = [
  guestBridge,
  /^(?:wg|tun|tap|zt|ppp|ww|rmnet|veth|vboxnet|incusbr|cni-|flannel|cali|cilium|kube-|dummy)/,
  /^(?:utun|ipsec|feth|awdl|llw|anpi|vmenet|vnic|bridge1\d\d)/,
  /^(?:vEthernet \((?:WSL|Default Switch|DockerNAT|nat\))|Local Area Connection\*|Cellular)/,
  /tailscale|wireguard|zerotier|hamachi|vpn|virtualbox|vmnet|bluetooth|loopback/i,
]

/** The host's side of VirtualBox and VMware networks, which Windows may call "Ethernet 2". */
const otherHardware = /^(?:0a:00:27|00:50:56:c0):/

const privateSubnets = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']

type Candidate = NetworkInterfaceInfo & { readonly name: string }

export interface LanChoice {
  /** The names or addresses to choose from, best first. @default all that may lead to a LAN */
  readonly interfaces?: readonly string[] | undefined
  /** The address in use. */
  readonly current?: string | undefined
  /** @default the system's interfaces */
  readonly table?: InterfaceTable | undefined
}

/**
 * Returns the IPv4 address to listen on, or undefined if the machine is on no LAN. A change of
 * address ends the peer's session, so `current` stays unless it is gone or was only a fallback.
 */
export function chooseLanAddress(choice: LanChoice = {}): string | undefined {
  const { interfaces = [], current, table = readInterfaces() } = choice
  // The system cannot list its interfaces while the process has no free file descriptor.
  if (table === undefined) return current
  const all = externalAddresses(table)
  const isListed = interfaces.length > 0
  const candidates = isListed
    ? interfaces.flatMap((one) => all.filter(({ name, address }) => [name, address].includes(one)))
    : all.filter(mayLeadToLan)
  const preferences: ((candidate: Candidate) => boolean)[] = [
    ({ address }) => !address.startsWith('169.254.'),
    ({ name }) => isListed || isPhysical(name),
    ({ address }) => isListed || isInSubnets(privateSubnets, address),
    ({ address }) => address === current,
    ({ name }) => isListed || wired.test(name),
  ]
  return preferences.reduce(
    (rest, isPreferred) => (rest.some(isPreferred) ? rest.filter(isPreferred) : rest),
    candidates,
  )[0]?.address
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

function isPhysical(name: string): boolean {
  return wired.test(name) || wireless.test(name)
}
