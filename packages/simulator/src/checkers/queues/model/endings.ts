/** The model's rules for the end of an attempt. */
import { assert } from '@quorate/kernel'
import type { Ending, Item, QueueCode } from '@quorate/replicated-state'
import { notHeld, succeed } from './puts.ts'
import { type ModelQueue, sizeOfError } from './queue.ts'
import { afterOccurrence, corrected, hasLostSchedule, remember } from './schedules.ts'

export interface Caller {
  readonly consumer: string
  readonly now: number
  readonly revision: number
  readonly deadLetter: string | undefined
  readonly fits: (bytes: number) => boolean
  /** Gets the value that has failed for good beside a later put of its id. */
  readonly onReplaced: (failed: Item) => void
}

export function report(queue: ModelQueue, ending: Ending, caller: Caller): QueueCode {
  const item = queue.withNumber(ending.item)
  if (item === undefined) return 'missing'
  if (item.holder === caller.consumer && item.claim === ending.claim)
    return reportOfHolder(queue, item, ending, caller)
  const late = item.suspicion > 0 ? afterLateReport(queue, item, ending, caller) : undefined
  if (late === undefined) return 'missing'
  queue.swap(item, late)
  return 'done'
}

/** Ends an attempt that has no result. */
export function giveBack(
  queue: ModelQueue,
  item: Item,
  { fits, onReplaced }: Pick<Caller, 'fits' | 'onReplaced'>,
  isLost = false,
): void {
  if (item.isCancelled) return finish(queue, item, undefined)
  const error = 'the worker stopped or lost its session during the run'
  if (isLost || item.isCounted) remember(queue, item, { outcome: 'interrupted', error }, fits)
  const crash = item.isCounted && {
    error: `the worker crashed, stopped or lost its session during attempt ${item.attempts}`,
    suspicion: item.suspicion + 1,
    crashes: item.crashes + 1,
  }
  const back: Item = { ...item, ...crash, ...notHeld, state: 'waiting' }
  finish(queue, item, hasLostSchedule(queue, item) ? undefined : back)
  if (crash && item.successor && item.deadLetter) onReplaced({ ...item, error: crash.error })
}

/** The workload's own ids never look like generated ones. */
export function asFailed(queue: ModelQueue, item: Item, error: string, time: number): Item {
  const position = queue.draw()
  const name = item.id === undefined && { id: `quorate-${position}`, isIdGenerated: true }
  const flags = { keepsPlace: false, isTried: true, isParked: false }
  return { ...item, ...notHeld, ...name, ...flags, state: 'failed', position, error, time }
}

function reportOfHolder(queue: ModelQueue, item: Item, ending: Ending, caller: Caller): QueueCode {
  if (item.isCancelled) {
    if (ending.type !== 'refund' && ending.type !== 'explain') finish(queue, item, undefined)
    return 'cancelled'
  }
  switch (ending.type) {
    case 'postpone':
      putOff(queue, item, ending.dueAt)
      break
    case 'explain':
      return 'missing'
    case 'discard':
      return assert(false, 'only a scheduler discards an item') as never
    case 'complete':
      remember(queue, item, { outcome: 'succeeded', error: undefined }, caller.fits)
      finish(queue, item, undefined)
      break
    case 'release':
      giveBack(queue, item, caller)
      break
    case 'refund':
      if (item.isCounted)
        queue.swap(item, { ...item, isCounted: false, attempts: item.attempts - 1 })
      break
    default: {
      remember(queue, item, { outcome: 'failed', error: ending.error }, caller.fits)
      const isCrash = queue.isNew && ending.type === 'back-off' && ending.isCrash
      const answered = { ...item, suspicion: 0, crashes: isCrash ? item.crashes + 1 : 0 }
      let next = asFailed(queue, answered, errorOf(ending, caller), caller.now)
      if (ending.type === 'back-off' && !hasLostSchedule(queue, item)) {
        const place = item.group !== undefined && { keepsPlace: true, position: item.position }
        next = { ...next, ...place, state: 'delayed', time: ending.dueAt }
      }
      finish(queue, item, next)
      if (item.successor && (ending.type === 'fail' || (isCrash && item.deadLetter)))
        caller.onReplaced({ ...next, time: caller.now })
    }
  }
  return 'done'
}

function putOff(queue: ModelQueue, item: Item, time: number): void {
  const { successor } = item
  let next: Item = { ...item, ...notHeld, state: 'delayed', time, isPostponed: true }
  next = { ...next, crashes: 0, suspicion: 0, attempts: item.attempts - (item.isCounted ? 1 : 0) }
  if (successor?.ifExists === 'replace') next = { ...next, attempts: 0, takes: 0, error: undefined }
  const heir = successor && ({ ...successor, ifExists: 'replace-tried' } as const)
  finish(queue, item, hasLostSchedule(queue, item) ? undefined : next, heir)
}

/** The crashed item after a report of a former holder; undefined if the report has no effect. */
function afterLateReport(
  queue: ModelQueue,
  item: Item,
  ending: Ending,
  caller: Caller,
): Item | undefined {
  const isUnclaimedSince = item.claim === ending.claim && item.state !== 'active'
  if (ending.type === 'explain' && isUnclaimedSince)
    return { ...item, error: errorOf(ending, caller) }
  if (ending.type !== 'refund' || !(isUnclaimedSince || item.claim > ending.claim)) return undefined
  if (item.at !== undefined && item.attempts === 1 && !isUnclaimedSince) return undefined
  const cleared = { ...item, suspicion: item.suspicion - 1 }
  if (item.crashes === 0) return cleared
  const attempts = item.attempts > (item.isCounted ? 1 : 0) ? item.attempts - 1 : item.attempts
  const undone = { ...cleared, attempts, error: undefined, crashes: item.crashes - 1 }
  if (item.state !== 'failed' || hasLostSchedule(queue, item)) return undone
  return { ...undone, state: 'waiting', position: queue.draw(), time: caller.now }
}

export function finish(
  queue: ModelQueue,
  item: Item,
  next: Item | undefined,
  heir = item.successor,
): void {
  const after = heir ? succeed(queue, next, heir) : next
  queue.swap(item, after && corrected(queue, after))
  afterOccurrence(queue, item)
  for (const other of queue.items)
    if (other.isParked && other.id === item.id) queue.swap(other, { ...other, isParked: false })
}

function errorOf({ error }: { readonly error: string }, caller: Caller): string {
  return caller.fits(sizeOfError(error)) ? error : error.slice(0, 100)
}
