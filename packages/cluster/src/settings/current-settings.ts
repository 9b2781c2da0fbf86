/**
 * The settings that this peer runs with: its options until it has a log, and then those of the
 * latest configuration in the log.
 */
import { type PeerId, QuorateError, safetyPeriodOf, type Timing } from '@quorate/kernel'
import type { Configuration, Limits } from '@quorate/replicated-state'
import { type AgreedSettings, decodeSettings } from './settings.ts'

/** The current settings as plain data. A change replaces the whole object. */
export interface SettingsView {
  readonly timing: Timing
  readonly limits: Limits
  /** The features that are enabled as of the last applied entry. */
  readonly features: readonly string[]
  /** The longest session timeout under which a grant may still be running. */
  readonly maxSessionTimeoutMs: number
  /** The lowest drift bound that this process has used. Suspensions are measured against it. */
  readonly minDriftBound: number
}

export interface CurrentSettingsOptions {
  readonly id: PeerId
  readonly timing: Timing
  readonly limits: Limits
  readonly supported: readonly string[]
  readonly isObserver: boolean
}

export type Verdict =
  | { readonly type: 'refused'; readonly error: QuorateError }
  | { readonly type: 'accepted'; readonly agreed: AgreedSettings; readonly isRetimed: boolean }

const noFeatures: readonly string[] = []

export class CurrentSettings {
  /** The timing that all machines share. It changes in place, so they must not copy its values. */
  readonly timing: Timing
  readonly #options: CurrentSettingsOptions
  #view: SettingsView

  constructor(options: CurrentSettingsOptions) {
    const { timing, limits } = options
    this.#options = options
    this.timing = { ...timing }
    const { sessionTimeoutMs: maxSessionTimeoutMs, driftBound: minDriftBound } = timing
    this.#view = { timing, limits, features: [], maxSessionTimeoutMs, minDriftBound }
  }

  get maxSessionTimeoutMs(): number {
    return this.#view.maxSessionTimeoutMs
  }

  /** The longest safety period under which a permit or a grant may still be running. */
  get maxSafetyPeriodMs(): number {
    return Math.max(this.maxSessionTimeoutMs, safetyPeriodOf(this.timing))
  }

  view(applied: Configuration | undefined): SettingsView {
    const features = (applied && decodeSettings(applied.settings)?.features) ?? noFeatures
    const known = this.#view.features
    // A cluster only adds features, but the one that replaces it may have others.
    if (features.length !== known.length || features.some((name, i) => name !== known[i])) {
      this.#view = { ...this.#view, features }
    }
    return this.#view
  }

  /** Switches to the settings of the latest configuration, unless this peer cannot take part. */
  review({ settings, voters }: Configuration): Verdict {
    const { id, supported, isObserver } = this.#options
    const agreed = decodeSettings(settings)
    if (agreed === undefined) return refusal("the cluster's settings cannot be read")
    const unknown = agreed.features.find((name) => !supported.includes(name))
    if (unknown !== undefined) {
      return refusal(`the cluster has enabled the feature ${unknown}; upgrade quorate on this peer`)
    }
    if (isObserver && voters.includes(id)) {
      const advice = 'start it without the option and call leave(), or use an empty directory'
      return refusal(`voter is false here, but this peer is a voter in the cluster; ${advice}`)
    }
    const { timing, limits, maxSessionTimeoutMs } = agreed
    const minDriftBound = Math.min(this.#view.minDriftBound, timing.driftBound)
    const names = Object.keys({ ...this.timing, ...timing }) as (keyof Timing)[]
    const isRetimed = names.some((name) => timing[name] !== this.timing[name])
    if (timing.safetyPeriodMs === undefined) Reflect.deleteProperty(this.timing, 'safetyPeriodMs')
    Object.assign(this.timing, timing)
    const { features } = this.#view
    this.#view = { timing, limits, features, maxSessionTimeoutMs, minDriftBound }
    return { type: 'accepted', agreed, isRetimed }
  }
}

function refusal(difference: string): Verdict {
  const error = new QuorateError('ERR_QUORATE_SETTINGS', difference, { difference })
  return { type: 'refused', error }
}
