/**
 * Finds voters that answer heartbeats but store nothing new, so that they count as missing. Nothing
 * that decides safety depends on this.
 *
 * The leader watches its followers, and a follower watches whether the leader's entries fit its log.
 * Both gossip their findings in their tags.
 *
 * Any progress ends a stall, however little. The watch counts its own checks and not the time, so
 * a pause of this process is held against no other peer.
 */
import { type Instant, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import { isFeature, type StateEffect } from '@quorate/replicated-state'
import { supports } from '../members/feature-support.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeSettings } from '../settings/settings.ts'
import { isAbsentOrFull } from './missing-voters.ts'

/** A voter is stalled after this many checks without progress. */
const checksPerStall = 10

/**
 * An entry may wait for two writes, and storage reports a write as hung only after 5 s. A disk that
 * is only slow must not count, however short the safety period is.
 */
const minStallMs = 10_000

interface Observation {
  /** The counter's value at the last check. */
  readonly value: number
  /** How many checks have found no progress. */
  readonly checks: number
}

export class StallWatch implements Component {
  readonly #parts: ClusterParts
  /** At the leader, the voters that lack entries. */
  #followers = new Map<PeerId, Observation>()
  #own: Observation = { value: 0, checks: 0 }
  #checkAt: Instant = Number.NEGATIVE_INFINITY

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  get #stallMs(): number {
    return Math.max(minStallMs, safetyPeriodOf(this.#parts.timing))
  }

  onState(effect: StateEffect): void {
    if (effect.type !== 'log-lost') return
    const name = this.#nameOf(effect.peer)
    this.#warn(
      `${name} has restarted without log entries that it had acknowledged, up to index ${effect.index}, and gets them again; check its disk, which has lost or damaged a synced write`,
    )
  }

  dueAt(): Instant | undefined {
    return this.#checkAt
  }

  /** Needs no deadline of its own, because heartbeats and probes cause enough steps. */
  work(now: Instant): void {
    if (now < this.#checkAt) return
    this.#checkAt = now + this.#stallMs / checksPerStall
    this.#checkFollowers()
    this.#checkOwn()
    const { id, localStatus, context } = this.#parts
    const stalled = [...this.#followers, [id, this.#own] as const]
      .filter(([, { checks }]) => checks >= checksPerStall)
      .map(([peer]) => peer)
    if (stalled.join() === localStatus.stalled.join()) return
    for (const peer of stalled) if (!localStatus.stalled.includes(peer)) this.#report(peer)
    localStatus.stalled = stalled
    context.statusChanged()
  }

  #checkFollowers(): void {
    const { leading, configuration } = this.#parts.state
    const before = this.#followers
    this.#followers = new Map()
    for (const voter of configuration?.voters ?? []) {
      const value = leading?.advancesOf(voter)
      if (value === undefined) continue
      const last = before.get(voter)
      // A voter that is missing for another reason gets its time when it is back.
      const counts = isAbsentOrFull(this.#parts, voter) ? 0 : 1
      const checks = last?.value === value ? last.checks + counts : 0
      this.#followers.set(voter, { value, checks })
    }
  }

  /** Counts the checks that find further rejections. None follow while a snapshot is made or sent. */
  #checkOwn(): void {
    const value = this.#parts.state.rejectionsInARow
    const { value: last, checks } = this.#own
    this.#own = { value, checks: value < last ? 0 : checks + (value > last ? 1 : 0) }
  }

  #report(peer: PeerId): void {
    const { id, context } = this.#parts
    context.mark('replication-stalled')
    this.#warn(
      peer === id
        ? `for ${this.#stallMs} ms the leader has sent only entries that do not continue this peer's log; run \`quorate doctor\`, which tells whether this peer's disk went back in time`
        : `the voter ${this.#nameOf(peer)} has stored no new entries for ${this.#stallMs} ms, and counts as missing; ${this.#adviceFor(peer)}`,
    )
  }

  /** A voter that was downgraded while it was away may drop snapshots without learning why. */
  #adviceFor(voter: PeerId): string {
    const { membership, state } = this.#parts
    const enabled = state.configuration && decodeSettings(state.configuration.settings)?.features
    const lacked = enabled?.filter(isFeature).find((name) => !supports(membership.get(voter), name))
    return lacked === undefined
      ? 'read its log, and check its disk and network'
      : `it lacks the feature ${lacked}, so upgrade quorate on it`
  }

  #warn(text: string): void {
    this.#parts.context.push({ type: 'replication-warning', text })
  }

  #nameOf(peer: PeerId): string {
    return this.#parts.membership.get(peer)?.name ?? peer
  }
}
