/**
 * Decides when a leader asks for a longer election timeout. An election gives every peer work, so a
 * leader that loses its lease to overload is followed by one that loses it too.
 *
 * Usually two facts must meet: a live leader has lost its lease, and the host reports overload. A leader was
 * alive if it speaks in a later term while its link has stayed open. A loss counts for a short time,
 * or while this leader repeats the stalls that caused it. A sick leader asks for nothing (see `Stalls`).
 * A host that expects stalls gets the longer timeout in any case, as a precaution.
 */
import type { Instant, PeerId, Term } from '@quorate/kernel'
import { type ElectionMessage, termIn } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import type { LeaderStalls, Stalls } from './stalls.ts'

/** For how many of the longer timeouts a loss counts, after the loss or the overload that followed it. */
const countedTimeouts = 6

type Shown = LeaderStalls & { readonly term: Term }

export class LostLeases {
  readonly #outbox: Outbox
  readonly #stalls: Stalls
  /** The election timeout to ask for; undefined while the host reports no overload. */
  #electionTimeoutMs: number | undefined
  #expectsStalls = false
  #leader: PeerId | undefined
  #term: Term = 0
  /** What the latest heartbeats have shown. A successor sends its own before it learns of the loss. */
  readonly #shown: { own?: Shown | undefined; other?: Shown | undefined } = {}
  #lostAt: Instant = Number.NEGATIVE_INFINITY
  #isLong = false
  /** Whether the latest heartbeat asks for more time only because stalls are expected. */
  isPrecaution = false

  constructor(outbox: Outbox, stalls: Stalls) {
    this.#outbox = outbox
    this.#stalls = stalls
  }

  onOverload(electionTimeoutMs: number | undefined, expectsStalls: boolean): void {
    this.#electionTimeoutMs = electionTimeoutMs
    this.#expectsStalls = expectsStalls
  }

  onLeader(leader: PeerId, term: Term, now: Instant): void {
    this.#leader = leader
    this.#term = term
    this.#stalls.onFollowing(now)
  }

  /** A heartbeat that this peer sends or accepts. A leader that falls sick stops asking for more time. */
  onHeartbeat(of: 'own' | 'other', term: Term, stallMs: number | undefined, isLong: boolean): void {
    const wereTolerated = isLong || this.#stallsIn(term)?.wereTolerated === true
    this.#shown[of] = stallMs === undefined ? undefined : { term, ms: stallMs, wereTolerated }
  }

  #stallsIn(term: Term): LeaderStalls | undefined {
    const { own, other } = this.#shown
    if (own?.term === term) return own
    return other?.term === term ? other : undefined
  }

  /** The peer has crashed, or its link has closed. */
  onGone(peer: PeerId): void {
    if (peer === this.#leader) this.#leader = undefined
  }

  onMessage(from: PeerId, message: ElectionMessage, now: Instant): void {
    const isTransfer =
      message.type === 'hand-over' ||
      (message.type === 'vote-request' && message.handedOver !== undefined)
    if (isTransfer) this.#leader = undefined
    // The answer to a pre-vote names a term that its sender has not entered.
    if (from !== this.#leader || message.type === 'pre-vote') return
    if (termIn(message) <= this.#term) return
    this.onLost(from, this.#term, now)
  }

  onLost(leader: PeerId, term: Term, now: Instant): void {
    this.#stalls.onLost(leader, this.#stallsIn(term), now)
    this.#leader = undefined
    this.#lostAt = now
  }

  /** What the next heartbeat asks for; undefined for the usual timeout. Asking renews the loss. */
  electionTimeoutMs(now: Instant): number | undefined {
    const wasLong = this.#isLong
    const isRepeating = this.#stalls.repeatsBaseline(now) && this.#electionTimeoutMs !== undefined
    if (isRepeating) this.#stalls.baseline.renew(now)
    const hasLost = now < this.#lostAt + countedTimeouts * (this.#electionTimeoutMs ?? 0)
    const counts = isRepeating || hasLost
    const isNeeded = counts && this.#stalls.healthierVoter(now) === undefined
    this.#isLong = isNeeded || this.#expectsStalls
    this.isPrecaution = this.#expectsStalls && !counts
    if (!this.#isLong) return undefined
    if (!wasLong) this.#outbox.mark('lease-lengthened')
    if (isNeeded) this.#lostAt = now
    return this.#electionTimeoutMs
  }
}
