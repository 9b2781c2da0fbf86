/**
 * Moves the voter set toward `wantedVoters`. At each review, the `voterRules` give the leader the next
 * change: adding or removing one voter. It never proposes a change after which the remaining
 * reliable voters would not be a majority. Those voters may have just died, so the leader waits for
 * a new acknowledgement from them before it proposes.
 */
import {
  type Instant,
  majority,
  type PeerId,
  safetyPeriodOf,
  type Term,
  type Timing,
} from '@quorate/kernel'
import { ReviewSchedule } from './review-schedule.ts'
import {
  type FleetRules,
  type Proposal,
  type Review,
  voterRules,
  wantedWith,
} from './voter-rules.ts'
import type { Voter, VoterPlannerView } from './voter-view.ts'

/**
 * A retiring voter waits two safety periods to be removed (`Shutdown`). The leader may count on
 * it for this many of them, to remove lost voters first and then the retiring voter itself.
 */
const retiringPeriods = 1.5

/** How many safety periods a voter with disk storage gets to come back from a crash. */
const returnPeriods = 6

/** How many it gets to come back from a graceful stop. */
const absencePeriods = 120

/** How many a third peer gets to arrive. Until then two voters keep every write on both. */
const pairPeriods = 2

export class VoterPlanner {
  schedule: ReviewSchedule
  readonly #timing: Timing
  readonly #fleet: FleetRules | undefined
  /** Since when each voter has been missing, and the session that it had then. */
  readonly #missing = new Map<PeerId, { readonly since: Instant; readonly session: number }>()
  /** Since when each voter has been known to be retiring. */
  readonly #retiring = new Map<PeerId, Instant>()
  /** Since when every review has found just two peers; see `isPair`. */
  #pairSince: Instant | undefined
  /** Since when this peer has known no leader; undefined while it knows one. */
  #leaderlessSince: Instant | undefined = Number.NEGATIVE_INFINITY
  /**
   * The end of this peer's last long period without a leader. Before then it may have been cut off
   * itself, and may have seen healthy voters as gone.
   */
  #inTouchSince: Instant = Number.NEGATIVE_INFINITY
  #term: Term | undefined

  constructor({ timing }: { readonly timing: Timing }, fleet?: FleetRules) {
    this.#timing = timing
    this.#fleet = fleet
    this.schedule = new ReviewSchedule(timing)
  }

  get #periodMs(): number {
    return safetyPeriodOf(this.#timing)
  }

  /** Records the leader, as far as this peer knows. */
  onLeader(leader: PeerId | undefined, now: Instant): void {
    const since = this.#leaderlessSince ?? now
    if (now - since > this.#periodMs) this.#inTouchSince = now
    this.#leaderlessSince = leader === undefined ? since : undefined
  }

  /** Records the term that this peer leads; undefined if it is not the leader. */
  onLeadership(term: Term | undefined, now: Instant): void {
    if (term === this.#term) return
    this.#term = term
    this.schedule = new ReviewSchedule(this.#timing)
    if (term !== undefined) this.schedule.postpone(now)
    this.#pairSince = undefined
    this.#missing.clear()
    this.#retiring.clear()
  }

  /** Returns the next voter set; undefined if no change is needed or possible yet. */
  review(view: VoterPlannerView, now: Instant): readonly PeerId[] | undefined {
    const { schedule } = this
    const askedBefore = schedule.asksSince
    const review = this.#start(view, now)
    const { isSole, asksSince: since = now } = schedule
    let next: Proposal
    for (const rule of [...(this.#fleet?.rules ?? []), ...voterRules]) next ??= rule(review)
    if (next === 'wait' || (next && schedule.isExtra && isPremature(next, view))) next = undefined
    const staying = view.voters.filter((voter) => this.#stays(voter, now) || voter.id === view.self)
    schedule.asksSince = undefined
    if (next === undefined || !view.isFree) {
      // A distant learner appears absent between two heartbeats, and its answer may still arrive.
      if (isSole && askedBefore === since) schedule.asksSince = since
      return undefined
    }
    // A new voter may already be gone unnoticed, so the others must form a majority without it.
    const left = staying.filter(({ id }) => next.includes(id))
    const needed = majority(next.length)
    if (!isSole && left.length < needed) return undefined
    // A sole voter that added a dead learner could commit nothing, not even that voter's removal.
    // A voter that lost power looks present for a while. If the new majority needed it, the change
    // would stop a cluster that still works.
    const isConfirmed = isSole
      ? review.electable.every(({ id, heardAt }) => !next.includes(id) || heardAt >= since)
      : left.filter(({ id, heardAt }) => id === view.self || heardAt >= since).length >= needed
    if (!isConfirmed) {
      schedule.asksSince = since
      return undefined
    }
    if (!isSole) schedule.isUrgent = left.filter(({ isRetiring }) => !isRetiring).length < needed
    if (!schedule.isHurried(now)) return next
    // The voters get a whole interval to store this change before a regular review judges them.
    schedule.postpone(now)
    schedule.hurry(now)
    return next
  }

  #start(view: VoterPlannerView, now: Instant): Review {
    const { self, voters } = view
    const committed = this.schedule.start(view, now) ?? Number.POSITIVE_INFINITY
    const electable = view.learners.filter(({ stored }) => stored >= committed)
    const keepsUp = (learner?: PeerId) => electable.some(({ id }) => id === learner)
    const ids = voters.map(({ id }) => id)
    const others = voters.filter(({ id }) => id !== self)
    const isSelfRetiring = voters.some(({ id, isRetiring }) => id === self && isRetiring)
    const heedsPriority = !isSelfRetiring && wantedWith(view.learners, view).required.length === 0
    const claimant = heedsPriority ? view.claimants?.find(keepsUp) : undefined
    const peers = { ...view, ids, others, electable, claimant, isSelfRetiring, heedsPriority, now }
    const isHastened = (id: PeerId) => claimant !== undefined || !!this.#fleet?.hastens(id, peers)
    this.#pairSince = isPair(view) ? (this.#pairSince ?? now) : undefined
    return {
      ...peers,
      lost: others.filter((voter) => this.#isLost(voter, isHastened(voter.id), now)),
      firstToAdd: [claimant, this.#fleet?.substitute(now)].find(keepsUp),
      size: wantedWith(electable, view).size,
      isFirst: this.schedule.committedBefore === undefined,
      staysPair: now - (this.#pairSince ?? now) >= pairPeriods * this.#periodMs,
    }
  }

  /** Whether the voter can be counted on to store the next entries. */
  #stays(voter: Voter, now: Instant): boolean {
    const { id, isPresent, isFull } = voter
    const isRetiring = voter.isRetiring && voter.isOnlyMarked !== true
    const since = this.#retiring.get(id) ?? now
    if (isRetiring) this.#retiring.set(id, since)
    return isPresent && !isFull && (!isRetiring || now - since < retiringPeriods * this.#periodMs)
  }

  /**
   * Whether the voter has been missing too long to be expected back. Time under earlier leaders
   * counts, or a series of short terms would never replace any voter. But one period must fall in
   * the current term, because the voter may have just come back. A voter that opens a session is
   * back too, and `ready()` at other peers counts on it from then on.
   * With `isHastened`, the voter gets one period at most.
   */
  #isLost(voter: Voter, isHastened: boolean, now: Instant): boolean {
    if (voter.isPresent) {
      this.#missing.delete(voter.id)
      return false
    }
    const { session = 0 } = voter
    const known = this.#missing.get(voter.id)
    const missing = known === undefined || session > known.session ? { since: now, session } : known
    this.#missing.set(voter.id, missing)
    const { since } = missing
    const expectedMs = expectedPeriods(voter) * this.#periodMs
    if (now - since < Math.min(expectedMs, this.#periodMs)) return false
    const goneSince = Math.max(voter.goneSince, this.#inTouchSince)
    return isHastened || now - Math.min(since, goneSince) >= expectedMs
  }
}

/** Whether two voters are present, and no other peer that could vote. */
function isPair({ voters, learners, mayBePair = false }: VoterPlannerView): boolean {
  const present = voters.filter(({ isPresent }) => isPresent)
  return mayBePair && present.length === 2 && learners.length === 0
}

/**
 * Whether a change must be left to a regular review. Right after a change or an election, a voter
 * that has not answered may only be slower than the others, and so may a replacement.
 */
function isPremature(next: readonly PeerId[], { self, voters }: VoterPlannerView): boolean {
  const toleranceOf = ({ length }: readonly unknown[]) => length - majority(length)
  const isAwaited = ({ id, isPresent, isStoring, goneSince, hasCrashed }: Voter) =>
    id !== self && !(isPresent && isStoring) && !hasCrashed && !Number.isFinite(goneSince)
  return toleranceOf(next) < toleranceOf(voters) || voters.some(isAwaited)
}

/** For how many safety periods a missing voter may still come back with its state. */
function expectedPeriods({ isDurable, hasLeft, hasCrashed }: Voter): number {
  if (isDurable) return hasLeft ? absencePeriods : returnPeriods
  return hasLeft || hasCrashed ? 0 : 1
}
