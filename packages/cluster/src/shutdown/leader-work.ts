/**
 * Coordinates leadership transfers with the work that the application does as the leader
 * (`peer.whileLeading`, and handlers of requests). It does nothing at a peer that has neither.
 *
 * A transfer first asks the application to pause that work, and waits for it. So the work of two
 * leaders does not overlap. A draining peer starts no work, so it hands over and is no target.
 */
import type { ElectionEffect, ElectionInput } from '@quorate/election'
import type { Instant, PeerId } from '@quorate/kernel'
import type { ClusterInput } from '../contract/cluster.ts'
import { isGone } from '../members/is-gone.ts'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'

/** The longest time that a transfer waits for the leader's work to end. */
export const maxLeaderWorkWaitMs = 10_000
/** Before that, it waits this long for the handlers of requests to the leader. */
export const maxLeaderRequestWaitMs = 3_000
export const maxPauseMs: number = maxLeaderRequestWaitMs + maxLeaderWorkWaitMs

/**
 * How long a draining leader lets its tags spread before it hands over. Otherwise its successor
 * could start to work, and pause again to return the leadership to the higher priority.
 */
const announceMs = 200

interface Pause {
  readonly number: number
  /** The targets of the transfers that wait. */
  readonly targets: Set<PeerId>
  /** When they may start; undefined once they have. */
  until: Instant | undefined
}

export class LeaderWork implements Component {
  readonly #parts: ClusterParts
  #hasWork = false
  #hasOnlyHandlers = false
  #isStopping = false
  #announcedAt: Instant = Number.NEGATIVE_INFINITY
  #pause: Pause | undefined
  #pauses = 0

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  onInput(input: ClusterInput, now: Instant): void {
    const { localStatus, context } = this.#parts
    if (input.type === 'leave') this.#isStopping = true
    else if (input.type === 'leader-work') {
      this.#hasWork = input.status === 'active' || input.status === 'draining'
      this.#hasOnlyHandlers = input.status === 'handlers'
      if (input.status !== 'draining' || localStatus.declinesLeadership) return
      localStatus.declinesLeadership = true
      this.#announcedAt = now + announceMs
      context.statusChanged()
    } else if (input.type === 'leader-work-paused') {
      const pause = this.#pause
      if (pause?.number !== input.number || pause.until === undefined) return
      pause.until = this.#isStopping ? now : Math.max(now, this.#announcedAt)
    }
  }

  /** Returns the effects that replace the election's step, or undefined if it may take the input. */
  intercept(input: ElectionInput, now: Instant): readonly ElectionEffect[] | undefined {
    if (input.type === 'transfer') return this.#onTransfer(input.to, now)
    if (input.type !== 'message' || input.message.type !== 'prepare') return undefined
    // The leader may not have heard of the drain yet.
    if (!this.#parts.localStatus.declinesLeadership || !this.#hasStayingVoter()) return undefined
    const message = { type: 'prepared', term: input.message.term, isReady: false } as const
    return [{ type: 'send', to: input.from, message }]
  }

  #onTransfer(target: PeerId, now: Instant): readonly ElectionEffect[] | undefined {
    const { id, election, state, context } = this.#parts
    const isValid = target !== id && state.configuration?.voters.includes(target) === true
    if (election.role !== 'leader' || !isValid) return undefined
    if (this.avoids(target)) return [{ type: 'transfer', target, outcome: 'unreachable' }]
    if (this.#pause === undefined) {
      if (!this.#hasWork && (!this.#hasOnlyHandlers || this.#isStopping)) return undefined
      const waitMs = this.#hasWork ? maxPauseMs : maxLeaderRequestWaitMs
      const number = ++this.#pauses
      this.#pause = { number, targets: new Set(), until: now + waitMs }
      context.push({ type: 'pause-leader-work', number })
    }
    this.#pause.targets.add(target)
    return this.#pause.until === undefined ? undefined : []
  }

  /**
   * Whether a transfer must not go to this voter, because it drains. A stopping leader that has no
   * other choice does hand over to it, because leaving the cluster without a leader could end the
   * sessions of the jobs that still run.
   */
  avoids(voter: PeerId): boolean {
    return this.#isDraining(voter) && (!this.#isStopping || this.#hasStayingVoter())
  }

  onElection(effects: readonly ElectionEffect[]): void {
    const pause = this.#pause
    if (pause === undefined) return
    for (const effect of effects)
      if (effect.type === 'transfer') pause.targets.delete(effect.target)
    const isLeading = this.#parts.election.role === 'leader'
    if (isLeading && pause.targets.size > 0) return
    this.#pause = undefined
    // Callers wait for the outcome of these transfers, which is now `not-leader`.
    if (pause.until !== undefined) this.#start(pause)
    this.#parts.context.push({ type: 'pause-leader-work', number: undefined })
  }

  deadline(): Instant | undefined {
    return this.#pause?.until
  }

  work(now: Instant): void {
    if (this.#pause?.until !== undefined && now >= this.#pause.until) this.#start(this.#pause)
  }

  #start(pause: Pause): void {
    pause.until = undefined
    for (const to of pause.targets) this.#parts.context.to('election', { type: 'transfer', to })
  }

  #isDraining(peer: PeerId): boolean {
    const member = this.#parts.membership.get(peer)
    if (member === undefined) return false
    const { declinesLeadership, isDraining } = decodeTags(member.tags)
    return declinesLeadership === true || (this.#hasWork && isDraining === true)
  }

  /** Whether another voter could lead, and neither drains nor stops. */
  #hasStayingVoter(): boolean {
    const { id, state, membership } = this.#parts
    return (state.configuration?.voters ?? []).some((voter) => {
      const member = membership.get(voter)
      if (voter === id || member === undefined || isGone(member)) return false
      const { isRetiring, isFull } = decodeTags(member.tags)
      const hasSession = state.sessions.of(voter) !== undefined
      return hasSession && !isRetiring && !isFull && !this.#isDraining(voter)
    })
  }
}
