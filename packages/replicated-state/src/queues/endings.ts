/** The rules for the end of an attempt. */
import type { Ending, QueueCode } from './operation.ts'
import { replaced } from './puts.ts'
import type { Queue } from './queue.ts'
import { bytesOfError, freeErrorLength, type Item } from './records.ts'

export interface Reporter {
  /** The key of the consumer that reports. */
  readonly holder: string
  readonly now: number
  /** Whether the store may grow by this much. */
  readonly fits: (bytes: number) => boolean
}

export function applyEnding(queue: Queue, ending: Ending, reporter: Reporter): QueueCode {
  const item = queue.items.get(ending.item)
  if (item === undefined) return 'missing'
  // The claim's revision is never used again, so a report has no effect once the item is lost.
  if (item.claim !== ending.claim || item.holder !== reporter.holder)
    return correct(queue, item, ending, reporter)
  if (ending.type === 'complete') end(queue, item, undefined)
  else if (ending.type === 'release') release(queue, item)
  else if (ending.type === 'refund') {
    const attempts = item.attempts - Number(item.isCounted)
    queue.change(item, { ...item, attempts, isCounted: false })
  } else if (ending.type === 'explain') return 'missing'
  else {
    const error = storable(ending.error, reporter)
    const failure = { ...failed(queue, item, error, reporter.now), crashes: 0, suspicion: 0 }
    if (ending.type === 'fail' || isOrphan(queue, item)) end(queue, item, failure)
    else {
      const keepsPlace = item.group !== undefined && !queue.isOfScheduler
      const position = keepsPlace ? item.position : failure.position
      end(queue, item, { ...failure, state: 'delayed', time: ending.dueAt, position, keepsPlace })
    }
  }
  return 'done'
}

/** Returns an active item to its place. */
export function release(queue: Queue, item: Item): void {
  const waiting: Item = { ...item, ...unheld, state: 'waiting' }
  if (isOrphan(queue, item)) return end(queue, item, undefined)
  if (!item.isCounted) return end(queue, item, waiting)
  const error = `the worker crashed, stopped or lost its session during attempt ${item.attempts}`
  end(queue, item, { ...waiting, crashes: item.crashes + 1, suspicion: item.suspicion + 1, error })
}

/** The item after its last attempt. */
export function failed(queue: Queue, item: Item, error: string, now: number): Item {
  const position = queue.nextNumber()
  const id = item.id ?? queue.generateId(position)
  const named = { id, isIdGenerated: item.isIdGenerated || item.id === undefined }
  const place = { state: 'failed', time: now, position, keepsPlace: false } as const
  return { ...item, ...unheld, ...named, ...place, error, isTried: true }
}

const unheld = { holder: undefined, isCounted: false, isStarting: false, successor: undefined }

function end(queue: Queue, item: Item, next: Item | undefined): void {
  queue.noteStart(item)
  queue.change(item, item.successor === undefined ? next : replaced(next, item.successor))
}

/** Applies what a worker knows about a crash that it has survived. */
function correct(queue: Queue, item: Item, ending: Ending, reporter: Reporter): QueueCode {
  if (item.suspicion === 0) return 'missing'
  if (ending.type === 'explain' && item.claim === ending.claim && item.holder === undefined) {
    queue.change(item, { ...item, error: storable(ending.error, reporter) })
    return 'done'
  }
  // Under the same claim, only an item that no consumer holds has been counted as crashed.
  const isLost = item.claim > ending.claim || (item.claim === ending.claim && !item.holder)
  if (ending.type !== 'refund' || !isLost) return 'missing'
  // The only attempt of this occurrence has a later claim, so the refund is for an earlier occurrence.
  if (item.at !== undefined && item.attempts === 1 && item.claim > ending.claim) return 'missing'
  const refunded = { ...item, suspicion: item.suspicion - 1 }
  if (item.crashes > 0) {
    const attempts = Math.max(Number(item.isCounted), item.attempts - 1)
    Object.assign(refunded, { attempts, crashes: item.crashes - 1, error: undefined })
  }
  if (item.state === 'failed' && item.crashes > 0 && !isOrphan(queue, item))
    Object.assign(refunded, { state: 'waiting', time: reporter.now, position: queue.nextNumber() })
  queue.change(item, refunded)
  return 'done'
}

/** Whether it is an occurrence of a schedule that has been deleted. It is not tried again. */
function isOrphan(queue: Queue, { at, id }: Item): boolean {
  return at !== undefined && !queue.schedules.has(id ?? '')
}

function storable(error: string, { fits }: Reporter): string {
  return fits(bytesOfError(error)) ? error : error.slice(0, freeErrorLength).toWellFormed()
}
