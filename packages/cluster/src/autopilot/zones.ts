/** Spreads the votes, so that no zone holds a majority. A peer without a zone causes no swap. */
import { forgetOldest, type Instant, majority, safetyPeriodOf } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { isGone } from '../members/is-gone.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { decodeTags } from '../wire/tags.ts'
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
export function isSpreading({ voters, hasGrown }: Review): boolean {
  const former = voters.slice(0, -1)
  const isCrowded = ({ zone }: Voter) => votesIn(zone, former) >= majority(former.length)
  return hasGrown === true && voters.length > fewestTolerant && former.some(isCrowded)
}

/** Counts how often each zone has lost all of its members. Every peer does, because it may be the next leader. */
export class ZoneFailures {
  readonly #parts: ClusterParts
  readonly #failures = new Map<number, { count: number; at: Instant; isOver: boolean }>()

  constructor(parts: ClusterParts) {
    this.#parts = parts
  }

  onMember(member: Member, now: Instant): void {
    const { zone } = decodeTags(member.tags)
    if (zone === undefined) return
    const known = this.#failures.get(zone)
    if (known !== undefined && member.status === 'alive') known.isOver = true
    if (member.status !== 'dead' || known?.isOver === false) return
    const members = this.#parts.membership.members()
    if (members.some((one) => !isGone(one) && decodeTags(one.tags).zone === zone)) return
    this.#failures.set(zone, { count: this.#countOf(zone, now) + 1, at: now, isOver: false })
    forgetOldest(this.#failures, maxRemembered)
  }

  /** For how long a replica must have been up before it takes a vote for this zone. */
  waitMs(zone: number, now: Instant): number {
    const periods = backoffPeriods(Math.max(0, this.#countOf(zone, now) - 1))
    return periods * safetyPeriodOf(this.#parts.timing)
  }

  #countOf(zone: number, now: Instant): number {
    const { count = 0, at = now } = this.#failures.get(zone) ?? {}
    return now - at < forgetPeriods * safetyPeriodOf(this.#parts.timing) ? count : 0
  }
}
