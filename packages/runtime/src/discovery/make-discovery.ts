/** Creates the enabled discovery sources and connects them to the real network, clock and files. */

import { type Address, assert, parseAddress } from '@quorate/kernel'
import { realClock } from '../clock.ts'
import type { PodList } from '../kubernetes/pod-list.ts'
import { parseHostName } from '../names/dns-name.ts'
import { nameResolvers } from '../names/name-resolver.ts'
import { lanService } from '../net/cluster-tag.ts'
import { hasHost } from '../net/interfaces.ts'
import { multicastInterfaces, readInterfaces } from '../net/system-interfaces.ts'
import type { RuntimeWarning } from '../options.ts'
import { Discovery, type DiscoveryOptions } from './discovery.ts'
import type { LanDiscovery } from './lan/lan-discovery.ts'
import { listedSources } from './listed-sources.ts'
import { noPeersWarning, tcpOnlyWarning } from './no-peers-warning.ts'
import type { DiscoverySources } from './options.ts'
import { PodDiscovery } from './pod-discovery.ts'
import { FirstLookups } from './poller.ts'

export interface MakeDiscoveryOptions
  extends Pick<DiscoveryOptions, 'address' | 'random' | 'counters' | 'discovered'> {
  readonly sources: DiscoverySources
  readonly pods?: PodList | undefined
  /** Required if `sources` has `lan`. */
  readonly LanDiscovery: typeof LanDiscovery | undefined
  readonly cluster: string
  /** A DNS label, unique to this peer. */
  readonly instance: string
  /** The IP address that this peer listens on. May be a wildcard. */
  readonly listened: string
  readonly lookingUp: (isOver: boolean) => void
  /** Whether the list of replicas is read elsewhere, and so already calls `resolve`. */
  readonly hasList?: boolean
  readonly hasSecret?: boolean
  readonly isOnLan?: boolean
  /** The address of a peer that has answered over TCP, while no datagram has arrived. */
  readonly tcpOnlyPeer?: () => Address | undefined
  readonly isAlone: (() => boolean) | undefined
  readonly warn: (source: RuntimeWarning['source']) => (error: Error) => void
}

export function makeDiscovery(options: MakeDiscoveryOptions): Discovery {
  const { sources, cluster, address, counters, warn } = options
  const host = parseAddress(address)?.host
  assert(host !== undefined, 'a peer knows its own address')
  const discovery = new Discovery({
    ...options,
    seeds: sources.seeds.filter((seed) => parseHostName(seed) === undefined),
    host,
    clock: realClock,
    isAlone: options.isAlone ?? (() => false),
    warnAlone: (tried) => {
      const peer = options.tcpOnlyPeer?.()
      if (peer !== undefined) return warn('discovery')(tcpOnlyWarning(peer, address))
      const usesLan = sources.lan !== undefined
      const lostHost = isLost(options.listened) ? options.listened : undefined
      warn('discovery')(noPeersWarning({ ...options, lostHost, sources: tried, usesLan }))
    },
  })
  if (sources.lan !== undefined) {
    assert(options.LanDiscovery !== undefined, 'LAN discovery is loaded if it is enabled')
    discovery.add(
      new options.LanDiscovery({
        ...options,
        service: lanService(cluster),
        host,
        wanted: sources.lan,
        table: () => multicastInterfaces(host),
        clock: realClock,
        found: (found) => discovery.heard(found),
        warn: warn('lan-discovery'),
      }),
    )
  }
  const common = {
    clock: realClock,
    counters,
    address,
    from: host,
    makeResolver: nameResolvers({ from: host }),
    lookingUp: new FirstLookups(options.lookingUp).track,
    warn: warn('dns-discovery'),
    warnAboutFile: warn('file-discovery'),
  }
  for (const { option: key, watch } of listedSources(sources)) {
    if (key === 'resolve' && options.hasList === true) continue
    const option = `discovery.${key}`
    const listed = (name: string, addresses: readonly Address[]) =>
      discovery.listed(`${option} ${name}`, addresses)
    const source = watch({ ...common, option, listed })
    if (source !== undefined) discovery.add(source)
  }
  const { pods } = options
  if (pods !== undefined) {
    const found = (addresses: readonly Address[]) => discovery.updated('kubernetes', addresses)
    discovery.add(new PodDiscovery({ ...common, pods, found, warn: warn('kubernetes-discovery') }))
  }
  return discovery
}

/** If the system does not list its addresses, none counts as lost. */
function isLost(host: string): boolean {
  const table = readInterfaces()
  return table !== undefined && !hasHost(table, host)
}
