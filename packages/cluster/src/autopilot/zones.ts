/** Spreads the votes, so that no zone holds a majority. A peer without a zone causes no swap. */
import {
  forgetOldest,
  type Instant,
  majority,
  type PeerId,
  type PeriodTiming,
  safetyPeriodOf,
} from '@quorate/kernel'
import { isSound } from './conditions.ts'
import { backoffPeriods, forgetPeriods } from './crash-loops.ts'
import type { Electable, Review, Voter } from './voter-view.ts'
import { fewestTolerant } from './wanted-voters.ts'

const maxRemembered = 64

/** The number of sound voters in the zone. */
export function votesIn(zone: number | undefined, voters: readonly Voter[]): number {
  return zone === undefined ? 0 : voters.filter((one) => one.zone === zone && isSound(one)).length
}

/**
 * The candidate to which the zone with a majority gives a vote. Its zone has at least two votes fewer,
 * and it displaces no higher priority. So each swap improves the set, and the swaps come to an end.
 */
export function candidateForZone(
  candidates: readonly Electable[],
  { self, voters }: Review,
): Electable | undefined {
  if (voters.length < fewestTolerant) return undefined
  const crowded = voters.filter(({ zone }) => votesIn(zone, voters) >= majority(voters.length))
  return candidates.find(
    ({ zone, priority = 0, mayTakeZoneVote }) =>
      mayTakeZoneVote &&
      votesIn(zone, voters) + 2 <= crowded.length &&
      crowded.some((voter) => voter.id !== self && (voter.priority ?? 0) <= priority),
  )
}

/** Whether the latest change added a voter to a set in which one zone had a majority. */
export function isSpreading({ voters, hasGrown }: Pick<Review, 'voters' | 'hasGrown'>): boolean {
  const former = voters.slice(0, -1)
  const sizeOf = (zone?: number) => former.filter((one) => one.zone === zone).length
  const isCrowded = ({ zone }: Voter) =>
    zone !== undefined && sizeOf(zone) >= majority(former.length)
  return hasGrown === true && voters.length > fewestTolerant && former.some(isCrowded)
}

interface Losses {
  readonly count: number
  /** When the zone last took or lost a vote. */
  readonly at: Instant
  /** Whether it has taken a vote from a crowded zone since its last loss. */
  readonly hasTaken: boolean
}

/** Counts how often each zone has lost a vote soon after it took one. Every peer does, because it may be the next leader. */
export class ZoneBackoff {
  readonly #periodMs: () => number
  readonly #losses = new Map<number, Losses>()
  #ids: readonly PeerId[] = []

  constructor(timing: PeriodTiming) {
    this.#periodMs = () => safetyPeriodOf(timing)
  }

  onVoters(ids: readonly PeerId[], voterOf: (id: PeerId) => Voter, now: Instant): void {
    const former = this.#ids.map(voterOf)
    const removed = former.filter(({ id }) => !ids.includes(id))
    const hasGrown = ids.length === this.#ids.length + 1
    this.#ids = ids
    const voters = ids.map(voterOf)
    const added = isSpreading({ voters, hasGrown }) ? voters.at(-1)?.zone : undefined
    if (added !== undefined)
      this.#losses.set(added, { ...this.#lossesOf(added, now), at: now, hasTaken: true })
    // A clean stop is no failure, and an outage counts once.
    for (const { zone, hasLeft, isLeaving, isRetiring } of removed) {
      if (zone === undefined || hasLeft || isLeaving || isRetiring) continue
      // Nor is the end of a swap, in which the crowded zone gives up a vote.
      const size = former.filter((one) => one.zone === zone).length
      if (former.length > fewestTolerant && 2 * size >= former.length) continue
      const { count, hasTaken } = this.#lossesOf(zone, now)
      if (hasTaken) this.#losses.set(zone, { count: count + 1, at: now, hasTaken: false })
    }
    forgetOldest(this.#losses, maxRemembered)
  }

  /** Whether a replica that has been up since `since` may take a vote for this zone. */
  hasWaited(zone: number, since: Instant, now: Instant): boolean {
    const { count, at, hasTaken } = this.#lossesOf(zone, now)
    return now - Math.max(since, hasTaken ? since : at) >= backoffPeriods(count) * this.#periodMs()
  }

  #lossesOf(zone: number, now: Instant): Losses {
    const known = this.#losses.get(zone)
    const isRecent = known !== undefined && now - known.at < forgetPeriods * this.#periodMs()
    return isRecent ? known : { count: 0, at: Number.NEGATIVE_INFINITY, hasTaken: false }
  }
}
