/** Read-only views of queues for tools. They read the local replica, and work on any peer. */
import {
  type Group,
  type Item,
  type Queue,
  requireFields,
  type Schedule,
} from '@quorate/peer/stateless'
import { checkPeer, type RecipePeer, requireWhole } from '../arguments.ts'
import { recipePath } from '../names/recipe-keys.ts'
import { dueClockOf } from '../peer/due-clock.ts'
import { portOf } from './address.ts'
import { aboutOf } from './consumer/about.ts'
import {
  checkFilter,
  countItems,
  describeItem,
  type ItemFilter,
  listItems,
  type QueueCounts,
  type QueueItem,
} from './listing.ts'
import { describeSchedule } from './schedules/timing.ts'
import type { OldItem } from './upgrade/old-keys.ts'
import { type OldQueue, oldQueueOf } from './upgrade/old-queue.ts'

/** One call of `process` that takes items. `id` and `name` are its peer's. */
export interface QueueWorkerStatus {
  readonly id: string
  readonly name: string
  readonly concurrency: number
}

/** An item with what an operator needs besides. Times are milliseconds since 1970. */
export interface QueueItemStatus extends Omit<QueueItem, 'dueAt'> {
  /** When a delayed item gets its first or next attempt. */
  readonly dueAt: number | undefined
  readonly failedAt: number | undefined
  /** The peer that holds an active item. */
  readonly holder: { readonly id: string; readonly name: string } | undefined
  /** When an active item was claimed. */
  readonly startedAt: number | undefined
  /** The `timeoutMs` of its worker. */
  readonly timeoutMs: number | undefined
  /** Whether the handler still runs more than 3 s after its timeout. */
  readonly isOverdue: boolean
}

export interface QueueStatus extends QueueCounts {
  /** In the order of their start. */
  readonly workers: QueueWorkerStatus[]
  readonly isPaused: boolean
  /** Whether items are waiting without a pause, but no worker runs and no consumer holds an item. */
  readonly lacksWorker: boolean
  /** The active items whose handlers still run more than 3 s after their timeout. */
  readonly overdue: QueueItemStatus[]
  /** Whether it has the format of an earlier release. Only workers of that release count then. */
  readonly isUpgrading: boolean
  readonly schedules: number
  /** How many schedules were due over a minute ago. Only a consumer adds their items. */
  readonly lateSchedules: number
}

/** A group with waiting items. */
export interface QueueGroupStatus extends QueueCounts {
  readonly name: string
  /** Since when its next item has been waiting, in milliseconds since 1970. */
  readonly waitingSince: number
  /**
   * Why that item has not started: the queue is paused, an earlier item is in its backoff or waits after
   * a crash, the group is at its concurrency or at its rate, or no worker has a free slot.
   */
  readonly reason: 'paused' | 'backoff' | 'crash' | 'concurrency' | 'rate' | 'slots'
}

/** Allows for a handler's cleanup, and for a difference between two clocks. */
const overdueAfterMs = 3_000

/** Shorter delays are normal during a deploy. */
const lateAfterMs = 60_000

/** Returns the counts and workers of the queue with this name, and what keeps it from moving. */
export function queueStatus(peer: RecipePeer, name: string): QueueStatus {
  const { queue, old, nowMs } = read(peer, name)
  const counts = countItems(queue, nowMs, undefined, old)
  const consumers = [...(queue?.consumers.values() ?? [])]
  const workers = consumers.flatMap((consumer) => {
    const { peer: label, isWorker } = aboutOf(consumer)
    const { concurrency } = consumer
    return label !== undefined && isWorker && concurrency > 0 ? { ...label, concurrency } : []
  })
  workers.push(...(old?.workers ?? []))
  const overdue = queueItems(peer, name, { state: 'active' }).filter((item) => item.isOverdue)
  const isPaused = queue?.isPaused === true || old?.isPaused === true
  // An old worker that is not on the roster either holds an item or waits in the line.
  const isServed =
    consumers.length + workers.length + counts.active + (old?.sizeOf('workers') ?? 0) > 0
  const lacksWorker = counts.waiting > 0 && !isServed && !isPaused
  const late = queue?.upcoming.countWhile(({ next = nowMs }) => next < nowMs - lateAfterMs) ?? 0
  const schedules = { schedules: queue?.schedules.size ?? 0, lateSchedules: isPaused ? 0 : late }
  const isUpgrading = old !== undefined
  return { ...counts, ...schedules, workers, isPaused, lacksWorker, overdue, isUpgrading }
}

/** Lists items as the queue's `list` does, with their times and holders. It skips `offset` items. */
export function queueItems(
  peer: RecipePeer,
  name: string,
  filter: ItemFilter & { readonly offset?: number | undefined } = {},
): QueueItemStatus[] {
  const { queue, old, nowMs } = read(peer, name)
  requireFields(undefined, filter, ['state', 'group', 'limit', 'offset'])
  checkFilter(filter)
  requireWhole('offset', filter.offset ?? 0, 0, Number.MAX_SAFE_INTEGER)
  return listItems(queue, filter, nowMs, old).map((item) => statusOf(queue, item, nowMs))
}

/** Returns up to `limit` of the delayed items whose last attempt failed, in the order of their next. */
export function queueBackoffs(peer: RecipePeer, name: string, limit: number): QueueItemStatus[] {
  const { queue, nowMs } = read(peer, name)
  const tried = queue?.delayed.from(0).filter((one) => one.error !== undefined && one.time > nowMs)
  return Array.from(tried?.take(limit) ?? [], (item) => statusOf(queue, item, nowMs))
}

/** Returns up to `limit` of the schedules, in the order of their next occurrence. `rule` is for display. */
export function queueSchedules(peer: RecipePeer, name: string, limit: number): Schedule[] {
  const { upcoming, schedules } = read(peer, name).queue ?? {}
  const ended = schedules?.values().filter(({ next }) => next === undefined)
  return [...(upcoming?.from(0).take(limit) ?? []), ...(ended?.take(limit) ?? [])]
    .slice(0, limit)
    .map((one) => ({ ...one, rule: describeSchedule(one.rule) }))
}

/**
 * Identifies the first waiting item. The result changes whenever that item is taken, even if it is
 * given back. It is undefined if no item is waiting.
 */
export function queueHead(peer: RecipePeer, name: string): string | undefined {
  const { queue, old, nowMs } = read(peer, name)
  const [head] = listItems(queue, { state: 'waiting', limit: 1 }, nowMs, old)
  return head && `${head.number} ${head.claim}`
}

/** Returns up to `limit` of the groups that have waited longest, the longest first. */
export function queueGroups(peer: RecipePeer, name: string, limit: number): QueueGroupStatus[] {
  const { queue, nowMs } = read(peer, name)
  if (queue === undefined) return []
  const since = new Map<string | undefined, number>()
  for (const { name, line } of queue.groups) if (line.first) since.set(name, line.first.time)
  for (const { group, time } of queue.suspects)
    since.set(group, Math.min(time, since.get(group) ?? time))
  since.delete(undefined)
  const longest = [...since].sort((a, b) => a[1] - b[1]).slice(0, limit) as [string, number][]
  let concurrency = 1
  for (const consumer of queue.consumers.values())
    concurrency = Math.max(concurrency, aboutOf(consumer).groupConcurrency)
  return longest.map(([name, waitingSince]) => {
    const group = queue.groups.get(name) as Group
    const reason = queue.isPaused ? 'paused' : reasonOf(group, concurrency)
    return { name, ...countItems(queue, nowMs, name), waitingSince, reason }
  })
}

function reasonOf(group: Group, concurrency: number): QueueGroupStatus['reason'] {
  if (group.active >= concurrency) return 'concurrency'
  if (group.blockers > 0 && (concurrency === 1 || group.line.size === 0))
    return group.others?.values().some(({ state }) => state === 'waiting') ? 'crash' : 'backoff'
  return group.isAtRate ? 'rate' : 'slots'
}

function read(
  peer: RecipePeer,
  name: string,
): { queue: Queue | undefined; old: OldQueue | undefined; nowMs: number } {
  checkPeer(peer)
  const path = recipePath('queues', name)
  return {
    queue: portOf(peer).get(path),
    old: oldQueueOf(peer, path),
    nowMs: dueClockOf(peer).now(),
  }
}

function statusOf(queue: Queue | undefined, item: Item | OldItem, nowMs: number): QueueItemStatus {
  const described = describeItem(item, nowMs)
  const timeIf = (state: string) => (described.state === state ? item.time : undefined)
  const consumer = 'holder' in item ? queue?.consumers.get(item.holder ?? '') : undefined
  const about = consumer && aboutOf(consumer)
  const timeoutMs = about?.timeoutMs
  return {
    ...described,
    dueAt: timeIf('delayed'),
    failedAt: timeIf('failed'),
    startedAt: consumer && item.time,
    holder: about?.peer,
    timeoutMs,
    isOverdue: timeoutMs !== undefined && nowMs > item.time + timeoutMs + overdueAfterMs,
  }
}
