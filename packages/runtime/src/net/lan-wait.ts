/** Waits for an address on a LAN. After a power cut, a device may start before its router. */
import { optionError } from '@quorate/kernel'
import { delay } from '../time/real-time.ts'
import type { InterfaceTable } from './interfaces.ts'
import { externalAddresses, rankedLanAddresses } from './lan-address.ts'
import { readInterfaces } from './system-interfaces.ts'

export const lanPollMs = 250

/** One warning a minute. */
const pollsPerWarning = 240

interface LanWaitOptions {
  readonly onLan?: { readonly interfaces: readonly string[] } | undefined
  readonly warn?: (warning: { source: 'discovery'; error: Error }) => void
}

/** Resolves with the address to listen on, or rejects with the signal's reason. */
export async function awaitLanAddress(
  { onLan, warn }: LanWaitOptions,
  signal?: AbortSignal,
): Promise<string> {
  for (let poll = 0; ; poll++) {
    const table = readInterfaces()
    if (table === undefined && poll === 0) {
      const rule = `an IP address, because the system does not list its interfaces; under systemd, add AF_NETLINK to RestrictAddressFamilies`
      throw optionError('listen.host', 'lan', rule)
    }
    const [best] = (await rankedLanAddresses({ ...onLan, table })) ?? []
    if (best !== undefined) return best.address
    if (poll % pollsPerWarning === 0) {
      warn?.({ source: 'discovery', error: noLanWarning(onLan?.interfaces, table) })
    }
    await delay(lanPollMs)
    signal?.throwIfAborted()
  }
}

export function noLanWarning(
  interfaces: readonly string[] = [],
  table: InterfaceTable = readInterfaces() ?? {},
): Error {
  const where = interfaces.join(' or ') || 'a LAN'
  const others = externalAddresses(table).map(({ name, address }) => `${address} on ${name}`)
  const override =
    others.length === 0
      ? ''
      : `; to use ${others.join(' or ')}, set discovery.lan.interfaces or listen there`
  return new Error(
    `waiting for a network: this machine has no IPv4 address on ${where}; check the cable, the Wi-Fi and DHCP${override}`,
  )
}
