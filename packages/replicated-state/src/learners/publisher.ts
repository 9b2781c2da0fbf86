/**
 * Chooses the follower that publishes committed entries in the leader's place. A publication is one
 * write per learner, and the leader is the busiest peer.
 *
 * Safety does not depend on the choice: a follower publishes only committed entries, which every
 * leader of its term holds.
 */
import type { Instant, PeerId, Timing } from '@quorate/kernel'
import { minDelegatedListeners } from '../limits.ts'
import type { Store } from '../log/store.ts'
import type { Progress } from '../replication/progress.ts'
import type { Learners } from './learners.ts'

/** Learners register with each voter separately, so the voters' counts differ a little. */
const minShareReached = 0.9

export interface PublisherOptions {
  readonly store: Store
  readonly timing: Timing
  readonly links: ReadonlySet<PeerId>
  readonly learners: Learners
}

export class Publisher {
  readonly #options: PublisherOptions
  readonly #progress: ReadonlyMap<PeerId, Progress>
  #follower: PeerId | undefined

  constructor(options: PublisherOptions, progress: ReadonlyMap<PeerId, Progress>) {
    this.#options = options
    this.#progress = progress
  }

  /** The follower that publishes; undefined while the leader does. */
  get follower(): PeerId | undefined {
    return this.#follower
  }

  /** The commit index that the publishing follower has acknowledged; undefined without one. */
  get publishedIndex(): number | undefined {
    if (this.#follower === undefined) return undefined
    return this.#progress.get(this.#follower)?.knownCommit
  }

  /**
   * Chooses a follower, or drops one that is no longer fit. It never does both in one call, so that
   * the leader first publishes what the dropped follower may have missed.
   */
  review(now: Instant, isPaused = false): void {
    const { store, learners } = this.#options
    if (isPaused || learners.listeners < minDelegatedListeners) this.#follower = undefined
    else if (this.#follower === undefined) {
      this.#follower = store.log.configuration?.voters.find(
        (voter) => this.#isFit(voter, now) && this.#progress.get(voter)?.phase.name === 'streaming',
      )
    } else if (!this.#isFit(this.#follower, now)) this.#follower = undefined
  }

  #isFit(peer: PeerId, now: Instant): boolean {
    const { store, timing, links, learners } = this.#options
    const progress = this.#progress.get(peer)
    if (progress === undefined || progress.retainsSnapshot || !links.has(peer)) return false
    const isAsked = progress.phase.name === 'asking'
    const isSilent = isAsked && now >= (progress.waitingSince ?? now) + timing.heartbeatMs
    const isVoter = store.log.configuration?.voters.includes(peer) === true
    return isVoter && !isSilent && progress.listeners >= minShareReached * learners.listeners
  }
}
