/** Creates the enabled discovery sources and connects them to the real network, clock and files. */
import { type Address, assert, parseAddress, type Random } from '@quorate/kernel'
import { realClock } from '../clock.ts'
import type { Counters } from '../counters.ts'
import { lanService } from '../net/cluster-tag.ts'
import { hasHost } from '../net/interfaces.ts'
import { multicastInterfaces, readInterfaces } from '../net/system-interfaces.ts'
import type { RuntimeWarning } from '../options.ts'
import { OngoingWarning } from '../warnings.ts'
import { AddressList, type AddressListOptions, fixedList } from './address-list.ts'
import { Discovery, type DiscoverySource } from './discovery.ts'
import { DnsDiscovery } from './dns-discovery.ts'
import { parseHostName } from './dns-name.ts'
import { FileDiscovery } from './file-discovery.ts'
import { FirstLookups } from './first-lookups.ts'
import { LanDiscovery } from './lan-discovery.ts'
import { queuedResolvers } from './name-resolver.ts'
import { noPeersWarning } from './no-peers-warning.ts'
import type { DiscoverySources } from './options.ts'
import { repeat } from './repeat.ts'
import { callResolve, type ResolveFunction } from './resolve-function.ts'

export interface MakeDiscoveryOptions {
  readonly ways: DiscoverySources
  readonly cluster: string
  /** A DNS label, unique to this peer. */
  readonly instance: string
  /** The IP address that this peer listens on. May be a wildcard. */
  readonly listened: string
  /** The address at which other peers reach this one. */
  readonly address: Address
  readonly random: Random
  readonly counters: Counters
  readonly discovered: (address: Address) => void
  readonly lookingUp: (isOver: boolean) => void
  /** Whether the list of replicas is read elsewhere, and so already calls `resolve`. */
  readonly hasList?: boolean
  readonly isAlone: (() => boolean) | undefined
  readonly warn: (source: RuntimeWarning['source']) => (error: Error) => void
}

export function makeDiscovery(options: MakeDiscoveryOptions): Discovery {
  const { ways, cluster, address, counters, warn } = options
  const host = parseAddress(address)?.host
  assert(host !== undefined, 'a peer knows its own address')
  const seedNames = ways.seeds.filter((seed) => parseHostName(seed) !== undefined)
  const discovery = new Discovery({
    seeds: ways.seeds.filter((seed) => !seedNames.includes(seed)),
    address,
    host,
    clock: realClock,
    random: options.random,
    counters,
    discovered: options.discovered,
    isAlone: options.isAlone ?? (() => false),
    warnAlone: (tried) => {
      const usesLan = ways.lan !== undefined
      const lostHost = isLost(options.listened) ? options.listened : undefined
      const alone = { cluster, address, lostHost, ways: tried, usesLan, counters }
      warn('discovery')(noPeersWarning(alone))
    },
  })
  if (ways.lan !== undefined) {
    discovery.add(
      new LanDiscovery({
        ...options,
        service: lanService(cluster),
        host,
        wanted: ways.lan,
        table: () => multicastInterfaces(host),
        clock: realClock,
        found: (found) => discovery.heard(found),
        warn: warn('lan-discovery'),
      }),
    )
  }
  const makeResolver = queuedResolvers()
  const common = {
    clock: realClock,
    counters,
    from: host,
    lookingUp: new FirstLookups(options.lookingUp).track,
    warn: warn('dns-discovery'),
  }
  const listOf = (option: string): AddressListOptions => ({
    ...common,
    option,
    makeResolver,
    listed: (source, addresses) => discovery.listed(`${option} ${source}`, addresses),
  })
  for (const name of ways.dns) {
    const found = (addresses: readonly Address[]) => discovery.listed(`dns ${name.text}`, addresses)
    discovery.add(new DnsDiscovery({ ...common, name, resolver: makeResolver(), found }))
  }
  if (seedNames.length > 0) discovery.add(fixedList(listOf('discovery.seeds'), seedNames))
  if (ways.file !== undefined) {
    discovery.add(fileList(listOf('discovery.file'), ways.file, warn('file-discovery')))
  }
  if (ways.resolve !== undefined && options.hasList !== true) {
    discovery.add(resolvedList(listOf('discovery.resolve'), ways.resolve, address))
  }
  return discovery
}

/** Returns the discovery source for the application's function. */
function resolvedList(
  options: AddressListOptions,
  resolve: ResolveFunction,
  address: Address,
): DiscoverySource {
  const list = new AddressList(options)
  const problem = new OngoingWarning(options.warn)
  const closed = new AbortController()
  let isFirst = true
  let end: (() => void) | undefined
  const look = async () => {
    if (isFirst) options.lookingUp(false)
    const result = await callResolve(resolve, address, closed.signal).catch((error: Error) => error)
    if (closed.signal.aborted) return
    if (result instanceof Error) problem.is(result)
    else {
      problem.isOver()
      list.set(result)
    }
    if (isFirst) options.lookingUp(true)
    isFirst = false
  }
  return {
    open: () => {
      end = repeat(options.clock, [0, 1_000, 3_000, 10_000], look)
    },
    close: () => {
      end?.()
      closed.abort()
      list.close()
    },
    describe: () => [problem.now ?? 'discovery.resolve', ...list.describe()].join('; '),
  }
}

/** Returns the discovery source for a list in a file. */
function fileList(
  options: AddressListOptions,
  path: string,
  warn: (error: Error) => void,
): DiscoverySource {
  const list = new AddressList(options)
  const file = new FileDiscovery({ ...options, path, found: (entries) => list.set(entries), warn })
  return {
    open: () => file.open(),
    close: () => {
      file.close()
      list.close()
    },
    describe: () => [file.describe(), ...list.describe()].join('; '),
  }
}

/** If the system does not list its addresses, none counts as lost. */
function isLost(host: string): boolean {
  const table = readInterfaces()
  return table !== undefined && !hasHost(table, host)
}
