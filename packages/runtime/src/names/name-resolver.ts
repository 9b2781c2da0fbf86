/**
 * Resolves names: from the hosts file, then from the name servers with the search domains, and last
 * through the system (getaddrinfo). Only the last step uses threads that the application shares.
 */
import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import pLimit, { type LimitFunction } from 'p-limit'
import { type Answer, lookupError, recordsOf } from './answer.ts'
import { HostLookup } from './host-lookup.ts'
import { type Channel, NameServers, openChannel, type Query } from './name-servers.ts'
import { candidatesOf } from './search-list.ts'
import { SystemConfig } from './system-config.ts'

export interface NameResolver {
  /**
   * The IP addresses of a host; rejects with an error whose `code` is that of node:dns. The code is
   * ENOTFOUND or ENODATA only if the name servers deny every full name that the host may stand for.
   */
  readonly addresses: (host: string) => Promise<readonly string[]>
  /** The SRV records of a service; rejects like `addresses`. */
  readonly services: (name: string) => Promise<readonly { name: string; port: number }[]>
  /** Cancels pending queries. A getaddrinfo call cannot be cancelled. */
  readonly close: () => void
}

export interface ResolverOptions {
  /** This peer's IP address. A peer reaches only its own IP version, so only that is asked for. */
  readonly from: string
  /** How long a name that DNS does not know waits for the system. @default 30 s */
  readonly systemWaitMs?: number
  readonly config?: SystemConfig
  /** Creates a channel to the system's current name servers. */
  readonly openChannel?: () => Channel
  readonly askSystem?: (host: string) => Promise<readonly string[]>
}

/**
 * libuv runs getaddrinfo on at most half of its threads, two by default, and queues the rest. If a
 * long list of names went into that queue at once, the application's lookups would wait behind it.
 */
const maxSystemCalls = 2

/** Each query has a socket. */
const maxSearches = 64

/** A list has at most 1,024 entries, but `discovery.resolve` may return new names for ever. */
const maxRememberedNames = 2_048

/** Returns a factory of resolvers that share their limits and the system's files. */
export function nameResolvers(options: ResolverOptions): () => NameResolver {
  const shared: Shared = {
    systemWaitMs: 30_000,
    config: new SystemConfig(),
    openChannel,
    askSystem: async (host) => (await lookup(host, { all: true })).map(({ address }) => address),
    ...options,
    systemCalls: pLimit(maxSystemCalls),
    searches: pLimit(maxSearches),
  }
  return () => new LayeredResolver(shared)
}

interface Shared extends Required<ResolverOptions> {
  readonly systemCalls: LimitFunction
  readonly searches: LimitFunction
}

class LayeredResolver implements NameResolver {
  readonly #shared: Shared
  readonly #servers: NameServers
  /** The least recently used name comes first. */
  readonly #lookups = new Map<string, HostLookup>()
  /** The full name that had the records of each service the last time. */
  readonly #serviceNames = new Map<string, string>()
  #isClosed = false

  constructor(shared: Shared) {
    this.#shared = shared
    this.#servers = new NameServers(shared.openChannel)
  }

  async addresses(host: string): Promise<readonly string[]> {
    if (isIP(host) !== 0) return [host]
    return (await this.#shared.config.hostsEntry(host)) ?? recordsOf(await this.#lookup(host).run())
  }

  async services(name: string): Promise<readonly { name: string; port: number }[]> {
    const query = (channel: Channel, full: string) => channel.resolveSrv(full)
    // The labels `_quorate._tcp` make `ndots` meaningless, so the name as written comes first.
    const answer = await this.#search(name, query, this.#serviceNames.get(name), { ndots: 0 })
    if (answer.type === 'found') this.#serviceNames.set(name, answer.name)
    // The target "." means that the service is not offered (RFC 2782).
    return recordsOf(answer).filter((record) => record.name !== '' && record.name !== '.')
  }

  close(): void {
    this.#isClosed = true
    this.#servers.close()
  }

  #lookup(host: string): HostLookup {
    const { from, config, systemWaitMs } = this.#shared
    const query: Query<string> = (channel, name) =>
      isIP(from) === 6 ? channel.resolve6(name) : channel.resolve4(name)
    const found =
      this.#lookups.get(host) ??
      new HostLookup({
        host,
        systemWaitMs,
        search: (known) => this.#search(host, query, known),
        askSystem: () => this.#askSystem(host),
        isMulticastName: () => config.isMulticastName(host),
      })
    this.#lookups.delete(host)
    this.#lookups.set(host, found)
    const [oldest = host] = this.#lookups.keys()
    if (this.#lookups.size > maxRememberedNames) this.#lookups.delete(oldest)
    return found
  }

  /** Never rejects. */
  async #search<T>(
    name: string,
    query: Query<T>,
    known: string | undefined,
    override: { readonly ndots?: number } = {},
  ): Promise<Answer<T> & { name: string }> {
    const { config, searches } = this.#shared
    try {
      const candidates = candidatesOf(name, { ...(await config.searchList()), ...override })
      return await searches(() => this.#servers.search(candidates, query, known))
    } catch (error) {
      return { type: 'failed', error: error as Error, name }
    }
  }

  #askSystem(host: string): Promise<readonly string[]> {
    const { from, askSystem, systemCalls } = this.#shared
    return systemCalls(async () => {
      if (this.#isClosed) throw lookupError('ECANCELLED', host)
      return (await askSystem(host)).filter((address) => isIP(address) === isIP(from))
    })
  }
}
