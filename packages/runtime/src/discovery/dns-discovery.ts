/**
 * Finds peers behind a DNS name. It proposes all addresses of the name and repeats the lookup while
 * this peer runs. The last result stays in use until a lookup succeeds, so a name server outage
 * loses no addresses.
 */
import { type Address, type Clock, formatAddress, parseAddress } from '@quorate/kernel'
import type { Counters } from '../counters.ts'
import type { DnsName } from '../names/dns-name.ts'
import type { NameResolver } from '../names/name-resolver.ts'
import { isOwnName } from '../net/own-name.ts'
import { reachableAddress } from '../net/routable.ts'
import { OngoingWarning } from '../warnings.ts'
import { lookupPausesMs, Poller } from './poller.ts'

/** Maximum addresses and SRV records used from one name. */
const maxAddresses = 256
const maxServices = 32

export interface DnsDiscoveryOptions {
  readonly name: DnsName
  /** The option that lists the name, for warnings. @default 'discovery.dns' */
  readonly option?: string
  /** This peer's IP address. Addresses that are unreachable from it are not proposed. */
  readonly from: string
  /** This peer's address, by which it recognizes its own name. */
  readonly address?: Address
  readonly resolver: NameResolver
  readonly clock: Clock
  readonly counters: Counters
  readonly found: (addresses: readonly Address[]) => void
  /** Called with false before the first lookup, and with true after it. */
  readonly lookingUp: (isOver: boolean) => void
  readonly warn: (error: Error) => void
}

export class DnsDiscovery {
  readonly #options: DnsDiscoveryOptions
  readonly #problem: OngoingWarning
  readonly #poller: Poller
  #last: readonly Address[] = []

  constructor(options: DnsDiscoveryOptions) {
    this.#options = options
    this.#problem = new OngoingWarning(options.warn)
    this.#poller = new Poller(options)
  }

  open(): void {
    this.#poller.open(lookupPausesMs, () => this.#lookUp())
  }

  /** Like `open`, but reports the start of the first lookup before it returns. */
  openNow(): void {
    this.open()
    this.#poller.reportStart()
  }

  close(): void {
    this.#options.resolver.close()
    this.#poller.close()
  }

  describe(): string {
    const problem = this.#problem.now === undefined ? '' : `; ${this.#problem.now}`
    return `the DNS name ${this.#options.name.text} (${this.#last.length} addresses${problem})`
  }

  async #lookUp(): Promise<void> {
    const { counters, found } = this.#options
    counters.dnsLookups++
    try {
      const addresses = await this.#addresses()
      if (!this.#poller.isOpen) return
      this.#last = addresses
      this.#problem.clear()
      found(addresses)
    } catch (error) {
      if (!this.#poller.isOpen) return
      counters.dnsFailures++
      this.#problem.raise(this.#explained(error))
    }
  }

  async #addresses(): Promise<Address[]> {
    const { name, from, address = '' } = this.#options
    const targets = await this.#targets(name)
    const found = new Set(targets.map((target) => reachableAddress(from, target)))
    found.delete(undefined)
    const ips = targets.map((target) => parseAddress(target)?.host ?? '')
    if (found.size === 0 && !isOwnName(name, ips, address)) {
      throw new Error(`none of its ${targets.length} addresses can be reached from ${from}`)
    }
    return [...found].filter((address) => address !== undefined).slice(0, maxAddresses)
  }

  /** Returns `host:port` for every address of the name, or of all hosts of the service. */
  async #targets({ host, port }: DnsName): Promise<Address[]> {
    const { resolver } = this.#options
    const at = async (host: string, port: number) =>
      (await resolver.addresses(host)).map((ip) => formatAddress(ip, port))
    if (port !== undefined) return await at(host, port)
    const services = (await resolver.services(host)).slice(0, maxServices)
    const answers = await Promise.allSettled(services.map(({ name, port }) => at(name, port)))
    const found = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []))
    const failed = answers.find((answer) => answer.status === 'rejected')
    if (found.length === 0 && failed !== undefined) throw failed.reason
    return found
  }

  #explained(error: unknown): Error {
    const { name, option = 'discovery.dns' } = this.#options
    const { text, host, port } = name
    const reason =
      error instanceof Error ? ('code' in error ? `${error.code}` : error.message) : String(error)
    const advice = port === undefined ? ` (the SRV records of ${host}; for others, add a port)` : ''
    return new Error(`${option} ${text}: ${reason}${advice}`, { cause: error })
  }
}
