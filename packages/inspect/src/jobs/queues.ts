/** The state of one queue. These functions read only the copy, so they need no quorum. */
import type { QueueItemState } from '@quorate/recipes'
import {
  type QueueItemStatus,
  type QueueStatus,
  queueBackoffs,
  queueGroups,
  queueHead,
  queueItems,
  queueStatus,
} from '@quorate/recipes/internal'
import type { CopyView } from '../outage/copy-view.ts'
import { IdleQueues } from './idle-queues.ts'

export interface QueueFacts extends QueueStatus {
  readonly name: string
  /** Whether items wait with no worker and no pause, and none has been taken since an earlier call. */
  readonly lacksWorker: boolean
  /** Whether only a call `idleAfterMs` from now can tell `lacksWorker`. */
  readonly isUndecided: boolean
}

const reasons = {
  paused: 'the queue is paused',
  backoff: 'an earlier item waits for its next attempt',
  crash: 'an item waits after a crash',
  concurrency: 'the group is at its concurrency',
  rate: 'the group is at its rate',
  slots: 'no worker has a free slot',
}

/** All tools on one peer share what they have seen. */
const idleQueues = new WeakMap<CopyView['members'], IdleQueues>()

export function queueFacts(view: CopyView, name: string): QueueFacts {
  const status = { name, ...queueStatus(view, name) }
  // Without a quorum no worker can take an item or record its end, so neither says anything.
  if (view.isStale)
    return { ...status, lacksWorker: false, isUndecided: false, overdue: [], lateSchedules: 0 }
  const idle = idleQueues.get(view.members) ?? new IdleQueues()
  idleQueues.set(view.members, idle)
  const idleness = idle.look(name, {
    atMs: view.jobs.time.dateNow(),
    head: queueHead(view, name),
    hasRoster: status.workers.length > 0,
    isUnserved: status.lacksWorker,
  })
  const [lacksWorker, isUndecided] = [idleness === 'yes', idleness === 'undecided']
  const overdue = status.overdue.filter((item) => isHung(view, item))
  return { ...status, lacksWorker, isUndecided, overdue }
}

/** Failed items come newest first, and the others in the order in which they run. */
export function itemsOf(
  view: CopyView,
  name: string,
  filter: { readonly state: QueueItemState; readonly limit: number; readonly offset?: number },
): QueueItemStatus[] {
  return queueItems(view, name, filter).map((item) => ({ ...item, isOverdue: isHung(view, item) }))
}

/** The item of a dead holder stays active until its session expires, but no handler runs. */
function isHung(view: CopyView, { isOverdue, holder }: QueueItemStatus): boolean {
  return isOverdue && !view.isStale && !(holder && view.isDead(holder.id))
}

/** The first active items. The overdue ones come first, so that `max` does not hide them. */
export function firstActive(view: CopyView, facts: QueueFacts, max: number): QueueItemStatus[] {
  const first = itemsOf(view, facts.name, { state: 'active', limit: max })
  return [...facts.overdue, ...first.filter(({ isOverdue }) => !isOverdue)].slice(0, max)
}

/** The first delayed items. Those in their backoff come first, so that `max` does not hide them. */
export function firstDelayed(view: CopyView, name: string, max: number): QueueItemStatus[] {
  const first = itemsOf(view, name, { state: 'delayed', limit: max })
  const untried = first.filter(({ error }) => error === undefined)
  return [...queueBackoffs(view, name, max), ...untried].slice(0, max)
}

/** The groups that have waited longest, each with its reason in words. */
export function waitingGroups(view: CopyView, name: string, max: number) {
  return queueGroups(view, name, max).map((group) => ({ ...group, why: reasons[group.reason] }))
}
