/** The features that the cluster has enabled, and the way to enable one. */
import { type Instant, optionError } from '@quorate/kernel'
import { type Feature, features, isFeature } from '@quorate/replicated-state'
import type { PeerHost } from '../host/peer-host.ts'
import { onAbort } from '../on-abort.ts'
import { type AbortOptions, checkOptions } from '../state/operation-arguments.ts'
import type { AdminRequests } from './admin-requests.ts'

/** How long `enable` repeats a refusal without checking the peers again. */
const refusalMs = 100

/**
 * A feature names log entries that earlier releases do not understand. Once one is enabled, a peer
 * without it can no longer join. Quorate enables each feature when it is first needed.
 */
export class Features {
  readonly #host: Pick<PeerHost, 'cluster' | 'clock'>
  readonly #requests: AdminRequests
  readonly #refusedUntil = new Map<Feature, Instant>()
  /** The request that all concurrent callers share. */
  readonly #shared = new Map<Feature, SharedRequest>()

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
   * waiting if a voter, a session holder or a live member does not support it.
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
    return await this.#wait(name, signal)
  }

  async #wait(name: Feature, signal: AbortSignal | undefined): Promise<boolean> {
    const shared = this.#shared.get(name) ?? this.#request(name)
    const caller = Promise.withResolvers<boolean>()
    shared.callers.add(caller)
    const removeListener = signal && onAbort(signal, () => caller.reject(signal.reason))
    try {
      return await caller.promise
    } finally {
      removeListener?.()
      shared.callers.delete(caller)
      if (shared.callers.size === 0 && this.#forget(name, shared)) shared.controller.abort()
    }
  }

  #request(feature: Feature): SharedRequest {
    const shared: SharedRequest = { callers: new Set(), controller: new AbortController() }
    this.#shared.set(feature, shared)
    this.#requests.changeSettings({ feature }, shared.controller.signal).then(
      (lacking) => {
        this.#forget(feature, shared)
        if (lacking.length > 0) this.#refusedUntil.set(feature, this.#host.clock.now() + refusalMs)
        for (const { resolve } of shared.callers) resolve(lacking.length === 0)
      },
      (error) => {
        this.#forget(feature, shared)
        for (const { reject } of shared.callers) reject(error)
      },
    )
    return shared
  }

  /** Keeps later callers from joining this request. Returns false if they already could not. */
  #forget(name: Feature, shared: SharedRequest): boolean {
    return this.#shared.get(name) === shared && this.#shared.delete(name)
  }
}

interface SharedRequest {
  readonly callers: Set<PromiseWithResolvers<boolean>>
  readonly controller: AbortController
}
