/**
 * Adds planned limits to a cluster that this process has bootstrapped. They follow in an entry of
 * their own, because the initial voters must propose equal settings, and not all may have the plan.
 */
import { type Instant, isDue } from '@quorate/kernel'
import { peersLacking } from '../members/feature-support.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { type LimitsPlan, withPlan } from '../settings/settings.ts'

const heartbeatsPerRetry = 4

export class LimitsPlanner implements Component {
  readonly #parts: ClusterParts
  readonly #plan: LimitsPlan
  /** The cluster that needs no plan from this peer. At first it is the one on the disk. */
  #settled: string | undefined
  #retryAt: Instant | undefined
  /** The index of the applied configuration on which the last request was based. */
  #askedAbove = 0

  constructor(parts: ClusterParts, plan: LimitsPlan) {
    this.#parts = parts
    this.#plan = plan
    this.#settled = parts.state.configuration?.foundingId
  }

  deadline(): Instant | undefined {
    return this.#retryAt
  }

  work(now: Instant): void {
    const { id, state, timing } = this.#parts
    const applied = state.appliedConfiguration
    const isWaiting = this.#retryAt !== undefined && !isDue(this.#retryAt, now)
    if (isWaiting && applied?.index === this.#askedAbove) return
    this.#retryAt = undefined
    if (applied === undefined || applied.configuration.foundingId === this.#settled) return
    const { foundingId, settings: before } = applied.configuration
    const first = state.firstConfiguration
    const isFounder = first?.foundingId === foundingId && first.voters.includes(id)
    const settings = isFounder ? withPlan(before, this.#plan) : before
    if (settings === before) {
      this.#settled = foundingId
      return
    }
    this.#askedAbove = applied.index
    this.#retryAt = now + heartbeatsPerRetry * timing.heartbeatMs
    this.#ask(foundingId, settings as Uint8Array<ArrayBuffer>, now)
  }

  #ask(cluster: string, settings: Uint8Array<ArrayBuffer>, now: Instant): void {
    const { id, membership, state, election, context, connections } = this.#parts
    // 0.1.0 does not expect the settings to change.
    if (peersLacking('reconfigure', membership, state).length > 0) return
    const above = this.#askedAbove
    if (election.leader === id) context.to('state', { type: 'set-settings', settings, above })
    else if (election.leader !== undefined) {
      connections.sendAdmin(election.leader, { setSettings: { settings, above, cluster } }, now)
    }
  }
}
