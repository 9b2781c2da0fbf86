/** The rules that propose the next voter set. The `VoterPlanner` decides whether it is safe. */
import type { Instant, PeerId } from '@quorate/kernel'
import type { Electable, Voter, VoterPlannerView } from './voter-view.ts'
import { isRequired, type WantedVoters, wantedVoters } from './wanted-voters.ts'

/** In their order of precedence. The first rule that returns a proposal decides. */
export const voterRules: readonly VoterRule[] = [
  removeLost,
  removeRetiring,
  moveToNewcomers,
  removeSurplus,
  finishSwap,
  addClaimant,
  grow,
]

/** The next voters; `'wait'` to overrule the later rules; undefined if the rule does not apply. */
export type Proposal = readonly PeerId[] | 'wait' | undefined
export type VoterRule = (review: Review) => Proposal

export interface ReviewedPeers extends VoterPlannerView {
  /** The voters' ids. */
  readonly ids: readonly PeerId[]
  /** The learners that keep up with the log. */
  readonly electable: readonly Electable[]
  readonly now: Instant
}

export interface Review extends ReviewedPeers {
  readonly others: readonly Voter[]
  /** The voters that have been missing too long to be expected back. */
  readonly lost: readonly Voter[]
  readonly claimant: PeerId | undefined
  readonly firstToAdd: PeerId | undefined
  /** The wanted size. Only learners that keep up count, or the set could stay even after the first of a pair. */
  readonly size: number
  /** In a term's first review, no learner is known to keep up. */
  readonly isFirst: boolean
  readonly isSelfRetiring: boolean
  readonly heedsPriority: boolean
  readonly staysPair: boolean
}

/** An operator chooses a higher target so that machines that are often off keep their votes. */
export const maxTargetForRemoval = 5

/** How replaced and removed machines are recognized, on a LAN or off it. Its rules precede the `voterRules`. */
export interface FleetRules {
  readonly rules: readonly VoterRule[]
  /** The learner that replaces a voter. It gets the next vote. */
  substitute(now: Instant): PeerId | undefined
  /** Whether a missing voter counts as lost after one safety period. */
  hastens(voter: PeerId, peers: ReviewedPeers): boolean
}

/**
 * Without a replacement, removing a lost voter would leave an even set that tolerates no more
 * failures, and the voter could not help if it returned. A retiring voter changes that: once it
 * has left, the lost one might be needed for every majority.
 */
function removeLost({ ids, lost, others, electable }: Review): Proposal {
  const isUseful = electable.length > 0 || others.some(({ isRetiring }) => isRetiring)
  return isUseful ? without(ids, leastNeeded(lost)) : undefined
}

/** Adds the replacement first, because the even set without it would tolerate fewer failures. */
function removeRetiring(review: Review): Proposal {
  const { ids, others, targetVoters, learners, electable, commitIndex } = review
  const leaving = others.filter(({ isRetiring }) => isRetiring)
  // Remove an absent voter first: it cannot help to commit the removal of the others.
  const retiring = leaving.find(({ isPresent }) => !isPresent) ?? leaving[0]
  const left = without(ids, retiring)
  const isOdd = ids.length % 2 === 1
  // A replacement is added first only to an odd set within the target. Otherwise the set would
  // grow at every review, or its larger majority would count on a voter that is already absent.
  if (!retiring?.isPresent || !isOdd || ids.length > targetVoters || learners.length === 0)
    return left
  // In a term's first review no learner is known to keep up, except one with the whole log.
  const replacement = electable[0] ?? learners.find(({ stored }) => stored >= commitIndex)
  if (replacement !== undefined) return [...ids, replacement.id]
  return review.isFirst ? 'wait' : left
}

/**
 * The next step in moving votes to the newcomers that need them: first add one, then remove the
 * voter that joined earliest. It applies only to a complete set whose voters are all present and can write.
 */
function moveToNewcomers(review: Review): Proposal {
  const { self, ids, voters, electable, newcomers = [] } = review
  // The next leader moves the votes. This one might remove the voter that it is transferring to.
  if (review.isSelfRetiring) return undefined
  const wanted = wantedWith(review.learners, review)
  const areHealthy = voters.every(({ isPresent, isFull }) => isPresent && !isFull)
  if (wanted.required.length === 0 || ids.length < wanted.size || !areHealthy) return undefined
  if (ids.length === wanted.size) {
    const added = electable.find(({ id }) => isRequired(wanted, id))
    return added && [...ids, added.id]
  }
  // `leastNeeded` would remove such a voter, which may be about to fail.
  if (voters.some(({ id, isStoring }) => id !== self && !isStoring)) return undefined
  const joinedAt = (voter: Voter) => newcomers.find(({ id }) => id === voter.id)?.joinedAt ?? 0
  const dispensable = review.others.filter(({ id }) => !isRequired(wanted, id))
  return without(ids, lowest(dispensable, joinedAt))
}

/** Shrinks to the target. A lasting pair returns to one voter, because two voters need each other. */
function removeSurplus(review: Review): Proposal {
  const isTooLarge = review.ids.length > review.targetVoters || review.staysPair
  // A retiring leader needs a voter to transfer leadership to, even if the target is one voter.
  return isTooLarge && !review.isSelfRetiring ? withoutSurplus(review) : undefined
}

/** Removes a voter after a claimant was added, unless a learner may yet make the set odd. */
function finishSwap(review: Review): Proposal {
  const { ids, size, learners, isSwapping, heedsPriority, isFirst } = review
  if (!isSwapping || !heedsPriority || (isFirst && learners.length > 0)) return undefined
  return ids.length > size ? (withoutSurplus(review) ?? 'wait') : undefined
}

/** A learner with a higher priority than all voters replaces one; see `Claimants`. */
function addClaimant({ ids, size, others, claimant }: Review): Proposal {
  if (claimant === undefined || ids.length !== size) return undefined
  return others.every(isHealthy) ? [...ids, claimant] : 'wait'
}

/**
 * The set grows in pairs, because an even set tolerates no more failures than the odd set below it. A sole
 * voter adds both at once, because a set of two needs both. If it retires, one is enough to take over.
 */
export function grow({ ids, size, electable, firstToAdd, isSelfRetiring }: Review): Proposal {
  const keepingUp = electable.map(({ id }) => id)
  const added = firstToAdd === undefined ? keepingUp : [...new Set([firstToAdd, ...keepingUp])]
  if (ids.length > 1) return ids.length < size ? [...ids, ...added.slice(0, 1)] : undefined
  const taken = added.slice(0, size >= 3 ? 2 : isSelfRetiring ? 1 : 0)
  return taken.length > 0 ? [...ids, ...taken] : undefined
}

export function without(ids: readonly PeerId[], voter: Voter | undefined): Proposal {
  return voter && ids.filter((id) => id !== voter.id)
}

function withoutSurplus({ ids, lost, others, heedsPriority }: Review): Proposal {
  return without(ids, leastNeeded(lost) ?? (heedsPriority ? leastPreferred : leastNeeded)(others))
}

/** The voters that the cluster should have if these learners keep up. */
export function wantedWith(learners: readonly Electable[], view: VoterPlannerView): WantedVoters {
  const { voters, targetVoters, newcomers = [] } = view
  return wantedVoters({ targetVoters, peerCount: voters.length + learners.length, newcomers })
}

/**
 * Chooses the voter to remove, in this order. Ties go to the last voter in the list.
 *
 * 1. The voter that has been missing longest, because the others may come back and be needed.
 * 2. A present voter that has not stored what was committed. Its disk may be hung without any peer
 *    knowing yet, and a majority stored the entry without it.
 * 3. The voter that was heard least recently. It may have just died, and when three voters shrink
 *    to two, both are needed.
 */
function leastNeeded(voters: readonly Voter[]): Voter | undefined {
  const missing = voters.filter(({ isPresent }) => !isPresent)
  if (missing.length > 0) return lowest(missing, ({ goneSince }) => goneSince)
  const idle = voters.filter(({ isStoring }) => !isStoring)
  return lowest(idle.length > 0 ? idle : voters, ({ heardAt }) => heardAt)
}

/**
 * Like `leastNeeded`, but among healthy voters the lowest priority goes first. Returns undefined if
 * the choice is about to get the leadership. The next leader then chooses.
 */
function leastPreferred(voters: readonly Voter[]): Voter | undefined {
  const least = Math.min(...voters.map(({ priority = 0 }) => priority))
  const areHealthy = voters.every(isHealthy)
  const choice = leastNeeded(voters.filter(({ priority = 0 }) => !areHealthy || priority === least))
  return choice?.isPreferred ? undefined : choice
}

function isHealthy({ isPresent, isStoring, isFull }: Voter): boolean {
  return isPresent && isStoring && !isFull
}

function lowest(voters: readonly Voter[], instantOf: (voter: Voter) => Instant): Voter | undefined {
  const least = Math.min(...voters.map(instantOf))
  return voters.findLast((voter) => instantOf(voter) === least)
}
