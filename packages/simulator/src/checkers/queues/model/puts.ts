/** The model's rules for puts and for the occurrences of schedules. */
import type { Item, Occurrence, Put, QueueCode } from '@quorate/replicated-state'
import { type ModelQueue, sizeOfContent, sizeOfGroup, sizeOfItem } from './queue.ts'

export const notHeld = {
  holder: undefined,
  successor: undefined,
  isStarting: false,
  isCounted: false,
} as const

export function untried(put: Omit<Put, 'ifExists'>, number: number): Item {
  const { value, id, group, priority, time, isDelayed } = put
  return {
    ...{ value, id, group, priority, time, number, position: number, ...notHeld },
    ...{ attempts: 0, takes: 0, crashes: 0, suspicion: 0, claim: 0 },
    ...{ at: undefined, error: undefined, isIdGenerated: false, isTried: false, keepsPlace: false },
    state: isDelayed ? 'delayed' : 'waiting',
  }
}

/** The put's code, if the store has space. */
export function codeOfPut(queue: ModelQueue, put: Put, capacity: number | undefined): QueueCode {
  const old = queue.withId(put.id)
  if (old && put.ifExists === 'fail') return 'exists'
  const replaces = put.ifExists === 'replace' || (put.ifExists === 'replace-tried' && old?.isTried)
  if (old && !replaces) return 'ignored'
  const live = queue.items.filter(({ state }) => state !== 'failed')
  if (capacity === undefined || (old && live.includes(old))) return 'done'
  return live.length < capacity ? 'done' : 'at-capacity'
}

/** The free space that the put needs. */
export function needOfPut(queue: ModelQueue, put: Put): number {
  const old = queue.withId(put.id)
  const dropped = old?.state === 'active' ? old.successor : old
  const freed = old?.state === 'failed' ? sizeOfItem(old) : dropped ? sizeOfContent(dropped) : 0
  const ofGroup = queue.groups.has(put.group) ? 0 : sizeOfGroup(put.group)
  return queue.openingBytes + ofGroup + sizeOfContent(put) - freed
}

export function acceptPut(queue: ModelQueue, put: Put): void {
  const old = queue.withId(put.id)
  const successor = { ...put, position: queue.draw() }
  queue.swap(old, old?.state === 'active' ? { ...old, successor } : succeed(old, successor))
}

/** The item that the put makes of one that is not active, or of none. */
export function succeed(old: Item | undefined, put: NonNullable<Item['successor']>): Item {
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
  }
  const inPlace = { ...heir, position: old.position, keepsPlace: old.keepsPlace }
  if (old.state !== 'delayed') return staysWaiting ? inPlace : heir
  const isPostponed = put.isDelayed && put.time > old.time
  const backoff = { state: 'delayed', time: (isPostponed ? put : old).time } as const
  return { ...(isSameGroup && !isPostponed ? inPlace : heir), ...backoff, error: old.error }
}

export function fallDue(queue: ModelQueue, due: Occurrence, revision: number): QueueCode {
  const schedule = queue.schedules.get(due.id)
  if (schedule === undefined || schedule.revision !== due.revision) return 'missing'
  queue.schedules.set(due.id, { ...schedule, revision, next: due.next })
  const old = queue.withId(due.id)
  if (due.at === undefined) return 'done'
  if (old?.state === 'active') return 'ignored'
  const run = untried({ ...schedule, isDelayed: false, time: due.at }, queue.draw())
  const { number, claim, suspicion } = old ?? run
  const { position, keepsPlace } = old?.state === 'waiting' && old.group === run.group ? old : run
  queue.swap(old, { ...run, at: due.at, number, claim, suspicion, position, keepsPlace })
  return 'done'
}
