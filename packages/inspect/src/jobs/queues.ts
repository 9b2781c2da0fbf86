/** The state of one queue. These functions read only the replica, so they need no quorum. */
import type { QueueCounts, QueueItemState } from '@quorate/recipes'
import {
  type QueueItemStatus,
  type QueueWorkerStatus,
  queueHead,
  queueItems,
  queueStatus,
} from '@quorate/recipes/internal'
import type { ReplicaView } from '../outage/replica-view.ts'
import { IdleQueues } from './idle-queues.ts'

export interface QueueFacts extends QueueCounts {
  readonly name: string
  /** Callers of `take` are missing. */
  readonly workers: readonly QueueWorkerStatus[]
  readonly isPaused: boolean
  /** Whether items wait with no worker and no pause, and none has been taken since an earlier call. */
  readonly lacksWorker: boolean
  /** Whether only a call `idleAfterMs` from now can tell `lacksWorker`. */
  readonly isUndecided: boolean
  /** The active items whose handlers still run long after their timeout. */
  readonly overdue: readonly QueueItemStatus[]
}

/** All tools on one peer share what they have seen. */
const idleQueues = new WeakMap<ReplicaView['jobs'], IdleQueues>()

export function queueFacts(view: ReplicaView, name: string): QueueFacts {
  const { waiting, delayed, active, failed, workers, isPaused, ...status } = queueStatus(view, name)
  const common = { name, waiting, delayed, active, failed, workers, isPaused }
  // Without a quorum no worker can take an item or record its end, so neither says anything.
  if (view.isStale) return { ...common, lacksWorker: false, isUndecided: false, overdue: [] }
  const idle = idleQueues.get(view.jobs) ?? new IdleQueues()
  idleQueues.set(view.jobs, idle)
  const idleness = idle.look(name, {
    atMs: view.jobs.time.dateNow(),
    head: queueHead(view, name),
    hasRoster: workers.length > 0,
    isUnserved: status.lacksWorker,
  })
  const [lacksWorker, isUndecided] = [idleness === 'yes', idleness === 'undecided']
  const overdue = status.overdue.filter((item) => isHung(view, item))
  return { ...common, lacksWorker, isUndecided, overdue }
}

/** Failed items come newest first, and the others in the order in which they run. */
export function itemsOf(
  view: ReplicaView,
  name: string,
  filter: { readonly state: QueueItemState; readonly limit: number },
): QueueItemStatus[] {
  return queueItems(view, name, filter).map((item) => ({ ...item, isOverdue: isHung(view, item) }))
}

/** The item of a dead holder stays active until its session expires, but no handler runs. */
function isHung(view: ReplicaView, { isOverdue, holder }: QueueItemStatus): boolean {
  return isOverdue && !view.isStale && !(holder && view.isDead(holder.id))
}

/** The first active items. The overdue ones come first, so that `max` does not hide them. */
export function firstActive(view: ReplicaView, facts: QueueFacts, max: number): QueueItemStatus[] {
  const first = itemsOf(view, facts.name, { state: 'active', limit: max })
  return [...facts.overdue, ...first.filter(({ isOverdue }) => !isOverdue)].slice(0, max)
}
