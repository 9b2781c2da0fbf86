/**
 * Builds the warning for a peer that finds no others: where it looked, what it heard, what to try.
 */
import { type Address, parseAddress } from '@quorate/kernel'
import type { Counters } from '../counters.ts'
import { isLoopback } from '../net/addresses.ts'

export interface NoPeersReport {
  readonly cluster: string
  readonly address: Address
  /** The IP address that this peer listens on, if the machine no longer has it. */
  readonly lostHost: string | undefined
  /** A description of each enabled discovery source and its state. */
  readonly sources: readonly string[]
  readonly usesLan: boolean
  readonly hasSecret?: boolean | undefined
  readonly isOnLan?: boolean | undefined
  readonly counters: Counters
}

export function noPeersWarning(alone: NoPeersReport): Error {
  const { cluster, address, lostHost, sources, usesLan, counters } = alone
  const tried =
    sources.length === 0 ? 'nothing, because every discovery source is off' : sources.join('; ')
  const { lanPacketsOtherClusters, lanPacketsMalformed, lanPacketsIn } = counters
  const heard =
    `${lanPacketsIn} multicast DNS packets, including ${lanPacketsOtherClusters} from clusters with ` +
    `other names and ${lanPacketsMalformed} malformed`
  const { host = '', port } = parseAddress(address) ?? {}
  const advice = [
    `do the others use the cluster name ${JSON.stringify(cluster)}?`,
    `does the firewall allow UDP and TCP to port ${port} here, and to the ports of the others?`,
    usesLan
      ? 'where multicast is blocked (Wi-Fi isolation, clouds, containers) use discovery.seeds, ' +
        '.dns or .file; elsewhere allow UDP port 5353'
      : 'do the addresses and ports belong to running peers?',
  ]
  const remedy = alone.isOnLan
    ? 'connect the machine to the LAN'
    : 'restore that address, or restart the peer on another one'
  const lost =
    lostHost === undefined
      ? ''
      : `No interface of this machine has the address ${lostHost} at present, which this peer ` +
        `listens on: ${remedy}. `
  // Peers on one machine need no secret, so this one probably expects other machines.
  const loopback =
    alone.hasSecret && isLoopback(host)
      ? `The likely cause is listen.host: other machines cannot reach ${host}; set it to 'lan' or to this machine's address. `
      : ''
  return new Error(
    `no other peer of the cluster is here. ${lost}${loopback}Tried: ${tried}. ` +
      `${usesLan ? `Heard: ${heard}. ` : ''}Look: ${advice.join(' ')}`,
  )
}

export function tcpOnlyWarning(peer: Address, own: Address): Error {
  return new Error(
    `no other peer of the cluster is here, because ${peer} answers over TCP but not over UDP. ` +
      'A peer cannot join through ssh -L or kubectl port-forward: see "Reach the cluster from ' +
      'outside" in docs/how-to/deploy.md. Otherwise, allow UDP in the firewall, and check that the ' +
      `others can reach ${own} (listen.host)`,
  )
}
