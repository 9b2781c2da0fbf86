/**
 * Looks up one host name in DNS, again and again, and falls back to the system (getaddrinfo) for
 * names that only it knows. The system's "not found" proves nothing: it says the same when a name
 * server is unreachable.
 */
import { performanceNow } from '../time/real-time.ts'
import { type Answer, isAbsence, lookupError, within } from './answer.ts'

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
  /** How long to wait for the system. */
  readonly systemWaitMs: number
}

export class HostLookup {
  readonly #options: HostLookupOptions
  #inDns: { readonly name: string; readonly at: number } | undefined
  /** Whether the system has resolved the name since DNS last did. */
  #isSystemName = false
  #system: { readonly found: Promise<Answer<string>>; readonly since: number } | undefined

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
    const ofSystem = await system
    const answer = ofSystem.type === 'found' ? ofSystem : await dns
    // DNS never knew this name, so its denial says nothing if the system might know it.
    const mayBeKnown = ofSystem.type === 'failed' && this.#inDns === undefined
    const isUnproven = answer.type === 'absent' && (needsSystem || this.#isSystemName || mayBeKnown)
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
  async #askSystem(waitMs: number): Promise<Answer<string>> {
    this.#system ??= { found: this.#callSystem(), since: performanceNow() }
    const { found, since } = this.#system
    const answer = await within(found, since + waitMs - performanceNow())
    return answer ?? { type: 'failed', error: lookupError('ETIMEOUT', this.#options.host) }
  }

  async #callSystem(): Promise<Answer<string>> {
    const { askSystem, host } = this.#options
    const answer = await askSystem().then(
      (records): Answer<string> =>
        records.length > 0
          ? { type: 'found', records }
          : { type: 'absent', error: lookupError('ENODATA', host) },
      (error: Error): Answer<string> => ({ type: isAbsence(error) ? 'absent' : 'failed', error }),
    )
    this.#system = undefined
    if (answer.type === 'found' && !this.#isDnsName) this.#isSystemName = true
    return answer
  }
}
