/** The port through which a peer with `bootstrap` reads the list of replicas. */

import {
  type Address,
  type Instant,
  type ListReading,
  optionError,
  parseAddress,
  QuorateError,
  type ReplicaList,
} from '@quorate/kernel'
import { hasOnlySeeds } from '../discovery/listed-sources.ts'
import type { DiscoverySources } from '../discovery/options.ts'
import type { PodList } from '../kubernetes/pod-list.ts'
import { withPods } from '../kubernetes/with-pods.ts'
import { parseHostName } from '../names/dns-name.ts'
import { type NameResolver, nameResolvers } from '../names/name-resolver.ts'
import { isLoopback } from '../net/addresses.ts'
import { dateNow } from '../time/real-time.ts'
import { OngoingWarning } from '../warnings.ts'
import { readExternalList } from './external-list.ts'
import { byRole, type HostRegistry, registerOnHost } from './host-registry.ts'

/** Readings overlap, so that one slow lookup does not hold up the later ones. */
const maxReadings = 4

/** DNS caches commonly keep an answer for 30 s. The rest is a margin. */
const dnsCacheMs = 32_000

/** The application may keep the system's resolver busy, and a reading must not wait for that. */
const systemWaitMs = 1_000

export interface ListPortOptions {
  readonly cluster: string
  readonly address: Address
  readonly kind: ReplicaList['kind']
  readonly lagMs: number
  readonly isLagAssumed?: boolean | undefined
  /** With `expect`. Discovery then reads the same sources, and reports their problems. */
  readonly isOnlyForStart?: boolean
  readonly sources: DiscoverySources
  readonly pods?: PodList | undefined
  /** For the list of a host: the seeds, if one of them may be on another machine. */
  readonly seeds?: ListReading['seeds']
  readonly warn: (error: Error) => void
}

const lanProgram = `On a LAN, run this on every device, and pass --first once, on one of them:
  const bootstrap = process.argv.includes('--first') ? { expect: 1 } : undefined
  const peer = await createPeer({ cluster: 'shop', secret, listen: { host: 'lan', port: 7400 }, storage: './data', bootstrap })`

/**
 * Decides which authority knows the replicas of a peer that listens on `host`.
 *
 * @throws QuorateError ERR_QUORATE_OPTION if there is none.
 */
export function listKind(host: string, sources: DiscoverySources): ReplicaList['kind'] {
  const { seeds } = sources
  if (!hasOnlySeeds(sources)) return 'external'
  if (isLoopback(host)) return 'host'
  if (seeds.length > 0) return seeds.some((seed) => parseHostName(seed)) ? 'external' : 'fixed'
  const rule = `{ expect } when peers find each other by multicast alone, which cannot tell a silent replica from none; to use 'auto' on several hosts, list all replicas in discovery.dns, file, seeds or resolve, or use discovery.kubernetes`
  const { message, data } = optionError('bootstrap', 'auto', rule)
  throw new QuorateError('ERR_QUORATE_OPTION', `${message}. ${lanProgram}`, data)
}

export class ListPort implements ReplicaList {
  readonly kind: ReplicaList['kind']
  readonly lagMs: number
  readonly wallMs: () => number = dateNow
  readonly #options: ListPortOptions
  readonly #registry: HostRegistry | undefined
  readonly #resolver: NameResolver
  readonly #closed = new AbortController()
  readonly #problem: OngoingWarning
  #handle: ((reading: ListReading) => void) | undefined
  #readings = 0
  /** The reading that began last, of those that have succeeded. */
  #latest: ListReading | undefined
  /** Stays true, because a replica may still read a name that this one no longer does. */
  #hasNames: boolean

  /** Call this once the sockets are bound: other replicas wait for every registered address. */
  static async open(options: ListPortOptions): Promise<ListPort> {
    const { kind, cluster, address, warn } = options
    return new ListPort(
      options,
      kind === 'host' ? await registerOnHost(cluster, address, { warn }) : undefined,
    )
  }

  constructor(options: ListPortOptions, registry: HostRegistry | undefined) {
    this.kind = options.kind
    this.lagMs = options.lagMs
    this.#options = options
    this.#registry = registry
    this.#problem = new OngoingWarning(options.warn)
    const from = parseAddress(options.address)?.host ?? ''
    this.#resolver = nameResolvers({ from, systemWaitMs })()
    const { dns, seeds } = options.sources
    const hasNames = dns.length > 0 || seeds.some((seed) => parseHostName(seed) !== undefined)
    this.#hasNames = options.kind === 'external' && hasNames
  }

  get cacheMs(): number {
    const mayBeCached = this.#hasNames && this.#options.isLagAssumed === true
    return mayBeCached ? Math.max(this.lagMs, dnsCacheMs) : this.lagMs
  }

  start(handle: (reading: ListReading) => void): void {
    this.#handle = handle
    const { pods } = this.#options
    if (pods !== undefined) pods.onOwnRemoval = () => this.#reportOwnRemoval()
  }

  read(startedAt: Instant): void {
    // Only a busy process is slow to read its host's registry, and more readings would add to that.
    const most = this.#registry === undefined ? maxReadings : 1
    if (this.#readings < most && this.#handle !== undefined) void this.#read(startedAt)
  }

  async close(): Promise<void> {
    this.#handle = undefined
    this.#closed.abort()
    this.#resolver.close()
    await this.#registry?.close()
  }

  async #read(startedAt: Instant): Promise<void> {
    const { sources, address, pods, seeds } = this.#options
    const external = { sources, address, resolver: this.#resolver, closed: this.#closed.signal }
    const onName = () => {
      this.#hasNames = true
    }
    this.#readings++
    try {
      const listed =
        this.#registry === undefined
          ? await withPods(pods, readExternalList({ ...external, onName }))
          : { ...byRole(await this.#registry.entries()), seeds }
      this.#problem.clear()
      this.#deliver({ type: 'listed', startedAt, ...listed, wallMs: dateNow() })
    } catch (cause) {
      if (this.#handle === undefined || this.#options.isOnlyForStart) return
      const text = `the list of replicas cannot be read (${(cause as Error).message}); a running cluster goes on while its replicas reach each other, but no new cluster can start, and a cluster in memory stops if a replica becomes silent too`
      this.#problem.raise(new Error(text, { cause }))
    } finally {
      this.#readings--
    }
  }

  /** Repeats the latest reading without this replica. A watch cannot prove that anything is current. */
  #reportOwnRemoval(): void {
    if (this.#latest === undefined) return
    const addresses = this.#latest.addresses.filter((one) => one !== this.#options.address)
    this.#deliver({ ...this.#latest, addresses, wallMs: dateNow() })
  }

  #deliver(reading: ListReading): void {
    if (reading.startedAt >= (this.#latest?.startedAt ?? reading.startedAt)) this.#latest = reading
    this.#handle?.(reading)
  }
}
