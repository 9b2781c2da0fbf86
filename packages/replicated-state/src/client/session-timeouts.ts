/**
 * The session timeouts of a cluster whose timing may change (invariant S2). A grant uses applied
 * settings, so every later leader has them in its log. A leader expires sessions by the latest
 * settings in its log, which keep a longer former timeout until all grants under it have run out.
 */
import type { PeerId, Timing } from '@quorate/kernel'
import type { Configuration } from '../log/entry.ts'
import type { Store } from '../log/store.ts'

/** What a holder may count on, from when it sent its opening or keep-alive. */
export type Grant = Pick<Timing, 'sessionTimeoutMs' | 'driftBound'>

/** Decodes a cluster's settings. It is called often, so it should cache its results. */
export type SettingsOf = (settings: Uint8Array) =>
  | {
      readonly timing: Grant
      readonly features: readonly string[]
      /** The longest session timeout under which a grant may still be running. */
      readonly maxSessionTimeoutMs: number
    }
  | undefined

/** Shortens the sessions of peers that a later cluster could not wait for. */
export interface GrantLimits {
  /** The most that this peer, as leader, may grant to `holder` now; undefined if it never limits. */
  readonly maxGrantMs: (holder: PeerId) => number | undefined
  /** Whether leaders may limit this peer's grants. Then an opening grants nothing by itself. */
  readonly isLimited: () => boolean
}

export interface SessionTimeoutsOptions {
  readonly timing: Timing
  /** Decodes the cluster's settings, if its timing can change. @default `timing` always applies */
  readonly settingsOf?: SettingsOf
  /** @default no limits */
  readonly grantLimits?: GrantLimits
}

export class SessionTimeouts {
  readonly #store: Store
  readonly #timing: Timing
  readonly #settingsOf: SettingsOf | undefined
  readonly #limits: GrantLimits | undefined

  constructor(store: Store, { timing, settingsOf, grantLimits }: SessionTimeoutsOptions) {
    this.#store = store
    this.#timing = timing
    this.#settingsOf = settingsOf
    this.#limits = grantLimits
  }

  /** The grant as of the last applied entry. */
  get grant(): Grant {
    return this.#decode(this.#store.copy.configuration?.configuration)?.timing ?? this.#timing
  }

  /** Whether this peer may count only on what an acknowledgement grants. */
  get isLimited(): boolean {
    return this.#limits?.isLimited() ?? false
  }

  /**
   * The grant that an acknowledgement to `holder` must name. It is undefined if the holder knows it,
   * and has a timeout of 0 if nothing may be granted.
   */
  grantTo(holder: PeerId): Grant | undefined {
    const maxMs = this.#limits?.maxGrantMs(holder)
    const applied = this.#decode(this.#store.copy.configuration?.configuration)
    if (maxMs === undefined && applied?.features.includes('reconfigure') !== true) return undefined
    const { sessionTimeoutMs, driftBound } = applied?.timing ?? this.#timing
    return { sessionTimeoutMs: Math.min(sessionTimeoutMs, maxMs ?? sessionTimeoutMs), driftBound }
  }

  /** The silence after which a leader may expire a session. */
  get expiryMs(): number {
    const latest = this.#decode(this.#store.log.configuration)
    return latest?.maxSessionTimeoutMs ?? this.#timing.sessionTimeoutMs
  }

  #decode(configuration: Configuration | undefined): ReturnType<SettingsOf> {
    return configuration && this.#settingsOf?.(configuration.settings)
  }
}
