/** The queues in a snapshot. Each record is one item of the keys' field, so it takes part in the slices. */
import { pathProblem } from '../kv/paths.ts'
import type { StateCopy } from '../kv/state-copy.ts'
import { maxLongPathBytes } from '../limits.ts'
import {
  listingProblem,
  putProblem,
  rateProblem,
  savedProblem,
  scheduleProblem,
} from '../queues/checks.ts'
import { type QueueCode, type QueueOutcome, queueCodes } from '../queues/operation.ts'
import type { Queue, QueueRecord } from '../queues/queue.ts'
import { type Item, ifExistsKinds, itemStates } from '../queues/records.ts'
import type {
  QueuePart,
  QueueItem as WireItem,
  QueueOutcome as WireOutcome,
} from '../wire/generated/wire.js'
import { readOrigin, readPut, readSchedule, wirePut, wireSchedule } from '../wire/queue-codec.ts'
import { isNumber } from '../wire/ranges.ts'

/** The encoder skips the fields that are missing. */
export function* partsOf(queues: readonly QueueRecord[]): Generator<QueuePart, undefined> {
  for (const { path, isPaused, groups, consumers, schedules, items } of queues) {
    yield { path, isPaused }
    for (const group of groups) yield { group } as QueuePart
    for (const consumer of consumers) yield { consumer } as QueuePart
    for (const schedule of schedules) yield { schedule: wireSchedule(schedule) } as QueuePart
    for (const item of items) yield partOfItem(item)
  }
}

/** About the size of the part's values and texts. */
export function sizeOfPart({ item, schedule, consumer, group, successor }: QueuePart): number {
  const { value, id = '', group: name = '' } = item ?? schedule ?? {}
  const text =
    item?.error ?? item?.origin?.error ?? schedule?.rule ?? consumer?.about ?? group?.name ?? ''
  const rest = successor?.value.length ?? 8 * (group?.starts.length ?? 0)
  return (
    (value?.length ?? 0) +
    id.length +
    name.length +
    text.length +
    rest +
    100 * (schedule?.runs.length ?? 0)
  )
}

function partOfItem(item: Item): QueuePart {
  const successor = item.successor && wirePut(item.successor)
  return {
    item: { kind: itemStates.indexOf(item.state), ...item },
    successor,
  } as unknown as QueuePart
}

/** Adds the parts of one snapshot to its state, in their order. */
export class QueueReader {
  #queue: Queue | undefined

  /** Returns false if the part is invalid for the state. */
  read(part: QueuePart, { queues, sessions }: StateCopy): boolean {
    const { path, group, consumer, schedule, item } = part
    if (path !== '') {
      if (pathProblem(path, maxLongPathBytes) !== undefined || queues.get(path)) return false
      this.#queue = queues.open(path)
      this.#queue.setPaused(part.isPaused)
      return true
    }
    const queue = this.#queue
    if (queue === undefined) return false
    if (item !== undefined) return readItem(item, part.successor, queue)
    if (group !== undefined) {
      const { name, turn, rate, starts } = group
      if (![turn, ...starts].every(isNumber) || rateProblem(rate) || queue.groups.get(name))
        return false
      queue.restoreGroup({ ...group, name, rate })
    } else if (consumer !== undefined) {
      const { session, number, turn } = consumer
      if (!sessions.get(session) || ![number, turn].every(isNumber) || listingProblem(consumer))
        return false
      queue.setConsumer(consumer, true)
    } else {
      const read = schedule && { ...readSchedule(schedule), revision: schedule.revision }
      if (read === undefined || !isNumber(read.revision) || scheduleProblem(read)) return false
      queue.setSchedule(read.id, read)
    }
    return true
  }
}

function readItem(wire: WireItem, next: WireItem | undefined, queue: Queue): boolean {
  const { id, group, number, position, takes, suspicion, claim, holder, deadLetter } = wire
  if (deadLetter !== undefined && pathProblem(deadLetter, maxLongPathBytes)) return false
  const state = itemStates[wire.kind]
  if (state === undefined || ![number, position, takes, suspicion, claim].every(isNumber))
    return false
  if (
    holder === undefined ? state === 'active' : state !== 'active' || !queue.consumers.has(holder)
  )
    return false
  const index = queue.indexOf(wire)
  if (queue.items.has(number) || (id !== undefined && index.has(id))) return false
  const successor = next && {
    ...readPut(next),
    value: new Uint8Array(next.value),
    position: next.position,
  }
  if (next && (next.kind >= ifExistsKinds.length || !isNumber(next.position))) return false
  const item: Item = {
    value: wire.value,
    id,
    group,
    priority: wire.priority,
    number,
    position,
    state,
    time: wire.time,
    at: wire.at,
    isIdGenerated: wire.isIdGenerated,
    attempts: wire.attempts,
    takes,
    crashes: wire.crashes,
    suspicion,
    error: wire.error,
    isTried: wire.isTried,
    isFresh: wire.isFresh,
    isParked: wire.isParked,
    keepsPlace: wire.keepsPlace,
    claim,
    holder,
    isCounted: wire.isCounted,
    isStarting: wire.isStarting,
    isStartingInTotal: wire.isStartingInTotal,
    isPostponed: wire.isPostponed,
    isCancelled: wire.isCancelled,
    deadLetter,
    origin: readOrigin(wire),
    successor,
  }
  if (savedProblem(item) || (successor && putProblem(successor)) || !queue.groups.get(group))
    return false
  queue.change(undefined, item)
  return true
}

export function wireQueueOutcome({ codes, claimed, dropped }: QueueOutcome): WireOutcome {
  const positions = Uint8Array.from(codes, (code) => queueCodes.indexOf(code))
  return { codes: positions, claimed, dropped } as WireOutcome
}

export function readQueueOutcome(wire: WireOutcome): QueueOutcome | undefined {
  const { claimed, dropped } = wire
  const codes = Array.from(wire.codes, (position) => queueCodes[position] as QueueCode)
  const isValid = codes.every(Boolean) && claimed.every(isNumber) && dropped.every(isNumber)
  return isValid ? { codes, claimed, dropped } : undefined
}
