/** The rules for adding an item, and for replacing the one that has its id. */
import { type ImportAction, maxQueueBatch, type QueueCode, type SavedItem } from './operation.ts'
import type { Queue } from './queue.ts'
import {
  bytesOfContent,
  bytesOfError,
  bytesOfGroup,
  bytesOfItem,
  bytesOfOrigin,
  bytesOfSchedule,
  type Item,
  type Put,
  type Successor,
} from './records.ts'

/** What the put would get, in a store with enough space. */
export function judge(queue: Queue, put: Put, capacity: number | undefined): QueueCode {
  const existing = existingOf(queue, put)
  if (existing !== undefined) {
    if (put.ifExists === 'fail' || isForeign(queue, existing, put)) return 'exists'
    if (put.ifExists === 'ignore') return 'ignored'
    if (put.ifExists === 'replace-tried' && !existing.isTried) return 'ignored'
    if (existing.state === 'active' && queue.isOfFormerScheduler) return 'ignored'
    if (existing.state !== 'failed') return 'done'
  }
  const isFull = capacity !== undefined && queue.load >= capacity
  return isFull ? 'at-capacity' : 'done'
}

/** A group can get three quarters of the space that it finds, so one tenant never fills the store. */
export function isGroupFull(queue: Queue, put: Put, freeBytes: number): boolean {
  const group = put.group === undefined ? undefined : queue.groups.get(put.group)
  if (group === undefined || queue.hasFormerRules) return false
  return group.itemBytes >= 3 * freeBytes && growthOf(queue, put) > 0
}

/** About how much the put adds to the store. */
export function growthOf(queue: Queue, put: Put): number {
  const existing = existingOf(queue, put)
  let bytes = bytesOfContent(put) + (queue.hasData ? 0 : queue.baseBytes)
  if (put.group !== undefined && !queue.groups.get(put.group)) bytes += bytesOfGroup(put.group)
  if (existing === undefined) return bytes
  if (existing.state === 'failed') return bytes - bytesOfItem(existing)
  const replaced = existing.state === 'active' ? existing.successor : existing
  return replaced === undefined ? bytes : bytes - bytesOfContent(replaced)
}

/** Applies a put that `judge` has accepted. */
export function add(queue: Queue, put: Put): void {
  const existing = existingOf(queue, put)
  const foreign = existing === undefined && put.id !== undefined && queue.ids.get(put.id)
  if (foreign) queue.change(foreign, { ...foreign, id: queue.generateId(), isIdGenerated: true })
  const position = queue.nextNumber()
  if (existing === undefined) return queue.change(undefined, newItem(put, position))
  if (queue.isOfFormerScheduler) return recur(queue, existing, newItem(put, position))
  const { value, id, group, priority, ifExists, time, isDelayed } = put
  const successor = { value, id, group, priority, ifExists, time, isDelayed, position }
  const isActive = existing.state === 'active'
  if (!isActive) return queue.change(existing, replaced(queue, existing, successor))
  queue.change(existing, { ...existing, successor: { ...successor, value: new Uint8Array(value) } })
}

/** Lets some of the delayed items that are due join the end of their groups. */
export function promote(queue: Queue, now: number): void {
  for (let left = maxQueueBatch; left > 0; left--) {
    const item = queue.delayed.first
    if (item === undefined || item.time > now) return
    const position = item.keepsPlace ? item.position : queue.nextNumber()
    queue.change(item, { ...item, state: 'waiting', position, isPostponed: false })
  }
}

export function importItem(queue: Queue, saved: SavedItem): QueueCode {
  if (rivalOf(queue, saved) === undefined) addSaved(queue, saved)
  else if (saved.ifExists === 'fail') {
    const id = saved.isFailed ? queue.generateId() : undefined
    addSaved(queue, { ...saved, id, isIdGenerated: saved.isFailed })
  } else if (saved.at !== undefined && !queue.hasFormerRules) return 'ignored'
  else if (judge(queue, saved, undefined) === 'done') add(queue, saved)
  else return 'ignored'
  return 'done'
}

function rivalOf(queue: Queue, { id, at }: SavedItem): Item | undefined {
  if (id === undefined) return undefined
  return at === undefined ? queue.putOf(id) : queue.occurrenceOf(id)
}

/** At least as much as the import adds to the store. */
export function growthOfImport(queue: Queue, { isPaused, schedules, items }: ImportAction): number {
  const addsData = isPaused || schedules.length + items.length > 0
  let bytes = addsData && !queue.hasData ? queue.baseBytes : 0
  for (const schedule of schedules) bytes += bytesOfSchedule(schedule)
  for (const item of items) {
    const isAdded = item.ifExists === 'fail' || rivalOf(queue, item) === undefined
    bytes += isAdded ? bytesOfSaved(item) : Math.max(0, growthOf(queue, item))
  }
  for (const group of new Set(items.map((item) => item.group)))
    if (!queue.groups.get(group)) bytes += bytesOfGroup(group)
  return bytes
}

export function bytesOfSaved(item: SavedItem): number {
  return bytesOfContent(item) + bytesOfError(item.error) + bytesOfOrigin(item.origin)
}

function addSaved(queue: Queue, saved: SavedItem): void {
  const { at, isIdGenerated, attempts, takes, crashes, error, isFailed, origin } = saved
  const isPostponed = saved.isPostponed === true && saved.isDelayed
  const item = newItem(saved, queue.nextNumber())
  const hasBegun = (attempts + takes > 0 || isPostponed) && !isFailed
  // It is a suspect at once, as after the crash itself. Otherwise the next item would overtake it.
  const hasCrashed = crashes > 0 && !saved.isDelayed
  queue.change(undefined, {
    ...item,
    state: isFailed ? 'failed' : item.state,
    at,
    isIdGenerated,
    attempts,
    takes,
    crashes,
    suspicion: crashes,
    error,
    isTried: hasBegun || isFailed,
    isFresh: saved.isFresh === true && !queue.hasFormerRules,
    isPostponed,
    origin,
    keepsPlace:
      hasBegun &&
      (hasCrashed || isPostponed || (saved.group !== undefined && !queue.isOfFormerScheduler)),
  })
}

/**
 * What a put inherits from the item that it replaces. A steady stream of puts must not reset the
 * protection against an item that fails or crashes.
 */
const inheritance = {
  /** A put with `'replace'`, of a waiting item that is untried, and of any other. */
  untried: { crashes: false, attempts: false, backoff: false, position: true },
  restarted: { crashes: false, attempts: false, backoff: false, position: false },
  /** A default put, by the state of the item. */
  failed: { crashes: true, attempts: false, backoff: false, position: false },
  waiting: { crashes: true, attempts: true, backoff: false, position: true },
  delayed: { crashes: true, attempts: true, backoff: true, position: true },
} as const

function rowOf({ state, isTried }: Item, { ifExists }: Put): keyof typeof inheritance {
  if (ifExists === 'replace') return state === 'waiting' && !isTried ? 'untried' : 'restarted'
  return state === 'active' ? 'waiting' : state
}

/** The item that results if the put replaces `before`, which is not active. */
export function replaced(queue: Queue, before: Item | undefined, put: Successor): Item {
  const item = newItem(put, put.position)
  if (before === undefined) return item
  const inherits = inheritance[rowOf(before, put)]
  const { number, claim, crashes, suspicion, attempts, takes, error, position } = before
  const isLater = put.isDelayed && (!inherits.backoff || put.time > before.time)
  const stays = inherits.position && before.group === put.group && !isLater
  return {
    ...item,
    ...(inherits.crashes && { number, claim, crashes, suspicion }),
    // The new value gets one attempt, even if the old one has reached `maxCrashes`.
    ...(inherits.crashes && !inherits.attempts && { crashes: Math.max(0, crashes - 1) }),
    ...(inherits.attempts && { isTried: true, keepsPlace: stays && before.keepsPlace }),
    ...(inherits.attempts && !queue.hasFormerRules && { attempts, takes, isFresh: true }),
    ...(inherits.backoff && { state: 'delayed', time: (isLater ? put : before).time, error }),
    ...(inherits.backoff && { isPostponed: before.isPostponed }),
    ...(stays && { position }),
  }
}

/** Replaces an earlier occurrence, which is not active. The new one inherits its wait after a crash or a postponement. */
export function recur(queue: Queue, before: Item, item: Item): void {
  // Otherwise a frequent schedule would return to the end of a long queue for ever.
  // A failing one has had its turn, though, and must not stay ahead of the other items for ever.
  const hadTurn = before.isTried && before.keepsPlace && !queue.hasFormerRules
  const isInPlace = before.state === 'waiting' && before.group === item.group && !hadTurn
  const { position, keepsPlace } = isInPlace ? before : item
  const { number, claim, suspicion, state, time, isPostponed, isTried } = before
  // It has no place to keep, so its group goes on meanwhile.
  const wait = isPostponed && { state, time, isPostponed, isTried }
  queue.change(before, { ...item, number, claim, suspicion, position, keepsPlace, ...wait })
}

/**
 * Whether a put of this growth needs no free space. A scheduler of 0.11.0 has at most two small items,
 * and must not depend on other writers leaving it their space.
 */
export function isSchedulersOwn(queue: Queue, growth: number): boolean {
  const isSmall = queue.items.size < 2 && growth <= queue.baseBytes + 1_000
  return isSmall && queue.consumers.size > 0 && queue.isOfFormerScheduler
}

/** Whether the item waits for its next attempt, after a failure or a postponement. */
export function isBackingOff({ state, isTried }: Item): boolean {
  return state === 'delayed' && isTried
}

/** A failed item, at the end of the queue with all its attempts; or one whose backoff has ended. */
export function retried(queue: Queue, item: Item, now: number): Item {
  if (item.state !== 'failed') return { ...item, state: 'waiting', time: now, isPostponed: false }
  const id = item.isIdGenerated ? undefined : item.id
  const again = newItem({ ...item, id, time: now, isDelayed: false }, queue.nextNumber())
  // Without its schedule, an occurrence would get no second attempt.
  const at = id !== undefined && queue.schedules.has(id) ? item.at : undefined
  return { ...again, at, origin: item.origin }
}

/** The item that has the put's id. A failed one of another group gives its id up, so it does not count. */
function existingOf(queue: Queue, put: Put): Item | undefined {
  const item = put.id === undefined ? undefined : queue.putOf(put.id)
  return item?.state === 'failed' && isForeign(queue, item, put) ? undefined : item
}

/** Whether the id's latest value belongs to another group, which this put must leave alone. */
function isForeign(queue: Queue, item: Item, put: Put): boolean {
  const { group } = item.successor ?? item
  const differs = group !== undefined && put.group !== undefined && group !== put.group
  return differs && put.ifExists !== 'replace' && !queue.hasFormerRules
}

export function newItem(put: Omit<Put, 'ifExists'>, position: number): Item {
  return {
    value: put.value,
    id: put.id,
    group: put.group,
    // A double from the wire would take a separate number on the heap in every item.
    priority: put.priority | 0,
    number: position,
    position,
    state: put.isDelayed ? 'delayed' : 'waiting',
    time: put.time,
    at: undefined,
    isIdGenerated: false,
    attempts: 0,
    takes: 0,
    crashes: 0,
    suspicion: 0,
    error: undefined,
    isTried: false,
    isFresh: false,
    isParked: false,
    keepsPlace: false,
    claim: 0,
    holder: undefined,
    isCounted: false,
    isStarting: false,
    isStartingInTotal: false,
    isPostponed: false,
    isCancelled: false,
    deadLetter: undefined,
    origin: undefined,
    successor: undefined,
  }
}
