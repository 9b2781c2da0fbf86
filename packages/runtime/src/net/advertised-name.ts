/**
 * Resolves a host name in `advertise`. Peers exchange and compare IP addresses, and a second address
 * for a running peer is how they detect a copied identity. So a peer resolves the name at each start
 * and keeps the result. It goes on looking the name up, and warns when the name moves elsewhere.
 */
import { type Address, type Clock, formatAddress, QuorateError } from '@quorate/kernel'
import type { HostName } from '../names/dns-name.ts'
import type { NameResolver } from '../names/name-resolver.ts'
import { repeat } from '../time/repeat.ts'
import { OngoingWarning } from '../warnings.ts'
import { canonicalIp, isLoopback } from './addresses.ts'
import type { InterfaceTable } from './interfaces.ts'
import { isReachable } from './routable.ts'
import { isOwnHost } from './system-interfaces.ts'

/** An orchestrator may publish the name of a container a moment after the process starts. */
const retryPausesMs = [250, 500, 1_000, 2_000]

const watchPausesMs = [10_000]

export interface AdvertisedNameOptions {
  readonly name: HostName
  /** The IP address that the peer listens on; may be 0.0.0.0 or ::. */
  readonly listened: string
  readonly table: () => InterfaceTable | undefined
  readonly resolver: NameResolver
  readonly clock: Clock
  readonly warn: (error: Error) => void
}

export class AdvertisedName {
  readonly #options: AdvertisedNameOptions
  #host: string | undefined
  #endWatch: (() => void) | undefined

  constructor(options: AdvertisedNameOptions) {
    this.#options = options
  }

  /**
   * Returns the address to advertise.
   *
   * @throws QuorateError ERR_QUORATE_ADDRESS_UNAVAILABLE
   */
  async resolve(): Promise<Address> {
    const { name, listened, clock, warn } = this.#options
    for (let attempt = 0; this.#host === undefined; attempt++) {
      try {
        this.#host = await this.#choose()
      } catch (error) {
        const pauseMs = retryPausesMs[attempt]
        if (pauseMs === undefined) throw this.#unavailable(error)
        await new Promise<void>((resolve) => clock.setTimer(clock.now() + pauseMs, resolve))
      }
    }
    if (isLoopback(this.#host) && !isLoopback(listened)) {
      const problem = `resolves to ${this.#host}, which other machines cannot reach`
      warn(new Error(`advertise ${name.text} ${problem}; check the hosts file`))
    }
    return formatAddress(this.#host, name.port)
  }

  /** Starts to watch the name for changes. */
  open(): void {
    const { name, clock, warn } = this.#options
    const warning = new OngoingWarning(warn)
    this.#endWatch = repeat(clock, watchPausesMs, async () => {
      // A failed lookup does not show that the name has moved.
      const hosts = await this.#candidates().catch((): string[] => [])
      if (this.#endWatch === undefined || hosts.length === 0) return
      if (hosts.some((host) => host === this.#host)) return warning.clear()
      const change = `now resolves to ${hosts.join(', ')}, but this peer advertises ${this.#host}`
      warning.raise(
        new Error(`advertise ${name.text} ${change}; restart it to use the new address`),
      )
    })
  }

  close(): void {
    this.#endWatch?.()
    this.#endWatch = undefined
    this.#options.resolver.close()
  }

  async #choose(): Promise<string> {
    const { listened, table } = this.#options
    const hosts = await this.#candidates()
    const [host] = hosts
    if (host === undefined) throw new Error(`it has no address that can lead to ${listened}`)
    if (hosts.length > 1 && !isOwnHost(table(), listened, host)) {
      throw new Error(`it has several addresses (${hosts.join(', ')}) and this machine has none`)
    }
    return host
  }

  /** The best addresses of the name, sorted. The name of a service also has those of other replicas. */
  async #candidates(): Promise<string[]> {
    const { name, listened, table, resolver } = this.#options
    const answers = await resolver.addresses(name.host)
    const usable = answers.filter((host) => isReachable(listened, host)).map(canonicalIp)
    const interfaces = table()
    const preferences = [
      (host: string) => host === listened,
      (host: string) => !isLoopback(host),
      (host: string) => isOwnHost(interfaces, listened, host),
    ]
    let hosts = [...new Set(usable)].sort()
    for (const isPreferred of preferences) {
      if (hosts.some(isPreferred)) hosts = hosts.filter(isPreferred)
    }
    return hosts
  }

  #unavailable(cause: unknown): QuorateError {
    const { text, host, port } = this.#options.name
    const { code, message } = cause as NodeJS.ErrnoException
    const reason = code ?? message
    return new QuorateError(
      'ERR_QUORATE_ADDRESS_UNAVAILABLE',
      `advertise ${text} cannot be resolved: ${reason}; use a name or IP address of this peer alone`,
      { host, port, protocol: 'DNS', reason },
      { cause },
    )
  }
}
