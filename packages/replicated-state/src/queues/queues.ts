/**
 * All queues of the cluster. They are replicated state beside the keys, and share the store's limit.
 *
 * - No item is lost. Only its holder completes it, and only under the claim that it was given.
 * - No item has two holders. A claim chooses only waiting items, and a hold ends only by its
 *   holder's report or with its session, which outlasts the holder's own deadline.
 * - An id has at most one put and one occurrence, and they are never active together. A put beside an
 *   active put waits as its successor. A cancelled item keeps its id busy in the same way.
 * - The steps of a completion commit exactly when it ends a held item that is not cancelled.
 * - A full store can be drained, because only a put, a schedule and a pause need space.
 */
import type { LogTime } from '../log/entry.ts'
import { addLetter } from './dead-letters.ts'
import { release } from './endings.ts'
import { maxQueueBatch } from './operation.ts'
import { replaced } from './puts.ts'
import { type Fits, newTotals, Queue, type QueueRecord, type Totals } from './queue.ts'
import type { Item } from './records.ts'
import { untie } from './schedules.ts'

export class Queues implements Iterable<Queue> {
  readonly totals: Totals = newTotals(0, true)
  /** Called while an entry that changes this queue is applied. It must not read the state yet. */
  onChange: ((path: string) => void) | undefined
  readonly #byPath = new Map<string, Queue>();

  [Symbol.iterator](): MapIterator<Queue> {
    return this.#byPath.values()
  }

  get bytes(): number {
    return this.totals.bytes
  }

  /** The log time after which `expire` has work. By the former rules, only actions expire starts. */
  get expiresAt(): LogTime | undefined {
    const wakeAt = this.totals.hasFormerRules ? undefined : this.totals.rated.first?.wakeAt
    return wakeAt === undefined ? undefined : wakeAt - 1
  }

  /** Forgets a bounded number of the starts that have left their windows. */
  expire(time: LogTime): void {
    for (let left = maxQueueBatch; left > 0 && (this.expiresAt ?? time) < time;) {
      const queue = this.totals.rated.first as Queue
      left -= queue.expireStarts(time, left)
      this.close(queue)
    }
  }

  /** Ends the former rules. A put that waits to replace an active occurrence becomes an item beside it. */
  adoptRules(): void {
    if (!this.totals.hasFormerRules) return
    this.totals.hasFormerRules = false
    for (const queue of this) {
      if (queue.schedules.size > 0) queue.recount()
      for (const item of [...queue.occurrences.values()].sort((a, b) => a.number - b.number)) {
        if (item.successor === undefined) continue
        queue.change(item, { ...item, successor: undefined })
        queue.change(undefined, replaced(queue, undefined, item.successor))
      }
      this.onChange?.(queue.path)
    }
  }

  /** Call it for each deleted key. */
  onKeyDeleted(path: string): void {
    const queue = this.#byPath.size > 0 ? this.#byPath.get(path) : undefined
    if (queue === undefined || queue.hasFormerRules) return
    untie(queue)
    this.close(queue)
  }

  get(path: string): Queue | undefined {
    return this.#byPath.get(path)
  }

  /** The queues as they are now. Later entries do not change the result. */
  list(): QueueRecord[] {
    return Array.from(this, (queue) => queue.record)
  }

  /** Returns the queue, to change it. Pass it to `close` afterwards. */
  open(path: string): Queue {
    const queue = this.#byPath.get(path) ?? this.blank(path)
    this.#byPath.set(path, queue)
    return queue
  }

  /** An empty queue that is not stored. */
  blank(path: string): Queue {
    return new Queue(path, this.totals)
  }

  /** Deletes the queue if nothing is left of it. */
  close(queue: Queue): void {
    const isEmpty = !queue.hasData && queue.consumers.size === 0 && queue.groups.size === 0
    if (isEmpty) this.#byPath.delete(queue.path)
    this.onChange?.(queue.path)
  }

  /**
   * Releases the session's items. It also forgets what abandoned queues have left: their starts, and the
   * runs of a former scheduler whose record has been deleted.
   */
  endSession(
    session: number,
    time: LogTime,
    hasKey: (path: string) => boolean,
    fitsOf: (path: string) => Fits,
  ): void {
    for (const queue of this) {
      if (queue.consumers.size === 0 && queue.isOfFormerScheduler && !hasKey(queue.path))
        queue.clear()
      const ended = [...queue.consumers].filter(([, consumer]) => consumer.session === session)
      const isAbandoned = !queue.hasData && queue.consumers.size === 0
      // This entry has no log time of its own, so it must stamp no start.
      if (isAbandoned && queue.groups.wakeAt !== 0) queue.expireStarts(time)
      const failures: Item[] = []
      const onReplaced = (failure: Item) => failures.push(failure)
      for (const [key, consumer] of ended) {
        // Sort, because a set restored from a snapshot has a different insertion order.
        for (const number of [...(queue.held.get(key) ?? [])].sort((a, b) => a - b))
          release(queue, queue.items.get(number) as Item, { fits: fitsOf(queue.path), onReplaced })
        queue.setConsumer({ ...consumer, concurrency: 0 })
      }
      for (const failure of failures.sort((a, b) => a.number - b.number))
        addLetter(this, queue, failure.deadLetter as string, failure)
      if (isAbandoned || ended.length > 0) this.close(queue)
    }
  }
}
