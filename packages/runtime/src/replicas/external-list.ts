/**
 * Reads the list of replicas from `seeds`, `dns`, `file` and `resolve`. Unlike discovery, which uses
 * whatever it gets and remembers it, a reading is complete and fresh or it fails.
 */

import { type Address, formatAddress, parseAddress } from '@quorate/kernel'
import { listedSources } from '../discovery/listed-sources.ts'
import type { DiscoverySources } from '../discovery/options.ts'
import { isAbsence } from '../names/answer.ts'
import { type DnsName, parseHostName } from '../names/dns-name.ts'
import type { NameResolver } from '../names/name-resolver.ts'
import { reachableAddress } from '../net/routable.ts'

export interface ExternalListOptions {
  readonly sources: DiscoverySources
  /** This peer's address. */
  readonly address: Address
  readonly resolver: NameResolver
  readonly closed: AbortSignal
  /** Called if the list has a DNS name, before that is looked up. */
  readonly onName?: () => void
}

export async function readExternalList(options: ExternalListOptions): Promise<Address[]> {
  const { sources, address, resolver, closed } = options
  const host = parseAddress(address)?.host ?? ''
  const entries: (Address | DnsName)[] = []
  for (const { read } of listedSources(sources)) entries.push(...(await read(address, closed)))
  const literals = entries.filter((entry) => typeof entry === 'string')
  const names = entries.flatMap((entry) =>
    typeof entry === 'string' ? (parseHostName(entry) ?? []) : entry,
  )
  if (names.length > 0) options.onName?.()
  const resolved = await Promise.all(names.map((name) => addressesOf(name, resolver)))
  // A name may also have addresses of the other IP version.
  const reachable = [...literals, ...resolved.flat()].map((one) => reachableAddress(host, one))
  return [...new Set(reachable.filter((one) => one !== undefined))]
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
