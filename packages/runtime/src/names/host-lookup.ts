/**
 * Looks up one host name in DNS, again and again, and falls back to the system (getaddrinfo) for
 * names that only it knows. The system's "not found" proves nothing: it says the same when a name
 * server is unreachable.
 */
import { performanceNow } from '../time/real-time.ts'
import { type Answer, lookupError, within } from './answer.ts'

/** The system is not asked for a name that DNS has resolved within this time. */
const dnsNameMs = 60_000

/** How long DNS may take before the system is asked too. */
const headStartMs = 1_000

/** The least wait for the system, if only the system is likely to know the name. */
const systemNameWaitMs = 5_000

export interface HostLookupOptions {
  readonly host: string
  /** Searches DNS. `known` is the full name that had the addresses the last time. */
  readonly search: (known: string | undefined) => Promise<Answer<string> & { name: string }>
  readonly askSystem: () => Promise<readonly string[]>
  readonly isMulticastName: () => Promise<boolean>
  /** How long to wait for the system before the answer of DNS stands. */
  readonly systemWaitMs: number
}

export class HostLookup {
  readonly #options: HostLookupOptions
  #inDns: { readonly name: string; readonly at: number } | undefined
  /** Whether the system has resolved the name since DNS last did. */
  #isSystemName = false
  #system: { readonly found: Promise<readonly string[]>; readonly since: number } | undefined

  constructor(options: HostLookupOptions) {
    this.#options = options
  }

  async run(): Promise<Answer<string>> {
    const { host, isMulticastName, systemWaitMs } = this.#options
    if (this.#isDnsName) return await this.#askDns()
    const needsSystem =
      this.#isSystemName || (this.#inDns === undefined && (await isMulticastName()))
    const dns = this.#askDns()
    const early = this.#isSystemName ? undefined : await within(dns, headStartMs)
    if (early?.type === 'found') return early
    const system = this.#askSystem(Math.max(systemWaitMs, needsSystem ? systemNameWaitMs : 0))
    const first = await Promise.race([dns, system])
    if (first?.type === 'found') return first
    const answer = (await system) ?? (await dns)
    // DNS never knew this name, so its denial says nothing.
    const isUnproven = answer.type === 'absent' && (needsSystem || this.#isSystemName)
    return isUnproven ? { type: 'failed', error: lookupError('EAI_AGAIN', host) } : answer
  }

  get #isDnsName(): boolean {
    return this.#inDns !== undefined && performanceNow() - this.#inDns.at < dnsNameMs
  }

  async #askDns(): Promise<Answer<string>> {
    const answer = await this.#options.search(this.#inDns?.name)
    if (answer.type === 'found') {
      this.#inDns = { name: answer.name, at: performanceNow() }
      this.#isSystemName = false
    }
    return answer
  }

  /** A call cannot be cancelled, so lookups share the running one, and its time limit. */
  async #askSystem(waitMs: number): Promise<Answer<string> | undefined> {
    this.#system ??= { found: this.#callSystem(), since: performanceNow() }
    const { found, since } = this.#system
    const records = (await within(found, since + waitMs - performanceNow())) ?? []
    return records.length > 0 ? { type: 'found', records } : undefined
  }

  async #callSystem(): Promise<readonly string[]> {
    const records = await this.#options.askSystem().catch((): string[] => [])
    this.#system = undefined
    if (records.length > 0 && !this.#isDnsName) this.#isSystemName = true
    return records
  }
}
