/**
 * Converts an operation on a queue to and from its wire form. Reading returns undefined for an
 * unknown kind. The numbers are checked when the operation is applied.
 */
import type { Step } from '../kv/step.ts'
import type { Ending, Occurrence, QueueAction, SavedItem, WorkAction } from '../queues/operation.ts'
import {
  ifExistsKinds,
  itemStates,
  type Origin,
  type Put,
  type Run,
  runOutcomes,
  type Schedule,
} from '../queues/records.ts'
import type {
  QueueAction as WireAction,
  QueueEnding as WireEnding,
  QueueItem as WireItem,
  QueueOccurrence as WireOccurrence,
  QueueRun as WireRun,
  QueueSchedule as WireSchedule,
  Step as WireStep,
} from './generated/wire.js'

// Only append to these lists: the log stores the positions.
const actionKinds: readonly QueueAction['type'][] = [
  'put',
  'work',
  'import',
  'retry',
  'remove',
  'trim',
  'clear',
  'pause',
  'set-schedules',
  'delete-schedules',
  'list',
  'cancel',
  'clear-some',
]
const endingKinds: readonly Ending['type'][] = [
  'complete',
  'back-off',
  'fail',
  'release',
  'refund',
  'explain',
  'discard',
  'postpone',
]

export interface StepCodec {
  readonly encode: (steps: readonly Step[]) => WireStep[]
  readonly decode: (steps: WireStep[]) => readonly Step[] | undefined
}

/** The encoder skips the fields that are missing. */
export function wireQueueAction(action: QueueAction, steps: StepCodec): WireAction {
  const wire = { ...action, kind: actionKinds.indexOf(action.type) } as unknown as WireAction
  if (action.type === 'put') wire.items = action.puts.map(wirePut)
  else if (action.type === 'import') wire.items = action.items.map(wirePut)
  else if (action.type === 'work') {
    wire.endings = action.endings.map((ending) => wireEnding(ending, steps))
    wire.occurrences = action.occurrences.map(
      (one) => ({ ...one, skipped: one.skipped && wireRun(one.skipped) }) as WireOccurrence,
    )
  }
  if ('steps' in action) wire.steps = steps.encode(action.steps)
  if (action.type === 'clear-some' && action.state)
    wire.stateKind = itemStates.indexOf(action.state)
  if ('schedules' in action) wire.schedules = action.schedules.map(wireSchedule)
  return wire
}

export function wireSchedule(schedule: Omit<Schedule, 'revision'>): WireSchedule {
  const { runs = [], lastSuccess } = schedule
  return {
    ...schedule,
    runs: runs.map(wireRun),
    lastSuccess: lastSuccess && wireRun(lastSuccess),
  } as WireSchedule
}

function wireRun(run: Run): WireRun {
  return { kind: runOutcomes.indexOf(run.outcome), ...run } as WireRun
}

function readRun(wire: WireRun): Run {
  const { at, kind, error, startedAt, durationMs, peer, attempt, count, isTriggered, next } = wire
  const outcome = runOutcomes[kind] ?? 'failed'
  return { at, outcome, error, startedAt, durationMs, peer, attempt, count, isTriggered, next }
}

export function wirePut(put: Put): WireItem {
  return { kind: ifExistsKinds.indexOf(put.ifExists), ...put } as unknown as WireItem
}

function wireEnding(ending: Ending, steps: StepCodec): WireEnding {
  const wire = { kind: endingKinds.indexOf(ending.type), ...ending } as unknown as WireEnding
  if (ending.type === 'complete' && ending.steps) wire.steps = steps.encode(ending.steps)
  return wire
}

export function readQueueAction(wire: WireAction, codec: StepCodec): QueueAction | undefined {
  const [type, steps] = [actionKinds[wire.kind], codec.decode(wire.steps)]
  if (steps === undefined || wire.items.some(({ kind }) => kind >= ifExistsKinds.length))
    return undefined
  switch (type) {
    case 'put': {
      const { capacity, dueUntil } = wire
      const action = { type, puts: wire.items.map(readPut), capacity, steps }
      return dueUntil === undefined ? action : { ...action, dueUntil }
    }
    case 'list':
      return { type, listings: wire.listings.map((one) => ({ ...one, path: one.path ?? '' })) }
    case 'work':
      return readWork(wire, codec)
    case 'clear-some': {
      const { numbers, group, stateKind, now } = wire
      const state = itemStates[stateKind ?? -1]
      return state || stateKind === undefined ? { type, numbers, group, state, now } : undefined
    }
    case 'import':
      return {
        type,
        isPaused: wire.isPaused,
        ...(wire.mayReplace && { mayReplace: true }),
        schedules: wire.schedules.map(readSchedule),
        items: wire.items.map(readSaved),
        steps,
      }
    case 'retry':
      return { type, ids: wire.ids, now: wire.now }
    case 'remove':
    case 'cancel':
    case 'delete-schedules':
      return { type, ids: wire.ids }
    case 'trim':
      return { type, count: wire.count, until: wire.until }
    case 'pause':
      return { type, isPaused: wire.isPaused }
    case 'set-schedules':
      return { type, schedules: wire.schedules.map(readSchedule) }
    default:
      return type && { type }
  }
}

export function readPut({ value, id, group, priority, kind, time, isDelayed }: WireItem): Put {
  const ifExists = ifExistsKinds[kind] as Put['ifExists']
  return { value, id, group, priority, ifExists, time, isDelayed }
}

function readSaved(wire: WireItem): SavedItem {
  const { at, isIdGenerated, attempts, takes, crashes, error, isFailed, isFresh } = wire
  return {
    ...{ ...readPut(wire), at, isIdGenerated, attempts, takes, crashes, error, isFailed, isFresh },
    ...(wire.isPostponed && { isPostponed: true }),
    ...(wire.origin && { origin: readOrigin(wire) }),
  }
}

export function readOrigin({ origin }: WireItem): Origin | undefined {
  return origin && { path: origin.path, id: origin.id, error: origin.error }
}

export function readSchedule(wire: WireSchedule): Omit<Schedule, 'revision'> {
  const { value, id, group, priority, rule, next, isTied, runs, lastSuccess } = wire
  return {
    ...{ value, id, group, priority, rule, next },
    ...(isTied && { isTied }),
    ...(runs.length > 0 && { runs: runs.map(readRun) }),
    ...(lastSuccess && { lastSuccess: readRun(lastSuccess) }),
  }
}

function readWork(wire: WireAction, codec: StepCodec): WorkAction | undefined {
  const { consumer, listing, now, isClockConfirmed, startedThrough, claim, deadLetter } = wire
  const endings = wire.endings.map((ending) => readEnding(ending, codec))
  if (!endings.every((ending) => ending !== undefined)) return undefined
  const action: WorkAction = {
    type: 'work',
    consumer,
    listing: listing && {
      about: listing.about,
      name: listing.name,
      concurrency: listing.concurrency,
    },
    now,
    isClockConfirmed,
    startedThrough,
    occurrences: wire.occurrences.map(readOccurrence),
    endings,
    claim: claim && { ...claim, limits: claim.limits, rate: claim.rate },
  }
  return deadLetter === undefined ? action : { ...action, deadLetter }
}

function readOccurrence({ at, next, skipped, ...rest }: WireOccurrence): Occurrence {
  return { ...rest, at, next, skipped: skipped && readRun(skipped) }
}

function readEnding(wire: WireEnding, codec: StepCodec): Ending | undefined {
  const { item, claim, error, dueAt, startedAt, durationMs, isCrash, keepsAttempt } = wire
  const type = endingKinds[wire.kind]
  if (type === undefined) return undefined
  // Most endings are these, and the spreads below are slow.
  if (type === 'complete' && startedAt === undefined && wire.steps.length === 0)
    return { type, item, claim }
  const of = { item, claim, ...(startedAt !== undefined && { startedAt, durationMs }) }
  if (type === 'back-off') return { type, ...of, error, dueAt, isCrash }
  if (type === 'postpone') return { type, ...of, dueAt }
  if (type === 'complete' && wire.steps.length > 0) {
    const steps = codec.decode(wire.steps)
    return steps && { type, ...of, steps }
  }
  if (type === 'refund') return { type, ...of, keepsAttempt }
  return type === 'complete' || type === 'discard' ? { type, ...of } : { type, ...of, error }
}
