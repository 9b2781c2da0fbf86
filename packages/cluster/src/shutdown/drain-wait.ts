/**
 * Keeps a stopping voter in the cluster while other peers finish their jobs. When all replicas are
 * told to stop, the idle ones would otherwise leave first. A job on a busy one would then lose its
 * lock, or could not record that it is done.
 *
 * The voter asks once its session is closed. It stays only if the voters that still have a session
 * are no majority, so one stop at a time never waits. The log orders the closes, so two voters never
 * count on each other.
 */
import { type Instant, majority, type PeerId } from '@quorate/kernel'
import { missingVoters } from '../health/missing-voters.ts'
import { isGone } from '../members/is-gone.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'

/**
 * The wait for the first news of a drain, because the peers get their signals at different moments.
 * After the last drain, it is the time for that peer to close its session.
 */
const graceMs = 1_000

export class DrainWait {
  readonly #parts: ClusterParts
  /** The deadline of this peer's own drain. */
  readonly #endsAt: Instant
  #hasSeenDrain = false
  #graceUntil: Instant | undefined

  constructor(parts: ClusterParts, endsAt: Instant) {
    this.#parts = parts
    this.#endsAt = endsAt
  }

  /** Until when this peer has to stay unless the cluster changes; undefined if it may leave. */
  neededUntil(now: Instant): Instant | undefined {
    if (now >= this.#endsAt) return undefined
    const until = Math.min(this.#awaitedUntil(now), this.#endsAt)
    return now < until && this.#isNeeded() ? until : undefined
  }

  /** Until when other peers may need the quorum. */
  #awaitedUntil(now: Instant): Instant {
    const { id, state, membership, localStatus } = this.#parts
    const others = membership.members().filter((member) => member.id !== id && !isGone(member))
    const isAnyDraining = others.some(({ tags }) => {
      const { isDraining, clusterId } = decodeTags(tags)
      return isDraining === true && clusterId === localStatus.clusterId
    })
    if (isAnyDraining) {
      this.#hasSeenDrain = true
      this.#graceUntil = undefined
      return Number.POSITIVE_INFINITY
    }
    // A sole voter is needed in every rolling restart, which must not wait for news.
    const hasGrace = this.#hasSeenDrain || state.committedVoters.length > 1
    this.#graceUntil ??= hasGrace ? now + graceMs : now
    return others.some((other) => this.#hasSession(other.id)) ? this.#graceUntil : now
  }

  /**
   * Whether this peer votes, and the voters that stay are no majority. This is not their condition:
   * a leaving or retiring voter stays while it has a session, because it makes the same check afterwards.
   */
  #isNeeded(): boolean {
    const { id, state } = this.#parts
    const unreliable = this.#hasSeenDrain ? missingVoters(this.#parts) : []
    const stays = (voter: PeerId) =>
      voter !== id && this.#hasSession(voter) && !unreliable.includes(voter)
    // An uncommitted change may be undone, or may make this peer a voter.
    return [state.committedVoters, state.configuration?.voters ?? []].some(
      (voters) => voters.includes(id) && voters.filter(stays).length < majority(voters.length),
    )
  }

  #hasSession(peer: PeerId): boolean {
    return this.#parts.state.sessions.of(peer) !== undefined
  }
}
