/**
 * The leader's side of a commit by the caller. An offer tells a follower that the leader has stored
 * the log up to an index, so that the follower can count the majority itself (`caller-commit.ts`).
 *
 * A write may then resolve before the leader has committed it. So the leader remembers each offer
 * until it has committed that index, and reads wait for it (invariant S8). If nothing commits for a
 * heartbeat, for example because disks are full, the leader recalls its offers and reads go on.
 */
import { type Instant, majority, type PeerId, type Term, type Timing } from '@quorate/kernel'
import { maxEntriesOffered } from '../limits.ts'
import type { Store } from '../log/store.ts'
import type { StateBody } from '../message.ts'
import type { Outbox } from '../outbox.ts'

export interface CommitOffersOptions {
  readonly id: PeerId
  readonly term: Term
  readonly store: Store
  readonly outbox: Outbox
  readonly timing: Timing
  readonly links: ReadonlySet<PeerId>
}

/** An offer is valid for one process run, because a later run would not know of its recall. */
interface Offer {
  readonly bootNonce: string
  readonly index: number
}

export class CommitOffers {
  readonly #options: CommitOffersOptions
  /** For each caller, the offer to make as the local disk catches up. */
  readonly #wanted = new Map<PeerId, Offer>()
  /** The offers that were made, and are neither committed nor returned. */
  readonly #open = new Map<PeerId, Offer>()
  #recallAt: Instant | undefined
  #seenCommit = 0
  /** The highest recalled index. No offer is made until it is committed. */
  #recalled = 0
  #reportedCommit = 0

  constructor(options: CommitOffersOptions) {
    this.#options = options
  }

  /** The highest commit index that a follower reported when it returned an offer. */
  get reportedCommit(): number {
    return this.#reportedCommit
  }

  /** Whether the peer may have an offer now. A long pipeline gains nothing from offers. */
  #mayOffer(peer: PeerId): boolean {
    const { log, commitIndex } = this.#options.store
    if (log.configuration?.voters.includes(peer) !== true) return false
    const isSettled =
      log.configurationIndex <= commitIndex && log.term(commitIndex) === this.#options.term
    const isShort = log.last.index - commitIndex <= maxEntriesOffered
    return isSettled && isShort && this.#recalled <= commitIndex
  }

  /** Notes that a caller waits for the last entry of the log. Returns whether it gets an offer. */
  want(caller: PeerId, bootNonce: string | undefined): boolean {
    const { id, store } = this.#options
    if (bootNonce === undefined || caller === id || !this.#mayOffer(caller)) return false
    this.#wanted.set(caller, { bootNonce, index: store.log.last.index })
    return true
  }

  /** Makes no offer for entries whose sync a follower may put off, because reads would wait for it. */
  dropFrom(index: number): void {
    for (const [caller, wanted] of this.#wanted)
      if (wanted.index >= index) this.#wanted.delete(caller)
  }

  /**
   * The followers that complete a majority with the leader and the caller, most advanced first.
   * There are none among three voters.
   */
  witnessesFor(caller: PeerId, match: (voter: PeerId) => number): readonly PeerId[] {
    const { store, links } = this.#options
    const voters = store.log.configuration?.voters ?? []
    const count = majority(voters.length) - 2
    if (count <= 0) return []
    const others = voters.filter((voter) => voter !== caller && links.has(voter))
    return others.sort((a, b) => match(b) - match(a)).slice(0, count)
  }

  /**
   * The highest index that any peer may have committed. A reader's own offer is left out, because
   * the reader knows what it has committed.
   */
  readIndex(reader?: PeerId, bootNonce?: string): number {
    let index = this.#options.store.commitIndex
    for (const [peer, offer] of this.#open) {
      const isOwn = peer === reader && offer.bootNonce === bootNonce
      if (!isOwn) index = Math.max(index, offer.index)
    }
    return index
  }

  /** Offers a stored index to a voter. Returns false if it may not have an offer now. */
  offer(to: PeerId, offer: Offer): boolean {
    const open = this.#open.get(to)
    if (!this.#mayOffer(to) || !this.#options.links.has(to)) return false
    if (open !== undefined && open.bootNonce !== offer.bootNonce) return false
    if (open !== undefined && open.index >= offer.index) return true
    this.#open.set(to, offer)
    this.#options.outbox.send(to, { type: 'commit-offer', ...offer })
    return true
  }

  onReturned(from: PeerId, returned: StateBody & { type: 'offer-returned' }): void {
    const open = this.#open.get(from)
    if (open?.bootNonce !== returned.bootNonce || open.index > returned.index) return
    this.#reportedCommit = Math.max(this.#reportedCommit, Math.min(returned.commit, open.index))
    this.#open.delete(from)
    this.#options.outbox.mark('commit-recalled')
  }

  /** Forgets committed offers, makes new ones, and recalls those that are overdue. */
  flush(now: Instant): void {
    if (this.#wanted.size === 0 && this.#open.size === 0 && this.#recallAt === undefined) return
    const { store, timing } = this.#options
    const { commitIndex, persistence } = store
    for (const [peer, { index }] of this.#open) if (index <= commitIndex) this.#open.delete(peer)
    for (const [caller, wanted] of this.#wanted) {
      const index = Math.min(wanted.index, persistence.upTo)
      if (index > commitIndex) this.offer(caller, { ...wanted, index })
      if (wanted.index <= Math.max(index, commitIndex)) this.#wanted.delete(caller)
    }
    if (this.#open.size === 0 || commitIndex !== this.#seenCommit) this.#recallAt = undefined
    this.#seenCommit = commitIndex
    if (this.#open.size === 0) return
    if (this.#recallAt !== undefined && now >= this.#recallAt) this.#recall()
    this.#recallAt ??= now + timing.heartbeatMs
  }

  deadline(): Instant | undefined {
    return this.#recallAt
  }

  #recall(): void {
    const { outbox, links } = this.#options
    this.#recallAt = undefined
    for (const [peer, offer] of this.#open) {
      this.#recalled = Math.max(this.#recalled, offer.index)
      if (links.has(peer)) outbox.send(peer, { type: 'offer-recall', ...offer })
    }
  }
}
