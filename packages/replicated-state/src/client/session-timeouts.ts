/**
 * The session timeouts of a cluster whose timing may change (invariant S2). A grant uses applied
 * settings, so every later leader has them in its log. A leader expires sessions by the latest
 * settings in its log, which keep a longer former timeout until all grants under it have run out.
 */
import type { Timing } from '@quorate/kernel'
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

export class SessionTimeouts {
  readonly #store: Store
  readonly #timing: Timing
  readonly #settingsOf: SettingsOf | undefined

  constructor(store: Store, timing: Timing, settingsOf: SettingsOf | undefined) {
    this.#store = store
    this.#timing = timing
    this.#settingsOf = settingsOf
  }

  /** The grant as of the last applied entry. */
  get grant(): Grant {
    return this.#decode(this.#store.replica.configuration?.configuration)?.timing ?? this.#timing
  }

  /** The grant that an acknowledgement must name; undefined if the timing has never changed. */
  get changedGrant(): Grant | undefined {
    const applied = this.#decode(this.#store.replica.configuration?.configuration)
    if (applied?.features.includes('reconfigure') !== true) return undefined
    const { sessionTimeoutMs, driftBound } = applied.timing
    return { sessionTimeoutMs, driftBound }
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
