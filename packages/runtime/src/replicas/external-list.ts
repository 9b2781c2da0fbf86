/**
 * Reads the list of replicas from `seeds`, `dns`, `file` and `resolve`. Unlike discovery, which uses
 * whatever it gets and remembers it, a reading is complete and fresh or it fails.
 */

import {
  type Address,
  formatAddress,
  type ListEntry,
  type ListReading,
  parseAddress,
} from '@quorate/kernel'
import { hasOnlySeeds, listedSources } from '../discovery/listed-sources.ts'
import type { DiscoverySources } from '../discovery/options.ts'
import { isAbsence } from '../names/answer.ts'
import { type DnsName, parseHostName } from '../names/dns-name.ts'
import type { NameResolver } from '../names/name-resolver.ts'
import { isLoopback } from '../net/addresses.ts'
import { isOwnName } from '../net/own-name.ts'
import { reachableAddress } from '../net/routable.ts'

export interface ExternalListOptions {
  readonly sources: DiscoverySources
  /** This peer's address. */
  readonly address: Address
  /** Whether `address` is only one that this peer may take, so that its own name tells nothing. */
  readonly isTentative?: boolean
  readonly resolver: NameResolver
  readonly closed: AbortSignal
  /** Called if the list has a DNS name, before that is looked up. */
  readonly onName?: () => void
}

export type ExternalReading = Pick<ListReading, 'addresses' | 'seeds'>

export async function readExternalList(options: ExternalListOptions): Promise<ExternalReading> {
  const { sources, address, closed } = options
  const read = async ({ option, read }: ReturnType<typeof listedSources>[number]) => {
    const listed = await read(address, closed)
    return { option, entries: await Promise.all(listed.map((one) => readEntry(one, options))) }
  }
  const lists = await Promise.all(listedSources(sources).map(read))
  const entriesOf = (...wanted: string[]) =>
    lists.flatMap(({ option, entries }) => (wanted.includes(option) ? entries : []))
  const all = lists.flatMap(({ entries }) => entries.flatMap(({ addresses }) => addresses))
  const seeds = distinct(entriesOf('seeds'))
  // Beside another source, a seed for this replica alone says nothing about the number of replicas.
  const areIdle = seeds.length === 0 || (!hasOnlySeeds(sources) && areOnlyOwn(seeds, address))
  // A name in `dns` stands for any number of replicas. These stand for one each, as seeds do.
  const others = entriesOf('file', 'resolve')
  const hasShrunk = others.some(
    ({ name, addresses }) => addresses.length === 0 && parseHostName(name) !== undefined,
  )
  const counted = distinct([...(areIdle ? [] : seeds), ...(hasShrunk ? others : [])])
  return { addresses: [...new Set(all)], ...(counted.length > 0 && { seeds: counted }) }
}

/** Whether the seeds name this replica and nothing else. */
export function areOnlyOwn(seeds: readonly ListEntry[], own: Address): boolean {
  return seeds.every(({ addresses }) => addresses.join() === own)
}

/** Two spellings of one replica are one entry. */
export function distinct(entries: readonly ListEntry[]): ListEntry[] {
  const keyOf = ({ name, addresses }: ListEntry) =>
    addresses.toSorted().join() || name.toLowerCase()
  return [...new Map(entries.map((entry) => [keyOf(entry), entry])).values()]
}

/** `unusable`: the addresses that this peer cannot reach, such as those of the other IP version. */
export async function readEntry(
  entry: Address | DnsName,
  options: Omit<ExternalListOptions, 'sources' | 'closed'>,
): Promise<ListEntry & { readonly unusable: readonly Address[] }> {
  const { address: own, isTentative, resolver, onName } = options
  const from = parseAddress(own)?.host ?? ''
  const dnsName = typeof entry === 'string' ? parseHostName(entry) : entry
  const name = typeof entry === 'string' ? entry : entry.text
  if (dnsName !== undefined) onName?.()
  const found = dnsName === undefined ? [name] : await addressesOf(dnsName, resolver)
  const addresses = [...new Set(found.flatMap((one) => reachableAddress(from, one) ?? []))]
  const ips = found.map((one) => parseAddress(one)?.host ?? '')
  // On loopback, an address such as 127.0.1.1 is usable, and may have another peer.
  const mayBeOwn = dnsName !== undefined && !isTentative && !isLoopback(from)
  if (mayBeOwn && isOwnName(dnsName, ips, own)) return { name, addresses: [own], unusable: [] }
  return { name, addresses, unusable: found.filter((one) => !reachableAddress(from, one)) }
}

async function addressesOf({ host, port }: DnsName, resolver: NameResolver): Promise<Address[]> {
  const none = (error: NodeJS.ErrnoException) => {
    if (isAbsence(error)) return []
    throw new Error(`the lookup of ${host} failed with ${error.code ?? error.message}`)
  }
  const targets =
    port === undefined ? await resolver.services(host).catch(none) : [{ name: host, port }]
  const lookups = targets.map(async ({ name, port }) =>
    (await resolver.addresses(name).catch(none)).map((ip) => formatAddress(ip, port)),
  )
  return (await Promise.all(lookups)).flat()
}
