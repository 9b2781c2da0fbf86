/** The rules for the end of an attempt. */
import type { Ending, QueueCode } from './operation.ts'
import { replaced } from './puts.ts'
import type { Fits, Queue } from './queue.ts'
import { bytesOfError, freeErrorLength, type Item } from './records.ts'
import { noteAttempt, scheduleOfRun, timeOfRun, withRuns } from './runs.ts'
import { isOrphan, resumeDate, updated } from './schedules.ts'

export interface Reporter {
  /** The key of the consumer that reports. */
  readonly holder: string
  readonly now: number
  readonly fits: Fits
  /** Gets an item that has failed for good, and that its successor has replaced at once. */
  readonly onReplaced: (failure: Item) => void
}

/** The claim's revision is never used again, so a report has no effect once the item is lost. */
export function holds(holder: string, item: Item, ending: Ending): boolean {
  return item.claim === ending.claim && item.holder === holder
}

export function endsAttempt({ type }: Ending): boolean {
  return type !== 'refund' && type !== 'explain'
}

export function applyEnding(queue: Queue, ending: Ending, reporter: Reporter): QueueCode {
  const item = queue.items.get(ending.item)
  if (item === undefined) return 'missing'
  if (!holds(reporter.holder, item, ending)) return correct(queue, item, ending, reporter)
  if (item.isCancelled) {
    if (endsAttempt(ending)) end(queue, item, undefined)
    return 'cancelled'
  }
  const { fits } = reporter
  if (ending.type === 'complete' || ending.type === 'discard') {
    const outcome = ending.type === 'complete' ? 'succeeded' : 'skipped'
    const isNoted = ending.type === 'complete' || (item.at !== undefined && item.attempts === 1)
    if (isNoted) noteAttempt(queue, item, { ...ending, outcome, error: undefined }, fits)
    end(queue, item, undefined)
  } else if (ending.type === 'release') release(queue, item, reporter, ending)
  else if (ending.type === 'postpone') postpone(queue, item, ending.dueAt)
  else if (ending.type === 'refund') {
    const attempts = item.attempts - Number(item.isCounted && !ending.keepsAttempt)
    queue.change(item, { ...item, attempts, isCounted: false })
  } else if (ending.type === 'explain') return 'missing'
  else {
    noteAttempt(queue, item, { ...ending, outcome: 'failed' }, fits)
    const error = storable(ending.error, reporter)
    const isCrash = ending.type === 'back-off' && ending.isCrash && !queue.hasFormerRules
    const counts = { crashes: isCrash ? item.crashes + 1 : 0, suspicion: 0 }
    const failure = { ...failed(queue, item, error, reporter.now), ...counts }
    if (ending.type === 'fail' || isOrphan(queue, item)) end(queue, item, failure)
    else {
      const keepsPlace = item.group !== undefined && !queue.isOfFormerScheduler
      const position = keepsPlace ? item.position : failure.position
      end(queue, item, { ...failure, state: 'delayed', time: ending.dueAt, position, keepsPlace })
    }
    const isForGood = ending.type === 'fail' || (isCrash && item.deadLetter !== undefined)
    if (isForGood && item.successor !== undefined) reporter.onReplaced(failure)
  }
  return 'done'
}

/** Returns an active item to its place. Without an `ending`, its session has ended. */
export function release(
  queue: Queue,
  item: Item,
  { fits, onReplaced }: Pick<Reporter, 'fits' | 'onReplaced'>,
  ending?: Ending & { type: 'release' },
): void {
  if (item.isCancelled) return end(queue, item, undefined)
  if (ending === undefined || ending.error || item.isCounted) {
    const peer = queue.consumers.get(item.holder ?? '')?.name ?? 'the worker'
    const error = ending?.error || `${peer} stopped or lost its session during the run`
    noteAttempt(queue, item, { ...ending, outcome: 'interrupted', error }, fits)
  }
  const waiting: Item = { ...item, ...unheld, state: 'waiting' }
  if (isOrphan(queue, item)) return end(queue, item, undefined)
  if (!item.isCounted) return end(queue, item, waiting)
  const error = `the worker crashed, stopped or lost its session during attempt ${item.attempts}`
  end(queue, item, { ...waiting, crashes: item.crashes + 1, suspicion: item.suspicion + 1, error })
  if (item.deadLetter !== undefined && item.successor !== undefined) onReplaced({ ...item, error })
}

function postpone(queue: Queue, item: Item, dueAt: number): void {
  const { successor } = item
  const counts =
    successor?.ifExists === 'replace'
      ? { attempts: 0, takes: 0, error: undefined }
      : { attempts: item.attempts - Number(item.isCounted) }
  const wait = { state: 'delayed', time: dueAt, isPostponed: true } as const
  const delayed = { ...item, ...unheld, ...counts, ...wait, crashes: 0, suspicion: 0 }
  // Any successor inherits the place and the wait, as a default put does.
  const heir = successor && ({ ...successor, ifExists: 'replace-tried' } as const)
  end(queue, item, isOrphan(queue, item) ? undefined : delayed, heir)
}

/** The item after its last attempt. */
export function failed(queue: Queue, item: Item, error: string, now: number): Item {
  const position = queue.nextNumber()
  const id = item.id ?? queue.generateId(position)
  const named = { id, isIdGenerated: item.isIdGenerated || item.id === undefined }
  const place = {
    state: 'failed',
    time: now,
    position,
    keepsPlace: false,
    isParked: false,
  } as const
  return { ...item, ...unheld, ...named, ...place, error, isTried: true }
}

const unheld = {
  holder: undefined,
  isCounted: false,
  isStarting: false,
  isStartingInTotal: false,
  deadLetter: undefined,
  successor: undefined,
}

/** Ends the hold on an active item, which becomes `next` unless a successor replaces that. */
export function end(
  queue: Queue,
  item: Item,
  next: Item | undefined,
  successor = item.successor,
): void {
  queue.noteStart(item)
  const after = successor === undefined ? next : replaced(queue, next, successor)
  queue.change(item, after && updated(queue, after))
  resumeDate(queue, item)
  if (queue.parked.size === 0 || item.id === undefined) return
  for (const twin of [queue.ids.get(item.id), queue.occurrences.get(item.id)])
    if (twin?.isParked) queue.change(twin, { ...twin, isParked: false })
}

/** A scheduled job that has finished after the end of its session is not repeated. */
function completeLate(queue: Queue, item: Item, ending: Ending, fits: Fits): QueueCode {
  const schedule = scheduleOfRun(queue, item)
  const isUnclaimed = item.claim === ending.claim && item.holder === undefined && item.attempts > 0
  if (!schedule?.isTied || !isUnclaimed) return 'missing'
  const success = {
    outcome: 'succeeded',
    error: undefined,
    durationMs: ending.durationMs ?? 0,
  } as const
  const runs = (schedule.runs ?? []).map((run) =>
    run.at === timeOfRun(item) && run.attempt === item.attempts ? { ...run, ...success } : run,
  )
  queue.setSchedule(schedule.id, withRuns(schedule, runs, fits))
  queue.change(item, undefined)
  return 'done'
}

/** Applies what a worker knows about a crash that it has survived. */
function correct(queue: Queue, item: Item, ending: Ending, reporter: Reporter): QueueCode {
  if (ending.type === 'complete') return completeLate(queue, item, ending, reporter.fits)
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
    const attempts = Math.max(Number(item.isCounted), item.attempts - Number(!ending.keepsAttempt))
    Object.assign(refunded, { attempts, crashes: item.crashes - 1, error: undefined })
  }
  if (item.state === 'failed' && item.crashes > 0 && !isOrphan(queue, item))
    Object.assign(refunded, { state: 'waiting', time: reporter.now, position: queue.nextNumber() })
  queue.change(item, refunded)
  return 'done'
}

function storable(error: string, { fits }: Reporter): string {
  return fits(bytesOfError(error)) ? error : error.slice(0, freeErrorLength).toWellFormed()
}
