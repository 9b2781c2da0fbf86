/** Asks the list of replicas which of this machine's addresses the other peers use. */
import { formatAddress, parseAddress, QuorateError } from '@quorate/kernel'
import { hasOnlySeeds } from '../discovery/listed-sources.ts'
import type { DiscoverySources } from '../discovery/options.ts'
import { listOnce } from '../kubernetes/list-once.ts'
import { parseHostName } from '../names/dns-name.ts'
import { nameResolvers } from '../names/name-resolver.ts'
import { canonicalIp } from '../net/addresses.ts'
import type { Listed } from '../net/own-host.ts'
import { delay, performanceNow } from '../time/real-time.ts'
import { readExternalList } from './external-list.ts'

/** A new replica may enter the list after it has started, and DNS caches commonly add 30 s. */
const defaultWaitMs = 35_000
const pauseMs = 500

export interface ListedHostsOptions {
  /** This machine's addresses, all of one IP version. */
  readonly hosts: readonly string[]
  /** The port to listen on. With 0, an entry with any port counts. */
  readonly port: number
  readonly sources: DiscoverySources
  /** How long a list that can change may take to name one of the addresses. @default 35,000 */
  readonly waitMs?: number
}

/**
 * Undefined if there is nothing to choose from, or no list.
 *
 * @throws QuorateError if the API server refuses the list of pods until an operator acts.
 */
export async function listedHosts(options: ListedHostsOptions): Promise<Listed | undefined> {
  const { hosts, sources, waitMs = defaultWaitMs } = options
  const mayChange =
    !hasOnlySeeds(sources) || sources.seeds.some((seed) => parseHostName(seed) !== undefined)
  if (hosts.length === 0 || (!mayChange && sources.seeds.length === 0)) return undefined
  const endsAt = performanceNow() + (mayChange ? waitMs : 0)
  for (; ; await delay(pauseMs)) {
    const listed = await readHosts(options).catch((error: Error): Listed => {
      if (error instanceof QuorateError) throw error
      return { hosts: [], problem: error.message }
    })
    if (listed.hosts.length > 0 || performanceNow() >= endsAt) return listed
  }
}

async function readHosts({ hosts, port, sources }: ListedHostsOptions): Promise<Listed> {
  // Reading depends only on the IP version of this address, and on its port, which must not be 0.
  const [from = ''] = hosts
  const resolver = nameResolvers({ from })()
  const closed = new AbortController()
  try {
    const address = formatAddress(from, port || 1)
    const [{ addresses }, pods = []] = await Promise.all([
      readExternalList({ sources, address, isTentative: true, resolver, closed: closed.signal }),
      sources.kubernetes && listOnce(sources.kubernetes),
    ])
    const entries = addresses.flatMap((one) => parseAddress(one) ?? [])
    const named = new Set([
      ...entries.filter((entry) => port === 0 || entry.port === port).map(({ host }) => host),
      // A pod has its address before the kubelet reports that its container runs.
      ...pods.flatMap(({ ips }) => ips.map(canonicalIp)),
    ])
    return { hosts: hosts.filter((host) => named.has(host)) }
  } finally {
    closed.abort()
    resolver.close()
  }
}
