/**
 * Decides when a leader asks for a longer election timeout. An election gives every peer work, so a
 * leader that loses its lease to overload is followed by one that loses it too.
 *
 * Two facts must meet: a live leader has lost its lease, and the host reports overload. A leader was
 * alive if it speaks in a later term while its link has stayed open. A sick leader asks for
 * nothing (see `Stalls`).
 */
import type { Instant, PeerId, Term } from '@quorate/kernel'
import { type ElectionMessage, termIn } from '../message.ts'
import type { Outbox } from '../outbox.ts'
import type { Stalls } from './stalls.ts'

/** For how many of the longer timeouts a loss counts, after the loss or the overload that followed it. */
const countedTimeouts = 6

export class LostLeases {
  readonly #outbox: Outbox
  readonly #stalls: Stalls
  /** The election timeout to ask for; undefined while the host reports no overload. */
  #stickinessMs: number | undefined
  #leader: PeerId | undefined
  #term: Term = 0
  #lostAt: Instant = Number.NEGATIVE_INFINITY
  #isLong = false

  constructor(outbox: Outbox, stalls: Stalls) {
    this.#outbox = outbox
    this.#stalls = stalls
  }

  onOverload(stickinessMs: number | undefined): void {
    this.#stickinessMs = stickinessMs
  }

  onLeader(leader: PeerId, term: Term): void {
    this.#leader = leader
    this.#term = term
    this.#stalls.onFollowing()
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
    this.onLost(now)
    this.#stalls.onOtherLost(now)
  }

  onLost(now: Instant): void {
    this.#leader = undefined
    this.#lostAt = now
  }

  /** What the next heartbeat asks for; undefined for the usual timeout. Asking renews the loss. */
  stickinessMs(now: Instant): number | undefined {
    const wasLong = this.#isLong
    const isNeeded = now < this.#lostAt + countedTimeouts * (this.#stickinessMs ?? 0)
    this.#isLong = isNeeded && this.#stalls.healthierVoter(now) === undefined
    if (!this.#isLong) return undefined
    if (!wasLong) this.#outbox.mark('lease-lengthened')
    this.#lostAt = now
    return this.#stickinessMs
  }
}
