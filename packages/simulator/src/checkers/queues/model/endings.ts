/** The model's rules for the end of an attempt. */
import type { Ending, Item, QueueCode } from '@quorate/replicated-state'
import { notHeld, succeed } from './puts.ts'
import { type ModelQueue, sizeOfError } from './queue.ts'

export interface Caller {
  readonly consumer: string
  readonly now: number
  readonly revision: number
  readonly fits: (bytes: number) => boolean
}

export function report(queue: ModelQueue, ending: Ending, caller: Caller): QueueCode {
  const item = queue.withNumber(ending.item)
  if (item === undefined) return 'missing'
  if (item.holder === caller.consumer && item.claim === ending.claim)
    return reportOfHolder(queue, item, ending, caller)
  const corrected = item.suspicion > 0 ? afterLateReport(queue, item, ending, caller) : undefined
  if (corrected === undefined) return 'missing'
  queue.swap(item, corrected)
  return 'done'
}

/** Ends an attempt that has no result. */
export function giveBack(queue: ModelQueue, item: Item): void {
  const crash = item.isCounted && {
    error: `the worker crashed, stopped or lost its session during attempt ${item.attempts}`,
    suspicion: item.suspicion + 1,
    crashes: item.crashes + 1,
  }
  const back: Item = { ...item, ...crash, ...notHeld, state: 'waiting' }
  finish(queue, item, hasLostSchedule(queue, item) ? undefined : back)
}

/** The workload's own ids never look like generated ones. */
export function asFailed(queue: ModelQueue, item: Item, error: string, time: number): Item {
  const position = queue.draw()
  const name = item.id === undefined && { id: `quorate-${position}`, isIdGenerated: true }
  const flags = { keepsPlace: false, isTried: true }
  return { ...item, ...notHeld, ...name, ...flags, state: 'failed', position, error, time }
}

function reportOfHolder(queue: ModelQueue, item: Item, ending: Ending, caller: Caller): QueueCode {
  switch (ending.type) {
    case 'explain':
      return 'missing'
    case 'complete':
      finish(queue, item, undefined)
      break
    case 'release':
      giveBack(queue, item)
      break
    case 'refund':
      if (item.isCounted)
        queue.swap(item, { ...item, isCounted: false, attempts: item.attempts - 1 })
      break
    default: {
      const answered = { ...item, suspicion: 0, crashes: 0 }
      let next = asFailed(queue, answered, errorOf(ending, caller), caller.now)
      if (ending.type === 'back-off' && !hasLostSchedule(queue, item)) {
        const place = item.group !== undefined && { keepsPlace: true, position: item.position }
        next = { ...next, ...place, state: 'delayed', time: ending.dueAt }
      }
      finish(queue, item, next)
    }
  }
  return 'done'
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

function finish(queue: ModelQueue, item: Item, next: Item | undefined): void {
  queue.swap(item, item.successor ? succeed(next, item.successor) : next)
}

function hasLostSchedule(queue: ModelQueue, item: Item): boolean {
  return item.at !== undefined && !queue.schedules.has(item.id as string)
}

function errorOf({ error }: { readonly error: string }, caller: Caller): string {
  return caller.fits(sizeOfError(error)) ? error : error.slice(0, 100)
}
