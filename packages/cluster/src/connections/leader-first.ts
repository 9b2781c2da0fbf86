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

/** Each member must answer before its tags are known. One that is gone delays a join by this much. */
const maxSearchMs = 100
const maxPostponedMs = 1_000
const linkingMs = 500
const probeEveryMs = 20

/** `searching` for the leader's tag, `postponing` the other dials, and `linking` to all voters. */
type Phase = 'searching' | 'postponing' | 'linking' | 'done'

export class LeaderFirst implements Component {
  readonly routine = ['onInput'] as const
  readonly #parts: ClusterParts
  /** The voters that have answered a probe, which shows that their own link is open. */
  readonly #linked = new Set<PeerId>()
  #phase: Phase = 'searching'
  #endsAt: Instant | undefined
  /** The tagged leader, until anything casts doubt on its tag. */
  #leader: PeerId | undefined
  #hasFollowed = false
  /** Set while operations wait for the links. */
  #probeAt: Instant | undefined

  constructor(parts: ClusterParts) {
    this.#parts = parts
    parts.connections.leaderFirst = this
  }

  postpones(peer: PeerId): boolean {
    return this.#endsAt !== undefined && this.#phase !== 'linking' && peer !== this.#leader
  }

  /** Whether the leader's tag stands for the links to the voters that are still to open. */
  get trustsLeader(): boolean {
    return this.#leader !== undefined
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (this.#phase === 'done') return
    const { type } = input
    if (type === 'link-failed' || type === 'link-closed' || type === 'ask-reports') this.#doubt(now)
    if (type !== 'operate' || !input.operations.some(isEphemeral)) return
    this.#dialAll(now)
    if (this.#phase !== 'linking' || this.#probeAt !== undefined) return
    this.#probeAt = now
    this.#parts.context.to('state', { type: 'defer-operations', isDeferred: true })
  }

  onMessage(from: PeerId, inbound: Inbound): void {
    const isAnswer = inbound.type === 'admin' && inbound.message.linkProbe?.isAnswer
    if (isAnswer && this.#phase === 'linking') this.#linked.add(from)
  }

  onStatus(members: readonly Member[], now: Instant): void {
    if (this.#phase === 'done') return
    const { id, localStatus, membership, state, timing } = this.#parts
    if (state.configuration?.voters.includes(id)) return this.#doubt(now)
    const leader = taggedLeader(members, localStatus.clusterId)
    if (this.#phase !== 'searching') {
      if (leader !== this.#leader) this.#doubt(now)
    } else if (leader !== undefined) {
      this.#leader = leader
      // The session must leave time to find a relay, which needs the other links.
      this.#enter('postponing', now + Math.min(maxPostponedMs, timing.sessionTimeoutMs / 5))
    } else if (localStatus.clusterId !== undefined) {
      if (membership.isVerifying) this.#endsAt ??= now + maxSearchMs
      else this.#dialAll(now)
    }
  }

  work(now: Instant): void {
    if (this.#phase === 'done') return
    const { leader } = this.#parts.election
    this.#hasFollowed ||= leader !== undefined
    if (this.#hasFollowed && leader !== this.#leader) this.#doubt(now)
    if (isDue(this.#endsAt, now)) {
      if (this.#phase === 'linking') this.#enter('done')
      else this.#dialAll(now)
    }
    if (this.#probeAt !== undefined) this.#awaitLinks(now)
  }

  deadline(): Instant | undefined {
    return earliest(this.#endsAt, this.#probeAt)
  }

  #awaitLinks(now: Instant): void {
    const { id, state, connections, context } = this.#parts
    const voters = state.configuration?.voters ?? []
    const others = voters.filter((voter) => voter !== id)
    const linked = others.filter((voter) => this.#linked.has(voter))
    const isCovered = others.length > 0 && linked.length >= majority(voters.length)
    if (isCovered || this.#phase === 'done') {
      this.#probeAt = undefined
      return context.to('state', { type: 'defer-operations', isDeferred: false })
    }
    if (!isDue(this.#probeAt, now)) return
    this.#probeAt = now + probeEveryMs
    for (const voter of others.filter((one) => !linked.includes(one))) {
      connections.sendAdminDirectly(voter, { linkProbe: { isAnswer: false } }, now)
    }
  }

  #doubt(now: Instant): void {
    this.#leader = undefined
    this.#dialAll(now)
  }

  #dialAll(now: Instant): void {
    if (this.#phase === 'searching') this.#enter('done')
    if (this.#phase !== 'postponing') return
    this.#enter('linking', now + linkingMs)
    const { id, state, connections } = this.#parts
    // In a large cluster, these dials would be spare now that the leader is known.
    for (const voter of state.configuration?.voters ?? []) {
      if (voter !== id) connections.demandInTurn(voter, 'needed', now)
    }
  }

  #enter(phase: Phase, endsAt?: Instant): void {
    this.#phase = phase
    this.#endsAt = endsAt
    if (phase === 'done') this.#leader = undefined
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
