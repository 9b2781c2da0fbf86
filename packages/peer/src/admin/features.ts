/** The features that the cluster has enabled, and the way to enable one. */
import { type Instant, optionError } from '@quorate/kernel'
import { type Feature, features, isFeature } from '@quorate/replicated-state'
import { type AbortOptions, checkOptions } from '../arguments/operation-arguments.ts'
import { PendingCalls } from '../async/pending-calls.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import type { AdminRequests } from './admin-requests.ts'

/** How long `enable` repeats a refusal without checking the peers again. */
const refusalMs = 100

/**
 * A feature names log entries that earlier releases do not understand. Once one is enabled, a peer
 * without it can no longer join. Quorate enables the baseline features at the start, and any other
 * when it is first needed.
 */
export class Features {
  readonly #host: Pick<PeerHost, 'cluster' | 'clock'>
  readonly #requests: AdminRequests
  readonly #refusedUntil = new Map<Feature, Instant>()
  /** Concurrent callers share one request. */
  readonly #enabling = new PendingCalls<boolean, Feature>()

  constructor(host: Pick<PeerHost, 'cluster' | 'clock'>, requests: AdminRequests) {
    this.#host = host
    this.#requests = requests
  }

  /** Whether this peer has applied the entry that enabled the feature. It then stays true. */
  has(name: Feature): boolean {
    return this.#host.cluster.settings.features.includes(name)
  }

  /**
   * Resolves to true once the feature is enabled, which needs a quorum. Resolves to false without
   * waiting if a voter, a session holder or a live member does not support it. The first call may wait
   * up to two safety periods for a peer whose release is unknown.
   *
   * @throws QuorateError ERR_QUORATE_OPTION, ERR_QUORATE_STOPPED
   */
  async enable(name: Feature, options: AbortOptions = {}): Promise<boolean> {
    if (!isFeature(name)) throw optionError('feature', name, `one of ${features.join(', ')}`)
    checkOptions(options)
    const { signal } = options
    signal?.throwIfAborted()
    if (this.has(name)) return true
    const refusedUntil = this.#refusedUntil.get(name)
    if (refusedUntil !== undefined && this.#host.clock.now() < refusedUntil) return false
    const request = new AbortController()
    return await this.#enabling.wait(name, {
      signal,
      send: () => void this.#request(name, request.signal),
      withdraw: () => request.abort(),
    })
  }

  /** Once `signal` has aborted, the callers that wait for the feature belong to a later request. */
  async #request(feature: Feature, signal: AbortSignal): Promise<void> {
    try {
      const lacking = await this.#requests.changeSettings({ feature }, signal)
      if (lacking.length > 0) this.#refusedUntil.set(feature, this.#host.clock.now() + refusalMs)
      if (!signal.aborted) this.#enabling.resolve(feature, lacking.length === 0)
    } catch (error) {
      if (!signal.aborted) this.#enabling.reject(feature, error)
    }
  }
}
