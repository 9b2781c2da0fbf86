/** Moves the items that have failed for good to another queue. */
import { newItem } from './puts.ts'
import type { Queue } from './queue.ts'
import { bytesOfItem, type Item } from './records.ts'

interface Queues {
  open: (path: string) => Queue
  close: (queue: Queue) => void
}

/**
 * Moves those of these items that have failed to the queue at `path`. A put only changes its
 * queue, so it needs no free space. A schedule adds items without end, so an occurrence stays
 * as failed unless it `fits`.
 */
export function moveFailed(
  queues: Queues,
  from: Queue,
  path: string,
  numbers: readonly number[],
  fits: (bytes: number) => boolean,
): void {
  for (const number of numbers) {
    const item = from.items.get(number)
    if (item?.state !== 'failed' || (item.at !== undefined && !fits(bytesOfItem(item)))) continue
    from.change(item, undefined)
    addLetter(queues, from, path, item, number)
  }
}

/**
 * Adds a failed item to the queue at `path`, under a generated id that replaces nothing. A worker finds
 * the letter by the item's `number`. Leave that out if a replacement has inherited it.
 */
export function addLetter(
  queues: Queues,
  from: Queue,
  path: string,
  item: Item,
  number?: number,
): void {
  const { id, isIdGenerated, error = '' } = item
  // A letter that fails too still stands for the first item.
  const first = item.origin ?? { path: from.path, id: isIdGenerated ? undefined : id }
  const to = queues.open(path)
  const position = to.nextNumber()
  const letter = newItem({ ...item, id: to.generateId(position), isDelayed: false }, position)
  const origin = { ...first, error }
  to.change(undefined, { ...letter, number: number ?? position, isIdGenerated: true, origin })
  queues.close(to)
}
