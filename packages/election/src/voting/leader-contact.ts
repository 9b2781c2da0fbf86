/**
 * Bounds when an earlier leader can last have renewed a session, so that a new leader need not
 * restart every session timeout (invariant S2).
 *
 * A renewal counts from before a heartbeat that a majority acknowledged, and an opening from before
 * an entry that a majority stored. That majority shares a voter with the one that elects the next
 * leader. So every grant began before the latest contact that any electing voter had with a leader.
 * The winner's own contact is no bound, because the old leader may have gone on through others.
 *
 * A voter reports an age by its own clock, and the winner counts the rest of the timeout by its own.
 * Each clock stays within the drift bound, so their sum does too. A delay of the vote, or a
 * suspension of either machine, only makes the contact seem later.
 */
import type { Instant, PeerId } from '@quorate/kernel'
import { maxPeriodMs } from '../wire/wire.ts'

export class LeaderContact {
  /** Undefined until this process has had contact, so also after a restart. */
  #ownAt: Instant | undefined
  /** The contacts of the voters in the current ballot, by the local clock. */
  readonly #reportedAt = new Map<PeerId, Instant | undefined>()

  /** This peer has heard from a leader, or has led until now. */
  note(now: Instant): void {
    this.#ownAt = now
  }

  /** What a vote reports: the time since this peer's last contact. Undefined if it has had none. */
  ageMs(now: Instant): number | undefined {
    return this.#ownAt === undefined ? undefined : Math.min(now - this.#ownAt, maxPeriodMs)
  }

  beginBallot(): void {
    this.#reportedAt.clear()
  }

  /** Records a granted vote. It has no age after a restart or a transfer. */
  onVote(voter: PeerId, ageMs: number | undefined, now: Instant): void {
    this.#reportedAt.set(voter, ageMs === undefined ? undefined : now - ageMs)
  }

  /**
   * The latest contact of this peer and the voters that elected it; undefined if there is no bound.
   * A sole voter has none, because a forced recovery may have replaced the voters that renewed.
   */
  get latestAt(): Instant | undefined {
    if (this.#reportedAt.size === 0) return undefined
    const contacts = [this.#ownAt, ...this.#reportedAt.values()]
    return contacts.every((at) => at !== undefined) ? Math.max(...contacts) : undefined
  }
}
