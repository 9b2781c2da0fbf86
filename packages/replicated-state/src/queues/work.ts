/** Applies a consumer's `work` action. The state machine chooses the items, so claims never conflict. */
import type { LogTime } from '../log/entry.ts'
import { applyEnding, failed, type Reporter } from './endings.ts'
import type { Group } from './group.ts'
import {
  type Claim,
  type Listing,
  maxQueueBatch,
  type QueueOutcome,
  type WorkAction,
} from './operation.ts'
import { promote } from './puts.ts'
import type { Queue } from './queue.ts'
import {
  type Consumer,
  type Item,
  isSuspect,
  keyOfConsumer,
  type Rate,
  type Total,
} from './records.ts'
import { deleteSpent, occur } from './schedules.ts'

export interface WorkContext extends Pick<Reporter, 'fits' | 'onReplaced'> {
  readonly session: number
  /** The revision of this operation. */
  readonly revision: number
  readonly time: LogTime
  /** Has the positions of the completions whose steps have failed. */
  readonly refusals: ReadonlyMap<number, unknown> | undefined
}

export function work(queue: Queue, action: WorkAction, context: WorkContext): QueueOutcome {
  const { session, revision, time, fits, refusals, onReplaced } = context
  const { now, claim } = action
  const holder = keyOfConsumer({ session, number: action.consumer })
  let consumer = consumerOf(queue, session, action.consumer, action.listing)
  noteStarts(queue, holder, action.startedThrough)
  // Occurrences go first: one that fell due during a run is skipped, even if that run ends here.
  const codes = action.occurrences.map((occurrence) => {
    const { at } = occurrence
    if (at !== undefined && action.isClockConfirmed && !queue.hasFormerRules)
      promote(queue, Math.min(at, now))
    return occur(queue, occurrence, revision, fits)
  })
  const reporter = { holder, now, fits, onReplaced }
  for (const [i, ending] of action.endings.entries())
    codes.push(refusals?.has(i) ? 'refused' : applyEnding(queue, ending, reporter))
  const ungrouped = queue.groups.get(undefined)
  const rate = raisedRate(ungrouped?.rate, claim?.total?.rate)
  if (rate !== undefined) queue.groups.update(Object.assign(ungrouped as Group, { rate }))
  queue.expireStarts(time)
  if (action.isClockConfirmed) promote(queue, now)
  if (action.isClockConfirmed) deleteSpent(queue, now)
  const outcome = { codes, claimed: [], dropped: [] }
  if (consumer === undefined) return outcome
  if (claim !== undefined && !queue.isPaused)
    claimItems(queue, claim, { holder, now, revision, deadLetter: action.deadLetter }, outcome)
  if (outcome.claimed.length > 0) consumer = { ...consumer, turn: queue.nextNumber() }
  queue.setConsumer(consumer)
  return outcome
}

export function list(queue: Queue, session: number, listing: Listing): void {
  const consumer = consumerOf(queue, session, listing.number, listing)
  if (consumer !== undefined) queue.setConsumer(consumer)
}

/** Whether a claim may start this suspect, as far as its group and its id are concerned. */
export function mayResume(queue: Queue, item: Item, groupConcurrency: number): boolean {
  const group = queue.groups.get(item.group) as Group
  return (
    group.active < groupConcurrency && !group.isAtRate && queue.twinOf(item)?.state !== 'active'
  )
}

/**
 * How many more items the limits of the whole queue let start now. The rate of the last start applies,
 * until a claim brings a higher one. Otherwise a mistaken rate would stop the queue for its whole window.
 */
export function startsLeft(queue: Queue, total: Total | undefined): number {
  const { rate = total?.rate, recentStarts = 0 } = queue.groups.get(undefined) ?? {}
  const slots = (total?.concurrency ?? Number.POSITIVE_INFINITY) - queue.active
  const isLimited = rate !== undefined && raisedRate(rate, total?.rate) === undefined
  return Math.max(0, isLimited ? Math.min(slots, rate.count - recentStarts) : slots)
}

/** Whether a claim with this total would let items without a group start again. */
export function liftsRate(queue: Queue, total: Total | undefined): boolean {
  const group = queue.groups.get(undefined)
  return group?.isAtRate === true && group.line.size > 0 && !!raisedRate(group.rate, total?.rate)
}

/**
 * Returns `wanted` if it allows more starts in the long run, or as many in larger bursts. Only a start
 * lowers the queue's rate, so two claims cannot change it back and forth without work.
 */
export function raisedRate(old: Rate | undefined, wanted: Rate | undefined): Rate | undefined {
  if (!old || !wanted) return undefined
  const lead = wanted.count * old.perMs - old.count * wanted.perMs || wanted.count - old.count
  return lead > 0 ? wanted : undefined
}

function consumerOf(
  queue: Queue,
  session: number,
  number: number,
  listing: WorkAction['listing'],
): Consumer | undefined {
  const known = queue.consumers.get(keyOfConsumer({ session, number }))
  if (listing === undefined || (!known && queue.refusesConsumers)) return known
  const { about, name, concurrency } = listing
  return { session, number, about, name, concurrency, turn: known?.turn ?? queue.nextNumber() }
}

function noteStarts(queue: Queue, holder: string, through: number): void {
  if (through === 0) return
  for (const number of [...(queue.held.get(holder) ?? [])]) {
    const item = queue.items.get(number) as Item
    if (!(item.isStarting || item.isStartingInTotal) || item.claim > through) continue
    queue.noteStart(item)
    queue.change(item, { ...item, isStarting: false, isStartingInTotal: false })
  }
}

interface Claimant {
  readonly holder: string
  readonly now: number
  readonly revision: number
  readonly deadLetter: string | undefined
}

function claimItems(
  queue: Queue,
  claim: Claim,
  claimant: Claimant,
  { claimed, dropped }: { readonly claimed: number[]; readonly dropped: number[] },
): void {
  const { count, groupConcurrency } = claim
  const mayStart = () => claimed.length < count && startsLeft(queue, claim.total) > 0
  const tryItem = (item: Item) => {
    const error = exhaustionOf(item, claim)
    if (error !== undefined) {
      queue.change(item, failed(queue, item, error, claimant.now))
      dropped.push(item.number)
    } else if (mayStart()) {
      start(queue, item, claim, claimant)
      claimed.push(item.number)
    }
  }
  for (const number of claim.admits) {
    const item = queue.items.get(number)
    if (item && isSuspect(item) && mayResume(queue, item, groupConcurrency)) tryItem(item)
  }
  for (let left = count + maxQueueBatch; left > 0 && mayStart(); left--) {
    const item = queue.groups.next(groupConcurrency)?.line.first
    if (item === undefined) return
    // It has inherited a crash from the item that it replaced, and now waits as that one would.
    if (item.suspicion > 0) queue.change(item, { ...item, keepsPlace: true })
    else if (queue.twinOf(item)?.state === 'active') queue.change(item, { ...item, isParked: true })
    else tryItem(item)
  }
}

/** Why the item gets no further attempt; undefined if it does. */
function exhaustionOf(
  { attempts, crashes, error, isFresh }: Item,
  { limits }: Claim,
): string | undefined {
  if (limits === undefined || isFresh) return undefined
  const cause = error ?? `attempt ${attempts} failed on a worker that allows more attempts`
  if (attempts >= limits.attempts) return cause
  if (crashes < limits.maxCrashes) return undefined
  const limit = `the item has reached maxCrashes: ${limits.maxCrashes}`
  return error === undefined ? limit : `${error}; ${limit}`
}

function start(queue: Queue, item: Item, claim: Claim, claimant: Claimant): void {
  const { holder, now, revision, deadLetter } = claimant
  const group = queue.groups.get(item.group) as Group
  const { limits } = claim
  const isCounted = limits !== undefined
  const isLast =
    limits && (item.attempts + 1 >= limits.attempts || item.crashes + 1 >= limits.maxCrashes)
  group.turn = queue.nextNumber()
  // A start without a rate does not count, or a busy group would keep a dropped rate for ever.
  const isStarting = group.name !== undefined && claim.rate !== undefined
  if (isStarting) group.rate = claim.rate
  const totalRate = claim.total?.rate
  if (totalRate !== undefined) queue.groupOf(undefined).rate = totalRate
  queue.change(item, {
    ...item,
    state: 'active',
    time: now,
    // A new value may have inherited counts that are at their limits. This is then its last attempt.
    attempts: limits ? Math.min(item.attempts + 1, limits.attempts) : item.attempts,
    crashes: limits ? Math.min(item.crashes, limits.maxCrashes - 1) : item.crashes,
    isFresh: item.isFresh && !isCounted,
    takes: item.takes + Number(!isCounted),
    isTried: true,
    keepsPlace: true,
    claim: revision,
    holder,
    isCounted,
    isStarting,
    isStartingInTotal: totalRate !== undefined,
    deadLetter: isLast ? deadLetter : undefined,
  })
}
