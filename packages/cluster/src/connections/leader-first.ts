/**
 * Lets a joiner dial only the leader at first, so that a short script pays for no other handshake.
 * It dials the other voters after a second, or as soon as it may need them.
 *
 * Crash evidence needs links from a majority of the voters. So an ephemeral key waits briefly for
 * those, or a process that died with its first lock would keep it for the session timeout.
 */
import { earliest, type Instant, isDue, majority, type PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { type Submission, stepsOf } from '@quorate/replicated-state'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'

/** Membership verifies a hundred members a second. The search ends when it falls behind that pace. */
const searchMsPerMember = 15
const maxSearchMs = 500
const maxPostponedMs = 1_000
const minLinkingMs = 500
const firstProbePauseMs = 10
const probeBackoff = 1.5

/** `searching` for the leader's tag, `postponing` the other dials, and `linking` to all voters. */
type Phase = 'searching' | 'postponing' | 'linking' | 'done'

interface OwnLifelines {
  awaits(voter: PeerId): boolean
}

export class LeaderFirst implements Component {
  readonly routine = ['onInput'] as const
  readonly #parts: ClusterParts
  readonly #lifelines: OwnLifelines | undefined
  /** The voters that have answered a probe, which shows that their own link is open. */
  readonly #linked = new Set<PeerId>()
  /** The peers whose link has failed or closed. */
  readonly #failed = new Set<PeerId>()
  #phase: Phase = 'searching'
  #endsAt: Instant | undefined
  #searchedFrom: Instant | undefined
  #leader: PeerId | undefined
  #hasFollowed = false
  /** Set while operations wait for the links. */
  #probeAt: Instant | undefined
  #probePauseMs = firstProbePauseMs

  constructor(parts: ClusterParts, lifelines: OwnLifelines | undefined) {
    this.#parts = parts
    this.#lifelines = lifelines
    parts.connections.leaderFirst = this
  }

  postpones(peer: PeerId): boolean {
    return this.#endsAt !== undefined && this.#phase !== 'linking' && peer !== this.#leader
  }

  /** Whether a link can be missing only because it was postponed. The leader reached all voters. */
  isPending(peer: PeerId): boolean {
    return (this.#phase === 'postponing' || this.#phase === 'linking') && !this.#failed.has(peer)
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (this.#phase === 'done') return
    switch (input.type) {
      case 'link-failed':
      case 'link-closed':
        this.#failed.add(input.peer)
        return this.#dialAll(now)
      case 'ask-reports':
        return this.#dialAll(now)
      case 'leave':
        return this.#defer(undefined)
      case 'operate':
        if (!input.operations.some(isEphemeral)) return
        this.#dialAll(now)
        // Busy voters pace their dials, and probes would only add to their work.
        if (this.#phase !== 'linking' || this.#parts.load.hasUrgentWork) return
        return this.#defer(this.#probeAt ?? now)
      default:
    }
  }

  onMessage(from: PeerId, inbound: Inbound): void {
    const isAnswer = inbound.type === 'admin' && inbound.message.linkProbe?.isAnswer
    if (isAnswer && this.#phase === 'linking') this.#linked.add(from)
  }

  onStatus(members: readonly Member[], now: Instant): void {
    if (this.#phase === 'done') return
    const { id, localStatus, membership, state, timing } = this.#parts
    if (state.configuration?.voters.includes(id)) return this.#dialAll(now)
    const leader = taggedLeader(members, localStatus.clusterId)
    if (this.#phase !== 'searching') {
      if (leader !== this.#leader) this.#dialAll(now)
    } else if (leader !== undefined) {
      this.#leader = leader
      // The session must leave time to find a relay, which needs the other links.
      this.#enter('postponing', now + Math.min(maxPostponedMs, timing.sessionTimeoutMs / 5))
    } else if (localStatus.clusterId !== undefined) {
      if (!membership.isVerifying) return this.#dialAll(now)
      this.#searchedFrom ??= now
      const searchMs = Math.max(timing.probeTimeoutMs, members.length * searchMsPerMember)
      this.#endsAt = this.#searchedFrom + Math.min(searchMs, maxSearchMs)
    }
  }

  work(now: Instant): void {
    if (this.#phase === 'done') return
    const { leader } = this.#parts.election
    this.#hasFollowed ||= leader !== undefined
    if (this.#hasFollowed && leader !== this.#leader) this.#dialAll(now)
    if (isDue(this.#endsAt, now)) {
      if (this.#phase === 'linking') this.#enter('done')
      else this.#dialAll(now)
    }
    if (this.#probeAt !== undefined) this.#awaitLinks(now)
  }

  deadline(): Instant | undefined {
    return earliest(this.#endsAt, this.#probeAt)
  }

  /** Defers the operations until further notice, or with undefined lets them go. */
  #defer(probeAt: Instant | undefined): void {
    this.#probeAt = probeAt
    this.#parts.context.to('state', { type: 'defer-operations', isDeferred: probeAt !== undefined })
  }

  #awaitLinks(now: Instant): void {
    const { state, connections } = this.#parts
    const voters = state.configuration?.voters ?? []
    const witnesses = voters.filter((one) => this.#linked.has(one) && !this.#lifelines?.awaits(one))
    const isCovered = voters.length > 0 && witnesses.length >= majority(voters.length)
    if (isCovered || this.#phase === 'done') return this.#defer(undefined)
    if (!isDue(this.#probeAt, now)) return
    this.#probeAt = now + this.#probePauseMs
    const silent = voters.filter((one) => !this.#linked.has(one) && connections.isDirect(one))
    if (silent.length > 0) this.#probePauseMs *= probeBackoff
    for (const voter of silent) {
      connections.sendAdminDirectly(voter, { linkProbe: { isAnswer: false } }, now)
    }
  }

  #dialAll(now: Instant): void {
    if (this.#phase === 'searching') this.#enter('done')
    if (this.#phase !== 'postponing') return
    const { id, state, connections, timing } = this.#parts
    // Two handshakes follow each other, and each takes several round trips.
    this.#enter('linking', now + Math.max(minLinkingMs, 6 * timing.roundMs))
    // In a large cluster, these dials would be spare now that the leader is known.
    for (const voter of state.configuration?.voters ?? []) {
      if (voter !== id) connections.demand(voter, 'awaited', now)
    }
  }

  #enter(phase: Phase, endsAt?: Instant): void {
    this.#phase = phase
    this.#endsAt = endsAt
    this.#parts.context.statusChanged()
  }
}

/** Undefined unless exactly one live member of the cluster has the tag. */
function taggedLeader(members: readonly Member[], cluster: string | undefined): PeerId | undefined {
  const tagged = members.filter(({ status, tags }) => {
    const { isSteadyLeader, clusterId } = decodeTags(tags)
    return status === 'alive' && isSteadyLeader && clusterId === cluster
  })
  return tagged.length === 1 ? tagged[0]?.id : undefined
}

function isEphemeral({ operation }: Submission): boolean {
  return stepsOf(operation).some((step) =>
    step.type === 'put' ? step.lifetime === 'session' : step.type === 'create' && step.ephemeral,
  )
}
