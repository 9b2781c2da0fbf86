/**
 * The table of the sources that list addresses: `dns`, `seeds`, `file` and `resolve`. Discovery
 * watches each, and `bootstrap: 'auto'` reads each for its list of replicas. Both use this table,
 * because a replica that only discovery knows would be missing from that list.
 */
import { type Address, parseAddress } from '@quorate/kernel'
import { type DnsName, parseHostName } from '../names/dns-name.ts'
import { parseAddressFile } from './address-file.ts'
import { type AddressListOptions, fixedFeed, listSource } from './address-list.ts'
import type { DiscoverySource } from './discovery.ts'
import { DnsDiscovery } from './dns-discovery.ts'
import { FileDiscovery, readAddressFile } from './file-discovery.ts'
import type { DiscoverySources } from './options.ts'
import { callResolve, resolveFeed } from './resolve-function.ts'

interface WatchOptions extends AddressListOptions {
  /** This peer's address. */
  readonly address: Address
  readonly warnAboutFile: (error: Error) => void
}

export interface ListedSource {
  readonly option: 'dns' | 'seeds' | 'file' | 'resolve'
  /** Creates the source for discovery, if it needs one. */
  readonly watch: (options: WatchOptions) => DiscoverySource | undefined
  /** Returns all current entries, or rejects. `own` is this peer's address. */
  readonly read: (own: Address, closed: AbortSignal) => Promise<readonly (Address | DnsName)[]>
}

/** Returns the sources that are configured. */
export function listedSources({ dns, seeds, file, resolve }: DiscoverySources): ListedSource[] {
  // Discovery proposes the seeds that are IP addresses itself.
  const seedNames = seeds.filter((seed) => parseHostName(seed) !== undefined)
  const sources = dns.map(
    (name): ListedSource => ({
      option: 'dns',
      watch: (options) => {
        const found = (addresses: readonly Address[]) => options.listed(name.text, addresses)
        return new DnsDiscovery({ ...options, name, resolver: options.makeResolver(), found })
      },
      read: async () => [name],
    }),
  )
  sources.push({
    option: 'seeds',
    watch: (options) =>
      seedNames.length === 0
        ? undefined
        : listSource(options, (found) => fixedFeed(options.clock, () => found(seedNames))),
    read: async () => seeds,
  })
  if (file !== undefined) {
    sources.push({
      option: 'file',
      watch: (options) =>
        listSource(
          options,
          (found) =>
            new FileDiscovery({ ...options, path: file, found, warn: options.warnAboutFile }),
        ),
      read: async (own) =>
        parseAddressFile(await readAddressFile(file), parseAddress(own)?.host ?? '').addresses,
    })
  }
  if (resolve !== undefined) {
    sources.push({
      option: 'resolve',
      watch: (options) => listSource(options, (found) => resolveFeed(options, resolve, found)),
      read: (own, closed) => callResolve(resolve, own, closed),
    })
  }
  return sources
}

/** Whether no source but `seeds` lists addresses. */
export function hasOnlySeeds(sources: DiscoverySources): boolean {
  const { kubernetes } = sources
  return (
    kubernetes === undefined && listedSources(sources).every(({ option }) => option === 'seeds')
  )
}
