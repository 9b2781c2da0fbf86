/** Starts a `Shutdown` on `leave`, shows it the cluster, and performs its steps. */
import type { ElectionEffect } from '@quorate/election'
import { type Instant, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import type { MembershipEffect } from '@quorate/membership'
import type { StateEffect } from '@quorate/replicated-state'
import type { Autopilot } from '../autopilot/autopilot.ts'
import type { ClusterInput } from '../contract/cluster.ts'
import type { Messenger } from '../messages/messenger.ts'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
import { DrainWait } from './drain-wait.ts'
import { Shutdown } from './shutdown.ts'
import { Succession } from './succession.ts'
import { awaitsVoteMove } from './vote-move.ts'

export class ShutdownRunner implements Component {
  readonly #parts: ClusterParts
  /** Undefined at an observer, which never leads. */
  readonly #autopilot: Autopilot | undefined
  readonly #messenger: Pick<Messenger, 'neededUntil'>
  #shutdown: Shutdown | undefined
  #drainWait: DrainWait | undefined
  #succession: Succession | undefined
  /** The end of the wait for this peer's vote to move. A retiring voter has a longer one. */
  #movesUntil: Instant | undefined

  constructor(parts: ClusterParts, autopilot: Autopilot | undefined, messenger: Messenger) {
    this.#parts = parts
    this.#autopilot = autopilot
    this.#messenger = messenger
  }

  dueAt(now: Instant): Instant | undefined {
    return this.#shutdown && now
  }

  deadline(): Instant | undefined {
    return this.#shutdown?.deadline()
  }

  onInput(input: ClusterInput, now: Instant): void {
    if (input.type !== 'leave') return
    this.#shutdown ??= new Shutdown(now, { timing: this.#parts.timing, retires: input.retires })
    this.#movesUntil ??= input.retires ? now : now + safetyPeriodOf(this.#parts.timing)
    this.#drainWait ??= new DrainWait(this.#parts, now + (input.stayMs ?? 0))
    this.#succession ??= this.#autopilot && new Succession(this.#parts, this.#autopilot, now)
  }

  onMessage(from: PeerId, inbound: Inbound): void {
    if (inbound.type !== 'election' || inbound.message.type !== 'stale') return
    this.#succession?.onStoredTerm(from, inbound.message.term)
  }

  onMembership({ type }: MembershipEffect): void {
    if (type === 'left' && this.#shutdown?.left() === true) this.#parts.context.push({ type })
  }

  onElection(effects: readonly ElectionEffect[], now: Instant): void {
    this.#shutdown?.onElection(effects, now)
    this.#succession?.onElection(effects)
  }

  onState(effect: StateEffect, now: Instant): void {
    if (effect.type !== 'session') return
    if (effect.status === 'closed' || effect.status === 'expired') this.#shutdown?.closed(now)
  }

  work(now: Instant): void {
    if (this.#shutdown === undefined) return
    const { id, state, election, context } = this.#parts
    this.#succession?.work(now)
    const successionUntil = this.#succession?.neededUntil(now)
    const step = this.#shutdown.tick(now, {
      id,
      voters: state.committedVoters,
      hasSession: (peer) => state.sessions.of(peer) !== undefined,
      hasRetired: (peer) => this.#hasRetired(peer),
      leader: election.leader,
      configuration: state.configuration,
      transferee: () => this.#succession?.transferee(now),
      needsSuccessor: successionUntil !== undefined,
      neededUntil: () =>
        this.#drainWait?.neededUntil(now) ??
        successionUntil ??
        this.#messenger.neededUntil(now) ??
        this.#voteNeededUntil(now),
      isAlone: () => this.#autopilot?.isAlone() === true,
    })
    if (step?.type === 'hand-over') context.to('election', { type: 'transfer', to: step.to })
    else if (step?.type === 'close-session') {
      if (state.session === undefined) this.#shutdown.closed(now)
      context.to('state', { type: 'close-session' })
    } else if (step?.type === 'leave-membership') {
      context.to('election', { type: 'resign' })
      context.to('membership', { type: 'leave' })
    } else if (step?.type === 'gone') context.push({ type: 'left' })
  }

  #voteNeededUntil(now: Instant): Instant | undefined {
    if (this.#autopilot === undefined || now >= (this.#movesUntil ?? now)) return undefined
    return awaitsVoteMove(this.#parts, this.#autopilot, now) ? this.#movesUntil : undefined
  }

  #hasRetired(peer: PeerId): boolean {
    const member = this.#parts.membership.get(peer)
    return member?.status === 'left' && decodeTags(member.tags).isRetiring
  }
}
