/** Proposes the next voter set. The `VoterPlanner` decides whether it is safe. */
import type { PeerId } from '@quorate/kernel'
import { conditionOf, isSound } from './conditions.ts'
import { firstToRemove, rankCandidates } from './ranking.ts'
import type { Electable, Review, Voter } from './voter-view.ts'
import { fewestTolerant, isRequired } from './wanted-voters.ts'
import { candidateForZone, isSpreading } from './zones.ts'

/** `'transfer'`: the leader is the next to lose its vote, so another voter has to lead. */
export type Proposal = readonly PeerId[] | 'transfer' | undefined

export function nextChange(review: Review): Proposal {
  const { self, ids, voters, size, isSelfRetiring } = review
  const candidates = rankCandidates(review)
  const [best] = candidates
  if (best !== undefined && hasVacancy(review)) return [...ids, best.id]

  const replaced = firstToRemove(replaceable(review), review)
  if (replaced !== undefined) return replace(replaced, best, review)

  // A retiring leader needs a voter to transfer leadership to, even if the target is one voter.
  if (!isSelfRetiring && hasSurplus(review)) {
    const others = voters.filter(({ id }) => id !== self)
    const surplus = firstToRemove(others, review)
    return surplus && !isSpared(surplus, review) ? without(surplus, review) : undefined
  }

  // Growth comes after replacement, because the larger majority could need a voter that is absent.
  const added = candidates.slice(0, growth(review)).map(({ id }) => id)
  if (added.length > 0) return [...ids, ...added]

  // The next leader swaps. A retiring one might remove the voter that it is transferring to.
  const maySwap = ids.length === size && !isSelfRetiring && areHealthy(review)
  const incoming = best && maySwap ? candidateForSwap(best, candidates, review) : undefined
  return incoming && [...ids, incoming.id]
}

/** A voter that may return keeps its vote meanwhile. Otherwise one candidate would replace all of them. */
function hasVacancy({ ids, voters, due, size }: Review): boolean {
  const mayReturn = (voter: Voter) => voter.isDurable && conditionOf(voter) !== 'removed'
  const isOpen = ids.length % 2 === 0 && ids.length < size
  return isOpen && !voters.some(({ isRetiring }) => isRetiring) && due.every(mayReturn)
}

/** Without a candidate, a lost voter stays. The even set without it would tolerate no more failures. */
function replaceable({ ids, due, electable, isSurplus }: Review): readonly Voter[] {
  if (electable.length > 0 || isSurplus || due.some(({ isRetiring }) => isRetiring)) return due
  return due.filter((voter) => conditionOf(voter) === 'removed' && ids.length > fewestTolerant)
}

/**
 * Adds the candidate first, because the even set without it would tolerate fewer failures. That needs
 * an odd set within the target, or the set would grow at every review. It also needs a voter that is
 * present, because the larger majority counts on that voter.
 */
function replace(voter: Voter, best: Electable | undefined, review: Review): Proposal {
  const { ids, targetVoters, learners, commitIndex } = review
  const addsFirst = voter.isPresent && ids.length % 2 === 1 && ids.length <= targetVoters
  if (!addsFirst || learners.length === 0) return without(voter, review)
  // In a term's first review no learner is known to keep up, except one with the whole log.
  const added = best ?? learners.find(({ stored }) => stored >= commitIndex)
  if (added !== undefined) return [...ids, added.id]
  return review.isFirst ? undefined : without(voter, review)
}

/** Whether the set exceeds the target, or a swap has added a voter. Other even sets of sound voters stay. */
function hasSurplus(review: Review): boolean {
  const { ids, size, wanted, learners, isSwapping, isFirst } = review
  if (ids.length > review.targetVoters || review.staysPair) return true
  if (wanted.required.length > 0) return ids.length > wanted.size && areHealthy(review)
  // A learner may yet make the set odd.
  if (ids.length <= size || (isFirst && learners.length > 0)) return false
  return isSwapping === true || isSpreading(review)
}

/** A voter that is about to lead for its priority chooses itself. One with a slow disk gets time to store its vote. */
function isSpared(voter: Voter, review: Review): boolean {
  if (voter.isPreferred && review.wanted.required.length === 0) return true
  return isSpreading(review) && voter.id === review.ids.at(-1) && isSound(voter) && !voter.isStoring
}

/** How many voters to add. A sole voter adds two, because a pair needs both, or one to take over if it retires. */
function growth({ ids, size, isSelfRetiring }: Review): number {
  if (ids.length > 1) return ids.length < size ? 1 : 0
  return size >= fewestTolerant ? 2 : isSelfRetiring ? 1 : 0
}

/** Sound voters yield only to newcomers, then to a higher priority, and then to another zone. */
function candidateForSwap(
  best: Electable,
  candidates: readonly Electable[],
  review: Review,
): Electable | undefined {
  const { ids, wanted, claimant } = review
  if (wanted.required.length === 0)
    return best.id === claimant ? best : candidateForZone(candidates, review)
  return ids.length === wanted.size && isRequired(wanted, best.id) ? best : undefined
}

function areHealthy({ self, voters }: Review): boolean {
  return voters.every((voter) => isSound(voter) && (voter.isStoring || voter.id === self))
}

function without(voter: Voter, { self, ids }: Review): Proposal {
  return voter.id === self ? 'transfer' : ids.filter((id) => id !== voter.id)
}
