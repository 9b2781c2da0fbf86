/** Reads items with their states from this replica, for `get`, `list` and the tools. */
import { requireRule } from '@quorate/peer/stateless'
import { requireWhole } from '../arguments.ts'
import type { QueueKeys, StoredItem } from './keys.ts'
import { labelOf, timeOf } from './labels.ts'

const states = ['active', 'waiting', 'delayed', 'failed'] as const

/** A delayed item that is due is `waiting`. */
export type QueueItemState = (typeof states)[number]

export interface QueueItem<T = Uint8Array> {
  /** The id that `put` was given. A failed item that was put without one has a generated id. */
  readonly id: string | undefined
  readonly state: QueueItemState
  /** If the item does not decode, reading this throws ERR_QUORATE_VALUE. */
  readonly value: T
  /** The attempts that it has used, including one in progress. */
  readonly attempts: number
  /** Why it failed: the error's message and those of its causes. Undefined in the other states. */
  readonly error: string | undefined
}

export interface ItemFilter {
  /** @default all states, in the order active, waiting, delayed, failed */
  readonly state?: QueueItemState | undefined
  /** The most items to return. @default 1000 */
  readonly limit?: number | undefined
}

/** An item with its stored value, which the caller decodes. */
export interface ListedItem extends Omit<QueueItem, 'value'> {
  readonly stored: StoredItem
}

export function checkFilter({ state, limit = 0 }: ItemFilter): void {
  const isState = state === undefined || states.includes(state)
  requireRule('state', state, isState, "'waiting', 'delayed', 'active' or 'failed'")
  requireWhole('limit', limit, 0, Number.MAX_SAFE_INTEGER)
}

/** Failed items come newest first, and the others in the order in which they run. */
export function listItems(keys: QueueKeys, filter: ItemFilter, nowMs: number): ListedItem[] {
  const { state, limit = 1_000 } = filter
  const wanted: readonly QueueItemState[] = state === undefined ? states : [state]
  const items = wanted.values().flatMap((one) => itemsIn(keys, one, nowMs))
  return Array.from(items.take(limit), (item) => describeItem(keys, item, nowMs))
}

function* itemsIn(
  keys: QueueKeys,
  state: QueueItemState,
  nowMs: number,
): Generator<StoredItem, undefined, undefined> {
  if (state === 'active') return yield* keys.active()
  if (state === 'failed') return yield* keys.each('failed', { reverse: true })
  if (state === 'delayed') return yield* keys.each('delayed', { after: keys.dueBound(nowMs) })
  yield* keys.free({ hasPlaceholder: false })
  yield* keys.each('delayed', { before: keys.dueBound(nowMs) })
}

export function describeItem(keys: QueueKeys, stored: StoredItem, nowMs: number): ListedItem {
  const { folder, name } = stored
  const { id, attempts } = labelOf(name)
  if (folder === 'failed')
    return { stored, id: id ?? name, state: 'failed', attempts, error: keys.errorOf(stored) }
  const common = { stored, id, error: undefined }
  if (folder === 'delayed')
    return { ...common, state: timeOf(name) > nowMs ? 'delayed' : 'waiting', attempts }
  const isActive = keys.isTaken(name)
  const successor = isActive ? undefined : keys.successorOf(name)
  // The next consumer replaces the item with its successor, and never runs the old value.
  if (successor !== undefined)
    return { ...common, stored: { ...stored, key: successor.key }, state: 'waiting', attempts: 0 }
  // `take` records no number, but changes the counter's version.
  const used = keys.recordedAttempts(name) ?? attempts + (keys.counterOf(name)?.version ?? 1) - 1
  return { ...common, state: isActive ? 'active' : 'waiting', attempts: used }
}
