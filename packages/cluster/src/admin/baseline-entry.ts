/**
 * Asks the leader for the entry that enables the baseline features, and that brings the planned limits
 * to a cluster that this process has bootstrapped. Neither can be part of the first settings: the
 * initial voters must propose equal bytes, and not all may have the plan or this release.
 *
 * The peer sends no operation until it has applied the baseline; see `StoreLimits.isProvisional`.
 */
import { type Instant, isDue, type PeerId } from '@quorate/kernel'
import type { Configuration } from '@quorate/replicated-state'
import type { ClusterOptions } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { changeSettings, withPlan } from '../settings/settings.ts'

const heartbeatsPerRetry = 4

type Options = Pick<ClusterOptions, 'limitsPlan' | 'voter'>

export class BaselineEntry implements Component {
  readonly #parts: ClusterParts
  readonly #options: Options
  /** The cluster that needs no plan from this peer. At first it is the one on the disk. */
  #planned: string | undefined
  #asked: { above: number; leader: PeerId; retryAt: Instant } | undefined

  constructor(parts: ClusterParts, options: Options) {
    this.#parts = parts
    this.#options = options
    this.#planned = parts.state.configuration?.foundingId
  }

  deadline(): Instant | undefined {
    return this.#asked?.retryAt
  }

  /** An observer asks with its first operation, and an operation is no news. */
  dueAt(now: Instant): Instant | undefined {
    const { state } = this.#parts
    return this.#options.voter === false && state.replica.limits.isProvisional ? now : undefined
  }

  work(now: Instant): void {
    const { id, state, election, timing, context, connections } = this.#parts
    const { leader } = election
    const applied = state.appliedConfiguration
    const last = this.#asked
    const isRepeat = last?.above === applied?.index && last?.leader === leader
    if (last !== undefined && isRepeat && !isDue(last.retryAt, now)) return
    this.#asked = undefined
    if (applied === undefined || leader === undefined) return
    if (leader === id && state.leading?.mayReconfigure !== true) return
    const { index: above, configuration } = applied
    const settings = this.#wanted(configuration) as Uint8Array<ArrayBuffer>
    if (settings === configuration.settings) return
    this.#asked = { above, leader, retryAt: now + heartbeatsPerRetry * timing.heartbeatMs }
    const cluster = configuration.foundingId
    if (leader === id) context.to('state', { type: 'set-settings', settings, above })
    else connections.sendAdmin(leader, { setSettings: { settings, above, cluster } }, now)
  }

  #wanted(configuration: Configuration): Uint8Array {
    const { state } = this.#parts
    const settings = this.#withPlan(configuration)
    // An observer that only reads, such as `quorate doctor`, leaves the cluster as it is.
    const needsBaseline = this.#options.voter !== false || state.hasQueuedOperations
    return needsBaseline && state.replica.limits.isProvisional ? changeSettings(settings) : settings
  }

  #withPlan({ foundingId, settings }: Configuration): Uint8Array {
    const { limitsPlan } = this.#options
    if (limitsPlan === undefined || foundingId === this.#planned) return settings
    const { id, state } = this.#parts
    const first = state.firstConfiguration
    const isFounder = first?.foundingId === foundingId && first.voters.includes(id)
    const planned = isFounder ? withPlan(settings, limitsPlan) : settings
    if (planned === settings) this.#planned = foundingId
    return planned
  }
}
