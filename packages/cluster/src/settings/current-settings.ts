/**
 * The settings that this peer runs with: its options until it has a log, and then those of the
 * latest configuration in the log. It also decides whether a peer whose options differ may stay.
 */
import {
  type Instant,
  type PeerId,
  QuorateError,
  safetyPeriodOf,
  type Timing,
} from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { Configuration, Limits } from '@quorate/replicated-state'
import { isGone } from '../members/is-gone.ts'
import { decodeTags } from '../wire/tags.ts'
import {
  type AgreedSettings,
  decodeSettings,
  optionsDifference,
  settingsRefusal,
} from './settings.ts'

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
  /** This peer's options, encoded and decoded. */
  readonly own: Uint8Array
  readonly timing: Timing
  readonly limits: Limits
  readonly supported: readonly string[]
  readonly alwaysAdopts: boolean
  readonly isObserver: boolean
}

type Judgement =
  | { readonly type: 'refused'; readonly error: QuorateError }
  /** Another voter's tags will show whether the cluster was reconfigured. */
  | { readonly type: 'undecided' }
  /** `difference` is set the first time that the options differ in this way. */
  | { readonly type: 'accepted'; readonly agreed: AgreedSettings; readonly difference?: string }

export type Verdict =
  | Exclude<Judgement, { type: 'accepted' }>
  | (Extract<Judgement, { type: 'accepted' }> & { readonly isRetimed: boolean })

/** How long a restarted peer whose options differ from its log waits to hear from another voter. */
const undecidedMs = 2_000

const noFeatures: readonly string[] = []

export class CurrentSettings {
  /** The timing that all machines share. It changes in place, so they must not copy its values. */
  readonly timing: Timing
  /** Whether the next configuration comes from this peer's disk, and so may be outdated. */
  isRestored = false
  readonly #options: CurrentSettingsOptions
  #view: SettingsView
  #undecidedUntil: Instant | undefined
  #isReconfigured = false
  #reported: string | undefined

  constructor(options: CurrentSettingsOptions) {
    const { timing, limits } = options
    this.#options = options
    this.timing = { ...timing }
    const { sessionTimeoutMs: maxSessionTimeoutMs, driftBound: minDriftBound } = timing
    this.#view = { timing, limits, features: [], maxSessionTimeoutMs, minDriftBound }
  }

  /** When an undecided verdict becomes a refusal; undefined if none is pending. */
  get deadline(): Instant | undefined {
    return this.#undecidedUntil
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

  /** Judges the latest configuration, and switches to its settings if they are accepted. */
  review(configuration: Configuration, members: readonly Member[], now: Instant): Verdict {
    const verdict = this.#judge(configuration, members, now)
    if (verdict.type === 'undecided') return verdict
    this.#undecidedUntil = undefined
    this.isRestored = false
    if (verdict.type === 'refused') return verdict
    const { timing, limits, maxSessionTimeoutMs } = verdict.agreed
    const minDriftBound = Math.min(this.#view.minDriftBound, timing.driftBound)
    const names = Object.keys({ ...this.timing, ...timing }) as (keyof Timing)[]
    const isRetimed = names.some((name) => timing[name] !== this.timing[name])
    if (timing.safetyPeriodMs === undefined) Reflect.deleteProperty(this.timing, 'safetyPeriodMs')
    Object.assign(this.timing, timing)
    const { features } = this.#view
    this.#view = { timing, limits, features, maxSessionTimeoutMs, minDriftBound }
    return { ...verdict, isRetimed }
  }

  #judge(configuration: Configuration, members: readonly Member[], now: Instant): Judgement {
    const { id, own, supported, alwaysAdopts, isObserver } = this.#options
    const { settings, voters, foundingId } = configuration
    const agreed = decodeSettings(settings)
    const unknown = agreed?.features.find((name) => !supported.includes(name))
    if (unknown !== undefined) {
      return refusal(`the cluster has enabled the feature ${unknown}; upgrade quorate on this peer`)
    }
    if (isObserver && voters.includes(id)) {
      const advice = 'start it without the option and call leave(), or use an empty directory'
      return refusal(`voter is false here, but this peer is a voter in the cluster; ${advice}`)
    }
    const error = settingsRefusal(own, settings)
    if (agreed === undefined) return refusal("the cluster's settings cannot be read")
    if (error === undefined) return { type: 'accepted', agreed }
    // This log may end before the entry that reconfigured the cluster, so the tags count too.
    const others = members
      .filter((member) => member.id !== id && !isGone(member))
      .map(({ tags }) => decodeTags(tags))
      .filter(({ clusterId }) => clusterId === foundingId)
    this.#isReconfigured ||=
      isReconfigured(agreed) || others.some((tags) => tags.reconfiguredTimeoutMs !== undefined)
    if (alwaysAdopts || isObserver || this.#isReconfigured) return this.#adopt(agreed, settings)
    const mayHear = voters.some((voter) => voter !== id) && !others.some((tags) => tags.isVoter)
    this.#undecidedUntil ??= now + undecidedMs
    const waits = this.isRestored && mayHear && now < this.#undecidedUntil
    return waits ? { type: 'undecided' } : { type: 'refused', error }
  }

  #adopt(agreed: AgreedSettings, settings: Uint8Array): Judgement {
    const { own, isObserver } = this.#options
    const difference = optionsDifference(own, settings)
    // An observer is expected to differ, and a log that is still catching up says nothing yet.
    const isOutdated = this.#isReconfigured && !isReconfigured(agreed)
    if (isObserver || isOutdated || difference === undefined || difference === this.#reported) {
      return { type: 'accepted', agreed }
    }
    this.#reported = difference
    return { type: 'accepted', agreed, difference }
  }
}

/** The first reconfiguration enables this feature, in the entry that changes the settings. */
export function isReconfigured({ features }: AgreedSettings): boolean {
  return features.includes('reconfigure')
}

function refusal(difference: string): Judgement {
  const error = new QuorateError('ERR_QUORATE_SETTINGS', difference, { difference })
  return { type: 'refused', error }
}
