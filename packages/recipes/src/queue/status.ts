/** Read-only views of queues for tools. They read the local replica, and work on any peer. */
import { requireFields } from '@quorate/peer/stateless'
import { checkName, checkPeer, type RecipePeer } from '../arguments.ts'
import { entriesIn } from '../ephemeral/entry.ts'
import { peerLabelOf, recordIn, recordOf } from '../keys/json.ts'
import { dueClockOf } from '../peer/due-clock.ts'
import { QueueKeys, type StoredItem } from './keys.ts'
import { timeOf } from './labels.ts'
import {
  checkFilter,
  describeItem,
  type ItemFilter,
  type ListedItem,
  listItems,
  type QueueItem,
} from './listing.ts'
import type { QueueCounts } from './management.ts'

/** One call of `process` that takes items. `id` and `name` are its peer's. */
export interface QueueWorkerStatus {
  readonly id: string
  readonly name: string
  readonly concurrency: number
}

/** An item with what an operator needs besides. Times are milliseconds since 1970. */
export interface QueueItemStatus extends QueueItem {
  /** When a delayed item is due. */
  readonly dueAt: number | undefined
  readonly failedAt: number | undefined
  /** The peer that holds an active item. A full store does not record it. */
  readonly holder: { readonly id: string; readonly name: string } | undefined
  /** When a worker claimed an active item, if it has recorded that. */
  readonly startedAt: number | undefined
  /** The `timeoutMs` of that worker. */
  readonly timeoutMs: number | undefined
  /** Whether the handler still runs more than 3 s after its timeout. */
  readonly isOverdue: boolean
}

export interface QueueStatus extends QueueCounts {
  /** In the order of their start. Those that started in a full store are missing. */
  readonly workers: QueueWorkerStatus[]
  readonly isPaused: boolean
  /** Whether items are waiting without a pause, but no worker runs and no consumer holds an item. */
  readonly lacksWorker: boolean
  /** The active items whose handlers still run more than 3 s after their timeout. */
  readonly overdue: QueueItemStatus[]
}

/** Allows for a handler's cleanup, and for a difference between two clocks. */
const overdueAfterMs = 3_000

/** Returns the counts and workers of the queue with this name, and what keeps it from moving. */
export function queueStatus(peer: RecipePeer, name: string): QueueStatus {
  const keys = keysOf(peer, name)
  const nowMs = dueClockOf(peer).now()
  const counts = keys.counts(nowMs)
  const workers = entriesIn(peer.state.local, keys.roster).map(({ peer: label, data }) => ({
    ...label,
    concurrency: numberIn(recordOf(data)?.concurrency) ?? 1,
  }))
  // A worker that is not on the roster either holds an item or waits in the line.
  const isServed = workers.length > 0 || counts.active > 0 || keys.sizeOf(keys.workers) > 0
  const overdue = [...keys.active()]
    .filter((item) => holdOf(keys, item, nowMs).isOverdue)
    .map((item) => statusOf(keys, describeItem(keys, item, nowMs), nowMs))
  const { isPaused } = keys
  const lacksWorker = counts.waiting > 0 && !isServed && !isPaused
  return { ...counts, workers, isPaused, lacksWorker, overdue }
}

/** Lists items as the queue's `list` does, with their times and holders. */
export function queueItems(
  peer: RecipePeer,
  name: string,
  filter: ItemFilter = {},
): QueueItemStatus[] {
  const keys = keysOf(peer, name)
  requireFields(undefined, filter, ['state', 'limit'])
  checkFilter(filter)
  const nowMs = dueClockOf(peer).now()
  return listItems(keys, filter, nowMs).map((item) => statusOf(keys, item, nowMs))
}

/**
 * Identifies the first waiting item. The result changes whenever that item is taken, even if it is
 * given back. It is undefined if no item is waiting.
 */
export function queueHead(peer: RecipePeer, name: string): string | undefined {
  const keys = keysOf(peer, name)
  const [head] = listItems(keys, { state: 'waiting', limit: 1 }, dueClockOf(peer).now())
  return head && `${head.stored.name} ${keys.counterOf(head.stored.name)?.version}`
}

function keysOf(peer: RecipePeer, name: string): QueueKeys {
  checkPeer(peer)
  return new QueueKeys(peer.state.local, checkName(name))
}

function statusOf(keys: QueueKeys, listed: ListedItem, nowMs: number): QueueItemStatus {
  const { stored, ...item } = listed
  const timeIf = (state: string) => (item.state === state && timeOf(stored.name)) || undefined
  const times = { dueAt: timeIf('delayed'), failedAt: timeIf('failed') }
  return { ...item, value: stored.key.value, ...times, ...holdOf(keys, stored, nowMs) }
}

function holdOf(
  keys: QueueKeys,
  { folder, name }: StoredItem,
  nowMs: number,
): Pick<QueueItemStatus, 'holder' | 'startedAt' | 'timeoutMs' | 'isOverdue'> {
  const record = folder === 'items' ? recordIn(keys.holderOf(name)?.value) : undefined
  const [startedAt, timeoutMs] = [numberIn(record?.startedAt), numberIn(record?.timeoutMs)]
  const hasDeadline = startedAt !== undefined && timeoutMs !== undefined
  const isOverdue = hasDeadline && nowMs > startedAt + timeoutMs + overdueAfterMs
  return { holder: peerLabelOf(record?.peer), startedAt, timeoutMs, isOverdue }
}

function numberIn(value: unknown): number | undefined {
  return typeof value === 'number' ? value : undefined
}
