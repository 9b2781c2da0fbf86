/** The rules for adding an item, and for replacing the one that has its id. */
import type { ImportAction, Occurrence, QueueCode, SavedItem } from './operation.ts'
import type { Queue } from './queue.ts'
import {
  bytesOfContent,
  bytesOfError,
  bytesOfGroup,
  bytesOfItem,
  bytesOfSchedule,
  type Item,
  type Put,
  type Successor,
} from './records.ts'

/** What the put would get, in a store with enough space. */
export function judge(queue: Queue, put: Put, capacity: number | undefined): QueueCode {
  const existing = existingOf(queue, put)
  if (existing !== undefined) {
    if (put.ifExists === 'fail') return 'exists'
    if (put.ifExists === 'ignore') return 'ignored'
    if (put.ifExists === 'replace-tried' && !existing.isTried) return 'ignored'
    if (existing.state === 'active' && queue.isOfScheduler) return 'ignored'
    if (existing.state !== 'failed') return 'done'
  }
  const isFull = capacity !== undefined && queue.items.size - queue.failed.size >= capacity
  return isFull ? 'at-capacity' : 'done'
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
  const position = queue.nextNumber()
  if (existing === undefined) return queue.change(undefined, newItem(put, position))
  if (queue.isOfScheduler) return recur(queue, existing, newItem(put, position))
  const { value, id, group, priority, ifExists, time, isDelayed } = put
  const successor = { value, id, group, priority, ifExists, time, isDelayed, position }
  const isActive = existing.state === 'active'
  if (!isActive) return queue.change(existing, replaced(existing, successor))
  queue.change(existing, { ...existing, successor: { ...successor, value: new Uint8Array(value) } })
}

export function importItem(queue: Queue, saved: SavedItem): QueueCode {
  if (existingOf(queue, saved) === undefined) addSaved(queue, saved)
  else if (saved.ifExists === 'fail') {
    const id = saved.isFailed ? queue.generateId() : undefined
    addSaved(queue, { ...saved, id, isIdGenerated: saved.isFailed })
  } else if (judge(queue, saved, undefined) === 'done') add(queue, saved)
  else return 'ignored'
  return 'done'
}

/** At least as much as the import adds to the store. */
export function growthOfImport(queue: Queue, { isPaused, schedules, items }: ImportAction): number {
  const addsData = isPaused || schedules.length + items.length > 0
  let bytes = addsData && !queue.hasData ? queue.baseBytes : 0
  for (const schedule of schedules) bytes += bytesOfSchedule(schedule)
  for (const item of items) {
    const isAdded = item.ifExists === 'fail' || existingOf(queue, item) === undefined
    bytes += isAdded
      ? bytesOfContent(item) + bytesOfError(item.error)
      : Math.max(0, growthOf(queue, item))
  }
  for (const group of new Set(items.map((item) => item.group)))
    if (!queue.groups.get(group)) bytes += bytesOfGroup(group)
  return bytes
}

function addSaved(queue: Queue, saved: SavedItem): void {
  const { at, isIdGenerated, attempts, takes, crashes, error, isFailed } = saved
  const item = newItem(saved, queue.nextNumber())
  const hasBegun = attempts + takes > 0 && !isFailed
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
    keepsPlace: hasBegun && (hasCrashed || (saved.group !== undefined && !queue.isOfScheduler)),
  })
}

/** The item that results if the put replaces `before`, which is not active. */
export function replaced(before: Item | undefined, put: Successor): Item {
  const item = newItem(put, put.position)
  if (before === undefined) return item
  const isInPlace = before.state === 'waiting' && !put.isDelayed && before.group === put.group
  if (put.ifExists === 'replace')
    return isInPlace && !before.isTried ? { ...item, position: before.position } : item
  // A steady stream of puts must not reset the protection against a failing or crashing item.
  const { number, claim, crashes, suspicion, error } = before
  const kept = { ...item, number, claim, crashes, suspicion }
  // The new value gets one attempt, even if the old one has reached `maxCrashes`.
  if (before.state === 'failed') return { ...kept, crashes: Math.max(0, crashes - 1) }
  const place = { position: before.position, keepsPlace: before.keepsPlace }
  if (isInPlace) return { ...kept, ...place, isTried: true }
  if (before.state === 'waiting') return { ...kept, isTried: true }
  const time = put.isDelayed ? Math.max(before.time, put.time) : before.time
  const keepsPlace = before.group === put.group && time === before.time
  return { ...kept, ...(keepsPlace && place), state: 'delayed', time, error, isTried: true }
}

export function occur(queue: Queue, occurrence: Occurrence, revision: number): QueueCode {
  const { id, at, next } = occurrence
  const schedule = queue.schedules.get(id)
  if (schedule?.revision !== occurrence.revision) return 'missing'
  queue.setSchedule(id, { ...schedule, next, revision })
  if (at === undefined) return 'done'
  const before = queue.ids.get(id)
  if (before?.state === 'active') return 'ignored'
  const item = { ...newItem({ ...schedule, time: at, isDelayed: false }, queue.nextNumber()), at }
  if (before === undefined) queue.change(undefined, item)
  else recur(queue, before, item)
  return 'done'
}

/** Replaces an earlier occurrence, which is not active. The new one inherits its wait after a crash. */
function recur(queue: Queue, before: Item, item: Item): void {
  // Otherwise a frequent schedule would return to the end of a long queue for ever.
  const isInPlace = before.state === 'waiting' && before.group === item.group
  const { position, keepsPlace } = isInPlace ? before : item
  const { number, claim, suspicion } = before
  queue.change(before, { ...item, number, claim, suspicion, position, keepsPlace })
}

/**
 * Whether a put of this growth needs no free space. A running scheduler has at most two small items,
 * for a due and a requested run, and must not depend on other writers leaving it their space.
 */
export function isSchedulersOwn(queue: Queue, growth: number): boolean {
  const isSmall = queue.items.size < 2 && growth <= queue.baseBytes + 1_000
  return isSmall && queue.consumers.size > 0 && queue.isOfScheduler
}

/** The failed item, at the end of the queue with all its attempts. */
export function retried(queue: Queue, failed: Item, now: number): Item {
  const id = failed.isIdGenerated ? undefined : failed.id
  const item = newItem({ ...failed, id, time: now, isDelayed: false }, queue.nextNumber())
  // Without its schedule, an occurrence would get no second attempt.
  return id !== undefined && queue.schedules.has(id) ? { ...item, at: failed.at } : item
}

function existingOf(queue: Queue, { id }: Put): Item | undefined {
  return id === undefined ? undefined : queue.ids.get(id)
}

function newItem(put: Omit<Put, 'ifExists'>, position: number): Item {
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
    keepsPlace: false,
    claim: 0,
    holder: undefined,
    isCounted: false,
    isStarting: false,
    successor: undefined,
  }
}
