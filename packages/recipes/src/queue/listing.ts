/** Reads and counts the items of a queue in this replica, for `get`, `list` and the tools. */
import {
  byOrderOfStart,
  type Group,
  type Item,
  type Queue,
  requireRule,
} from '@quorate/peer/stateless'
import { requireWhole } from '../arguments.ts'
import { checkGroup } from './checks.ts'
import type { OldItem } from './upgrade/old-keys.ts'
import type { OldQueue } from './upgrade/old-queue.ts'

const states = ['active', 'waiting', 'delayed', 'failed'] as const

/** A delayed item that is due is `waiting`. */
export type QueueItemState = (typeof states)[number]

export interface QueueItem<T = Uint8Array> {
  /** The id that `put` was given. An item without one gets an id when an attempt fails. */
  readonly id: string | undefined
  readonly state: QueueItemState
  /** If the item does not decode, reading this throws ERR_QUORATE_VALUE. */
  readonly value: T
  readonly group: string | undefined
  readonly priority: number
  /** The attempts that it has used, including one in progress. */
  readonly attempts: number
  /** Why its last attempt failed: the error's message and those of its causes. */
  readonly error: string | undefined
  /** When a delayed item gets its first or next attempt. Undefined in the other states. */
  readonly dueAt: Date | undefined
}

export interface QueueCounts {
  /** Items that wait for a consumer, their group or its rate, including delayed ones that are due. */
  readonly waiting: number
  /** Items that wait for their `delayMs`, or for their next attempt. */
  readonly delayed: number
  /** Items that a handler or a caller of `take` holds. */
  readonly active: number
  readonly failed: number
}

export interface ItemFilter {
  /** @default all states, in the order active, waiting, delayed, failed */
  readonly state?: QueueItemState | undefined
  /** Only the items of this group. @default all items */
  readonly group?: string | undefined
  /** The most items to return. @default all */
  readonly limit?: number | undefined
}

export function checkFilter({ state, group, limit = 0 }: ItemFilter): void {
  const isState = state === undefined || states.includes(state)
  requireRule('state', state, isState, "'waiting', 'delayed', 'active' or 'failed'")
  checkGroup(group)
  requireWhole('limit', limit, 0, Number.MAX_SAFE_INTEGER)
}

export function describeItem(item: Item | OldItem, nowMs: number): QueueItem {
  const { id, value, group, priority, error } = item
  const state = stateOf(item, nowMs)
  const dueAt = state === 'delayed' ? new Date(item.time) : undefined
  return { id, state, value, group, priority, attempts: item.attempts + item.takes, error, dueAt }
}

function stateOf({ state, time }: Item | OldItem, nowMs: number): QueueItemState {
  return state === 'delayed' && time <= nowMs ? 'waiting' : state
}

/** `old` has the items that are not converted yet. They have no group. */
export function countItems(
  queue: Queue | undefined,
  nowMs: number,
  group?: string,
  old?: OldQueue,
): QueueCounts {
  if (old !== undefined && group === undefined) {
    const counts = { ...countItems(queue, nowMs) }
    for (const state of states) counts[state] += old.count(state)
    return counts
  }
  if (queue !== undefined && group === undefined) {
    const { waiting, delayed, active, failed } = queue
    const due = delayed.countWhile(({ time }) => time <= nowMs)
    return { waiting: waiting + due, delayed: delayed.size - due, active, failed: failed.size }
  }
  const { line, others = [] } = queue?.groups.get(group) ?? {}
  const counts = { waiting: line?.size ?? 0, delayed: 0, active: 0, failed: 0 }
  for (const item of others) counts[stateOf(item, nowMs)]++
  return counts
}

/** Failed items come newest first, and the others in the order in which they run. */
export function listItems(
  queue: Queue | undefined,
  { state, group, limit, offset = 0 }: ItemFilter & { readonly offset?: number | undefined },
  nowMs: number,
  old?: OldQueue,
): (Item | OldItem)[] {
  const wanted: readonly QueueItemState[] = state === undefined ? states : [state]
  function* itemsIn(one: QueueItemState): Generator<Item | OldItem> {
    if (group !== undefined) return yield* queue ? itemsOfGroup(queue, group, one, nowMs) : []
    const parts = [queue ? itemsOfQueue(queue, one, nowMs) : [], old?.list(one) ?? []]
    for (const part of one === 'failed' ? parts.reverse() : parts) yield* part
  }
  const items = wanted.values().flatMap(itemsIn)
  return [...items.drop(offset).take(limit ?? Number.POSITIVE_INFINITY)]
}

function* itemsOfQueue(queue: Queue, state: QueueItemState, nowMs: number): Generator<Item> {
  const { delayed, held, items } = queue
  if (state === 'failed') return yield* queue.failed.reversed()
  if (state === 'active') {
    const numbers = [...held.values()].flatMap((ofOne) => [...ofOne])
    return yield* numbers.map((number) => items.get(number) as Item).sort(byOrderOfStart)
  }
  const due = delayed.countWhile(({ time }) => time <= nowMs)
  if (state === 'delayed') return yield* delayed.from(due)
  yield* queue.suspects
  yield* inTurns([...queue.groups])
  yield* delayed.from(0).take(due)
}

/** Yields the groups' waiting items in the order in which they would run if no group were blocked. */
function* inTurns(groups: Group[]): Generator<Item> {
  groups.sort((a, b) => a.turn - b.turn)
  let lines = groups.map(({ line }) => ({ next: line.first, rest: line.from(1) }))
  const priorityOf = ({ next }: (typeof lines)[number]) =>
    next?.priority ?? Number.NEGATIVE_INFINITY
  while (lines.length > 0) {
    lines = lines.filter(({ next }) => next !== undefined)
    const top = lines.reduce((max, line) => Math.max(max, priorityOf(line)), -100)
    const isAtTop = (line: (typeof lines)[number]) => priorityOf(line) >= top
    for (let round = lines.filter(isAtTop); round.length > 0; round = round.filter(isAtTop)) {
      for (const line of round) {
        yield line.next as Item
        line.next = line.rest.next().value
      }
    }
  }
}

function* itemsOfGroup(
  queue: Queue,
  name: string,
  state: QueueItemState,
  nowMs: number,
): Generator<Item> {
  const { line = [], others = [] } = queue.groups.get(name) ?? {}
  const items = [...others].filter((item) => stateOf(item, nowMs) === state)
  items.sort((a, b) => a.time - b.time || a.position - b.position)
  if (state !== 'waiting') return yield* state === 'failed' ? items.reverse() : items
  yield* items.filter(({ keepsPlace }) => keepsPlace)
  yield* line
  yield* items.filter(({ keepsPlace }) => !keepsPlace)
}
