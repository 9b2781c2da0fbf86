/**
 * Converts an operation on a queue to and from its wire form. Reading returns undefined for an
 * unknown kind. The numbers are checked when the operation is applied.
 */
import type { Step } from '../kv/step.ts'
import type { Ending, QueueAction, SavedItem, WorkAction } from '../queues/operation.ts'
import { ifExistsKinds, type Put, type Schedule } from '../queues/records.ts'
import type {
  QueueAction as WireAction,
  QueueEnding as WireEnding,
  QueueItem as WireItem,
  QueueSchedule as WireSchedule,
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
]
const endingKinds: readonly Ending['type'][] = [
  'complete',
  'back-off',
  'fail',
  'release',
  'refund',
  'explain',
]

/** Omits the steps. The encoder skips the fields that are missing. */
export function wireQueueAction(action: QueueAction): WireAction {
  const wire = { ...action, kind: actionKinds.indexOf(action.type) } as unknown as WireAction
  if (action.type === 'put') wire.items = action.puts.map(wirePut)
  else if (action.type === 'import') wire.items = action.items.map(wirePut)
  else if (action.type === 'work') wire.endings = action.endings.map(wireEnding)
  return wire
}

export function wirePut(put: Put): WireItem {
  return { kind: ifExistsKinds.indexOf(put.ifExists), ...put } as unknown as WireItem
}

function wireEnding(ending: Ending): WireEnding {
  return { kind: endingKinds.indexOf(ending.type), ...ending } as unknown as WireEnding
}

export function readQueueAction(wire: WireAction, steps: readonly Step[]): QueueAction | undefined {
  const type = actionKinds[wire.kind]
  if (wire.items.some(({ kind }) => kind >= ifExistsKinds.length)) return undefined
  switch (type) {
    case 'put':
      return { type, puts: wire.items.map(readPut), capacity: wire.capacity, steps }
    case 'work':
      return readWork(wire)
    case 'import':
      return {
        type,
        isPaused: wire.isPaused,
        schedules: wire.schedules.map(readSchedule),
        items: wire.items.map(readSaved),
        steps,
      }
    case 'retry':
      return { type, ids: wire.ids, now: wire.now }
    case 'remove':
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
  const { at, isIdGenerated, attempts, takes, crashes, error, isFailed } = wire
  return { ...readPut(wire), at, isIdGenerated, attempts, takes, crashes, error, isFailed }
}

export function readSchedule(wire: WireSchedule): Omit<Schedule, 'revision'> {
  const { value, id, group, priority, rule, next } = wire
  return { value, id, group, priority, rule, next }
}

function readWork(wire: WireAction): WorkAction | undefined {
  const { consumer, listing, now, isClockConfirmed, startedThrough, claim } = wire
  if (wire.endings.some(({ kind }) => kind >= endingKinds.length)) return undefined
  return {
    type: 'work',
    consumer,
    listing: listing && { about: listing.about, concurrency: listing.concurrency },
    now,
    isClockConfirmed,
    startedThrough,
    occurrences: wire.occurrences.map(({ id, revision, at, next }) => ({ id, revision, at, next })),
    endings: wire.endings.map(readEnding),
    claim: claim && { ...claim, limits: claim.limits, rate: claim.rate },
  }
}

function readEnding({ kind, item, claim, error, dueAt }: WireEnding): Ending {
  const type = endingKinds[kind] as Ending['type']
  if (type === 'back-off') return { type, item, claim, error, dueAt }
  return type === 'fail' || type === 'explain'
    ? { type, item, claim, error }
    : { type, item, claim }
}
