/** Applies a consumer's `work` action. The state machine chooses the items, so claims never conflict. */
import type { LogTime } from '../log/entry.ts'
import { applyEnding, failed, type Reporter } from './endings.ts'
import type { Group } from './group.ts'
import { type Claim, maxQueueBatch, type QueueOutcome, type WorkAction } from './operation.ts'
import { occur } from './puts.ts'
import type { Queue } from './queue.ts'
import { type Consumer, type Item, isSuspect, keyOfConsumer } from './records.ts'

export interface WorkContext {
  readonly session: number
  /** The revision of this operation. */
  readonly revision: number
  readonly time: LogTime
  readonly fits: Reporter['fits']
}

export function work(queue: Queue, action: WorkAction, context: WorkContext): QueueOutcome {
  const { session, revision, time, fits } = context
  const { now, claim } = action
  const holder = keyOfConsumer({ session, number: action.consumer })
  let consumer = consumerOf(queue, action, session, holder)
  noteStarts(queue, holder, action.startedThrough)
  // Occurrences go first: one that fell due during a run is skipped, even if that run ends here.
  const codes = action.occurrences.map((occurrence) => occur(queue, occurrence, revision))
  const reporter = { holder, now, fits }
  for (const ending of action.endings) codes.push(applyEnding(queue, ending, reporter))
  queue.expireStarts(time)
  if (action.isClockConfirmed) promote(queue, now)
  const outcome = { codes, claimed: [], dropped: [] }
  if (consumer === undefined) return outcome
  if (claim !== undefined && !queue.isPaused)
    claimItems(queue, claim, { holder, now, revision }, outcome)
  if (outcome.claimed.length > 0) consumer = { ...consumer, turn: queue.nextNumber() }
  queue.setConsumer(consumer)
  return outcome
}

/** Whether a claim may start this suspect, as far as its group is concerned. */
export function mayResume(queue: Queue, item: Item, groupConcurrency: number): boolean {
  const group = queue.groups.get(item.group) as Group
  return group.active < groupConcurrency && !group.isAtRate
}

function consumerOf(
  queue: Queue,
  { consumer: number, listing }: WorkAction,
  session: number,
  key: string,
): Consumer | undefined {
  const known = queue.consumers.get(key)
  if (listing === undefined || (!known && queue.refusesConsumers)) return known
  const { about, concurrency } = listing
  return { session, number, about, concurrency, turn: known?.turn ?? queue.nextNumber() }
}

function noteStarts(queue: Queue, holder: string, through: number): void {
  if (through === 0) return
  for (const number of [...(queue.held.get(holder) ?? [])]) {
    const item = queue.items.get(number) as Item
    if (!item.isStarting || item.claim > through) continue
    queue.noteStart(item)
    queue.change(item, { ...item, isStarting: false })
  }
}

function promote(queue: Queue, now: number): void {
  for (let left = maxQueueBatch; left > 0; left--) {
    const item = queue.delayed.first
    if (item === undefined || item.time > now) return
    const position = item.keepsPlace ? item.position : queue.nextNumber()
    queue.change(item, { ...item, state: 'waiting', position })
  }
}

interface Claimant {
  readonly holder: string
  readonly now: number
  readonly revision: number
}

function claimItems(
  queue: Queue,
  claim: Claim,
  claimant: Claimant,
  { claimed, dropped }: { readonly claimed: number[]; readonly dropped: number[] },
): void {
  const { count, groupConcurrency } = claim
  const tryItem = (item: Item) => {
    const error = exhaustionOf(item, claim)
    if (error !== undefined) {
      queue.change(item, failed(queue, item, error, claimant.now))
      dropped.push(item.number)
    } else if (claimed.length < count) {
      start(queue, item, claim, claimant)
      claimed.push(item.number)
    }
  }
  for (const number of claim.admits) {
    const item = queue.items.get(number)
    if (item && isSuspect(item) && mayResume(queue, item, groupConcurrency)) tryItem(item)
  }
  for (let left = count + maxQueueBatch; left > 0 && claimed.length < count; left--) {
    const item = queue.groups.next(groupConcurrency)?.line.first
    if (item === undefined) return
    // It has inherited a crash from the item that it replaced, and now waits as that one would.
    if (item.suspicion > 0) queue.change(item, { ...item, keepsPlace: true })
    else tryItem(item)
  }
}

/** Why the item gets no further attempt; undefined if it does. */
function exhaustionOf({ attempts, crashes, error }: Item, { limits }: Claim): string | undefined {
  if (limits === undefined) return undefined
  const cause = error ?? `attempt ${attempts} failed on a worker that allows more attempts`
  if (attempts >= limits.attempts) return cause
  if (crashes < limits.maxCrashes) return undefined
  const limit = `the item has reached maxCrashes: ${limits.maxCrashes}`
  return error === undefined ? limit : `${error}; ${limit}`
}

function start(queue: Queue, item: Item, claim: Claim, { holder, now, revision }: Claimant): void {
  const group = queue.groups.get(item.group) as Group
  const isCounted = claim.limits !== undefined
  group.turn = queue.nextNumber()
  // A start without a rate does not count, or a busy group would keep a dropped rate for ever.
  const isStarting = group.name !== undefined && claim.rate !== undefined
  if (isStarting) group.rate = claim.rate
  queue.change(item, {
    ...item,
    state: 'active',
    time: now,
    attempts: item.attempts + Number(isCounted),
    takes: item.takes + Number(!isCounted),
    isTried: true,
    keepsPlace: true,
    claim: revision,
    holder,
    isCounted,
    isStarting,
  })
}
