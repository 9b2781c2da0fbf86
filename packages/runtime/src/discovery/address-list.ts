/**
 * A list of addresses that may contain host names: the seeds, or the lines of the address file. IP
 * addresses are reported as they are. Each name is resolved for as long as the list contains it.
 */
import type { Address, Clock } from '@quorate/kernel'
import { type DnsName, parseHostName } from '../names/dns-name.ts'
import type { NameResolver } from '../names/name-resolver.ts'
import type { DiscoverySource } from './discovery.ts'
import { DnsDiscovery, type DnsDiscoveryOptions } from './dns-discovery.ts'

/** The warning of a peer that finds no others describes this many names of one list. */
const maxDescribedNames = 8

export interface AddressListOptions
  extends Omit<DnsDiscoveryOptions, 'name' | 'resolver' | 'found'> {
  readonly makeResolver: () => NameResolver
  /** Replaces what `source` reported before. A source is a name, or '' for the IP addresses. */
  readonly listed: (source: string, addresses: readonly Address[]) => void
}

export class AddressList {
  readonly #options: AddressListOptions
  readonly #names = new Map<Address, DnsDiscovery>()

  constructor(options: AddressListOptions) {
    this.#options = options
  }

  /** Replaces the list. The first lookup of each new name has started when this returns. */
  set(entries: readonly Address[]): void {
    const { listed } = this.#options
    const wanted = new Set(entries)
    const addresses: Address[] = []
    for (const entry of wanted) {
      const name = parseHostName(entry)
      if (name === undefined) addresses.push(entry)
      else if (!this.#names.has(entry)) this.#resolve(name)
    }
    // Names are removed last, so that the wait for first lookups has no gap when one replaces another.
    for (const [entry, discovery] of this.#names) {
      if (wanted.has(entry)) continue
      discovery.close()
      this.#names.delete(entry)
      listed(entry, [])
    }
    listed('', addresses)
  }

  close(): void {
    for (const discovery of this.#names.values()) discovery.close()
    this.#names.clear()
  }

  /** Describes each name and the result of its last lookup. */
  describe(): string[] {
    const names = [...this.#names.values()]
    const described = names.slice(0, maxDescribedNames).map((name) => name.describe())
    const more = names.length - described.length
    return more > 0 ? [...described, `${more} more names`] : described
  }

  #resolve(name: DnsName): void {
    const { makeResolver, listed } = this.#options
    const discovery = new DnsDiscovery({
      ...this.#options,
      name,
      resolver: makeResolver(),
      found: (addresses) => listed(name.text, addresses),
    })
    this.#names.set(name.text, discovery)
    discovery.openNow()
  }
}

/** Returns the discovery source for a list. `makeFeed` creates what supplies the list's entries. */
export function listSource(
  options: AddressListOptions,
  makeFeed: (found: (entries: readonly Address[]) => void) => DiscoverySource,
): DiscoverySource {
  const list = new AddressList(options)
  const feed = makeFeed((entries) => list.set(entries))
  return {
    open: () => feed.open(),
    close: () => {
      void feed.close()
      list.close()
    },
    describe: () => [feed.describe(), ...list.describe()].filter(Boolean).join('; '),
  }
}

/** Supplies a list that never changes, by calling `supply` once. */
export function fixedFeed(clock: Clock, supply: () => void): DiscoverySource {
  let disarm: (() => void) | undefined
  return {
    open: () => {
      // Discovery must not call back during `open`.
      disarm = clock.setTimer(clock.now(), supply)
    },
    close: () => disarm?.(),
    describe: () => '',
  }
}
