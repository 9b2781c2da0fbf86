/** A queue as a backup holds it: as it would be if every session ended. */
import { release } from './endings.ts'
import type { ImportAction, SavedItem } from './operation.ts'
import { newTotals, Queue } from './queue.ts'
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
  const released = new Queue(path, newTotals(2 ** 52, queue.hasFormerRules))
  const items: Item[] = []
  for (const consumer of queue.consumers.values()) released.setConsumer(consumer, true)
  for (const item of queue.items.values()) {
    if (item.state !== 'active') items.push(item)
    else {
      const copy = { ...item }
      const schedule = queue.schedules.get(item.id ?? '')
      if (schedule !== undefined) released.setSchedule(schedule.id, { ...schedule })
      released.change(undefined, copy)
      release(released, copy, { fits: () => true, onReplaced: () => {} })
    }
  }
  for (const item of released.items.values()) items.push(item)
  items.sort((a, b) => a.position - b.position)
  const schedules = Array.from(queue.schedules.values(), (one) => {
    const { revision: _, ...rest } = released.schedules.get(one.id) ?? one
    return rest
  })
  return { path, isPaused, schedules, items: items.map((item) => savedItemOf(queue, item)) }
}

function savedItemOf(queue: Queue, item: Item): SavedItem {
  const { value, id, group, priority, time, at, isIdGenerated, state } = item
  const { attempts, takes, crashes, error } = item
  // Runs of one schedule must not overlap, and a newer one stands for an earlier one.
  const isRun =
    at !== undefined || queue.isOfFormerScheduler || queue.schedules.get(id ?? '')?.isTied
  return {
    ...{ value, id, group, priority, time, at, isIdGenerated, attempts, takes, crashes, error },
    ifExists: isRun ? 'ignore' : 'fail',
    isDelayed: state === 'delayed',
    isFailed: state === 'failed',
    ...(item.isFresh && { isFresh: true }),
    ...(item.isPostponed && { isPostponed: true }),
    ...(item.origin && { origin: item.origin }),
  }
}
