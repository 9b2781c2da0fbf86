/** Refuses seeds with which every machine would start a cluster of its own. */
import {
  type Address,
  type ListEntry,
  optionError,
  parseAddress,
  type ReplicaList,
} from '@quorate/kernel'
import { hasOnlySeeds } from '../discovery/listed-sources.ts'
import type { DiscoverySources } from '../discovery/options.ts'
import { within } from '../names/answer.ts'
import { type NameResolver, nameResolvers } from '../names/name-resolver.ts'
import { isLoopback } from '../net/addresses.ts'
import { isOwnHost, readInterfaces } from '../net/system-interfaces.ts'
import { areOnlyOwn, distinct, readEntry } from './external-list.ts'

/** A name that takes longer counts as absent, which is safe: the first start then waits. */
const lookupMs = 3_000

export interface CheckSeedsOptions {
  readonly sources: DiscoverySources
  /** This peer's address. */
  readonly address: Address
  /** The kind of its list, if the peer has `bootstrap: 'auto'`. */
  readonly kind: ReplicaList['kind'] | undefined
  readonly resolver?: NameResolver
}

/**
 * Call this for a peer without data. On loopback, it returns the seeds if one of them has no address.
 * That may be another machine, which the list of a host does not show.
 *
 * @throws QuorateError ERR_QUORATE_OPTION
 */
export async function checkSeeds(options: CheckSeedsOptions): Promise<ListEntry[] | undefined> {
  const { sources, address, kind } = options
  const host = hostOf(address)
  const isLocal = isLoopback(host)
  const mayStartAlone = kind !== undefined && kind !== 'host' && hasOnlySeeds(sources)
  if (sources.seeds.length === 0 || !(isLocal || mayStartAlone)) return
  const { resolver = nameResolvers({ from: host, systemWaitMs: 1_000 })() } = options
  const read = async (name: Address) => {
    const entry = readEntry(name, { address, resolver }).catch(() => undefined)
    return (await within(entry, lookupMs)) ?? { name, addresses: [], unusable: [] }
  }
  const seeds = await Promise.all(sources.seeds.map(read)).finally(() => resolver.close())
  if (mayStartAlone && areOnlyOwn(seeds, address)) {
    const rule = `all replicas with bootstrap 'auto', because a replica that lists only itself (${address}) starts a cluster beside the others; list a name for several replicas in discovery.dns; for a cluster of one machine, set bootstrap: { expect: 1 } (QUORATE_BOOTSTRAP=1)`
    throw optionError('discovery.seeds', sources.seeds, rule)
  }
  if (!isLocal) return
  const isElsewhere = (one: Address) =>
    !isLoopback(hostOf(one)) && !isOwnHost(readInterfaces(), '0.0.0.0', hostOf(one))
  for (const { name, addresses, unusable } of seeds) {
    const other = addresses.length === 0 ? unusable.find(isElsewhere) : undefined
    if (other === undefined) continue
    const rule = `this machine's address on the network, because discovery.seeds lists ${name} at ${other}, which a peer on loopback cannot reach (\`hostname -i\` may print a loopback address; 0.0.0.0 usually works)`
    throw optionError('listen.host', host, rule)
  }
  return seeds.some(({ addresses }) => addresses.length === 0) ? distinct(seeds) : undefined
}

function hostOf(address: Address): string {
  return parseAddress(address)?.host ?? ''
}
