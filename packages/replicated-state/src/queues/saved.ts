/** A queue as a backup holds it: as it would be if every session ended. */
import { release } from './endings.ts'
import type { ImportAction, SavedItem } from './operation.ts'
import { Queue } from './queue.ts'
import type { Item } from './records.ts'

export interface SavedQueue extends Pick<ImportAction, 'isPaused' | 'schedules' | 'items'> {
  readonly path: string
}

export function importOf(parts: Partial<ImportAction>): ImportAction {
  return { type: 'import', isPaused: false, schedules: [], items: [], steps: [], ...parts }
}

export function savedQueueOf(queue: Queue): SavedQueue {
  const { path, isPaused } = queue
  // Only this copy changes. Its sequence starts above every position.
  const released = new Queue(path, { bytes: 0, sequence: 2 ** 52, consumers: 0 })
  const items: Item[] = []
  for (const [id, schedule] of queue.schedules) released.schedules.set(id, schedule)
  for (const item of queue.items.values()) {
    if (item.state !== 'active') items.push(item)
    else {
      const copy = { ...item }
      released.change(undefined, copy)
      release(released, copy)
    }
  }
  for (const item of released.items.values()) items.push(item)
  items.sort((a, b) => a.position - b.position)
  const schedules = Array.from(queue.schedules.values(), ({ revision: _, ...rest }) => rest)
  return { path, isPaused, schedules, items: items.map((item) => savedItemOf(queue, item)) }
}

function savedItemOf(queue: Queue, item: Item): SavedItem {
  const { value, id, group, priority, time, at, isIdGenerated, state } = item
  const { attempts, takes, crashes, error } = item
  // Runs of one schedule must not overlap, and a newer one stands for an earlier one.
  const isRun = at !== undefined || queue.isOfScheduler
  return {
    ...{ value, id, group, priority, time, at, isIdGenerated, attempts, takes, crashes, error },
    ifExists: isRun ? 'ignore' : 'fail',
    isDelayed: state === 'delayed',
    isFailed: state === 'failed',
  }
}
