/** The model's rules for puts. */
import type { Item, Put, QueueCode } from '@quorate/replicated-state'
import { type ModelQueue, sizeOfContent, sizeOfGroup, sizeOfItem } from './queue.ts'

export const notHeld = {
  holder: undefined,
  successor: undefined,
  isStarting: false,
  isStartingInTotal: false,
  isCounted: false,
  deadLetter: undefined,
} as const

export function untried(put: Omit<Put, 'ifExists'>, number: number): Item {
  const { value, id, group, priority, time, isDelayed } = put
  return {
    ...{ value, id, group, priority, time, number, position: number, ...notHeld },
    ...{ attempts: 0, takes: 0, crashes: 0, suspicion: 0, claim: 0 },
    ...{ at: undefined, error: undefined, isIdGenerated: false, isTried: false, keepsPlace: false },
    ...{
      isFresh: false,
      isParked: false,
      isPostponed: false,
      isCancelled: false,
      origin: undefined,
    },
    state: isDelayed ? 'delayed' : 'waiting',
  }
}

/** The put's code, if the store has space. */
export function codeOfPut(queue: ModelQueue, put: Put, capacity: number | undefined): QueueCode {
  const old = oldOf(queue, put)
  if (old && (put.ifExists === 'fail' || ofOtherTenant(queue, put))) return 'exists'
  const replaces = put.ifExists === 'replace' || (put.ifExists === 'replace-tried' && old?.isTried)
  if (old && !replaces) return 'ignored'
  const live = queue.items.filter(({ state, isCancelled }) => state !== 'failed' && !isCancelled)
  if (capacity === undefined || (old && live.includes(old))) return 'done'
  return live.length < capacity ? 'done' : 'at-capacity'
}

/** The free space that the put needs. */
export function needOfPut(queue: ModelQueue, put: Put): number {
  const old = oldOf(queue, put)
  const dropped = old?.state === 'active' ? old.successor : old
  const freed = old?.state === 'failed' ? sizeOfItem(old) : dropped ? sizeOfContent(dropped) : 0
  const ofGroup = queue.groups.has(put.group) ? 0 : sizeOfGroup(put.group)
  return queue.openingBytes + ofGroup + sizeOfContent(put) - freed
}

export function acceptPut(queue: ModelQueue, put: Put): void {
  const old = oldOf(queue, put)
  const failed = ofOtherTenant(queue, put)
  if (failed) queue.swap(failed, { ...failed, id: `quorate-${queue.draw()}`, isIdGenerated: true })
  const successor = { ...put, position: queue.draw() }
  queue.swap(old, old?.state === 'active' ? { ...old, successor } : succeed(queue, old, successor))
}

/** The item that the put makes of one that is not active, or of none. */
export function succeed(
  queue: ModelQueue,
  old: Item | undefined,
  put: NonNullable<Item['successor']>,
): Item {
  const item = untried(put, put.position)
  if (old === undefined) return item
  const isSameGroup = old.group === put.group
  const staysWaiting = isSameGroup && old.state === 'waiting' && item.state === 'waiting'
  if (put.ifExists === 'replace')
    return { ...item, position: staysWaiting && !old.isTried ? old.position : item.position }
  const hasFailed = old.state === 'failed'
  const heir: Item = {
    ...item,
    number: old.number,
    claim: old.claim,
    suspicion: old.suspicion,
    crashes: hasFailed && old.crashes > 0 ? old.crashes - 1 : old.crashes,
    isTried: !hasFailed,
    ...(queue.isNew && !hasFailed && { attempts: old.attempts, takes: old.takes, isFresh: true }),
  }
  const inPlace = { ...heir, position: old.position, keepsPlace: old.keepsPlace }
  if (old.state !== 'delayed') return staysWaiting ? inPlace : heir
  const isLater = put.isDelayed && put.time > old.time
  const backoff = {
    state: 'delayed',
    time: (isLater ? put : old).time,
    isPostponed: old.isPostponed,
  } as const
  return { ...(isSameGroup && !isLater ? inPlace : heir), ...backoff, error: old.error }
}

/** The delayed items that are due join the end of their groups. */
export function moveDue(queue: ModelQueue, now: number): void {
  for (const item of oldestFirst(queue, 'delayed')) {
    if (item.time > now) break
    const end = !item.keepsPlace && { position: queue.draw() }
    queue.swap(item, { ...item, ...end, state: 'waiting', isPostponed: false })
  }
}

export function oldestFirst(queue: ModelQueue, state: Item['state']): Item[] {
  const items = queue.items.filter((item) => item.state === state)
  return items.sort((a, b) => a.time - b.time || a.position - b.position)
}

/** Whether the put's group has had its share of the store. */
export function exceedsShare(queue: ModelQueue, put: Put, freeBytes: number): boolean {
  if (!queue.isNew || put.group === undefined || !queue.groups.has(put.group)) return false
  const bytes = queue.inGroup(put.group).reduce((sum, item) => sum + sizeOfItem(item), 0)
  return needOfPut(queue, put) > 0 && bytes >= 3 * freeBytes
}

/** The item with the put's id, if it belongs to another tenant. */
function ofOtherTenant(queue: ModelQueue, put: Put): Item | undefined {
  const old = queue.isNew && put.ifExists !== 'replace' ? queue.putWithId(put.id) : undefined
  const groups = new Set([put.group, old?.successor ? old.successor.group : old?.group])
  return groups.size === 2 && !groups.has(undefined) ? old : undefined
}

function oldOf(queue: ModelQueue, put: Put): Item | undefined {
  return ofOtherTenant(queue, put)?.state === 'failed' ? undefined : queue.putWithId(put.id)
}
