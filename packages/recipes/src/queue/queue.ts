/**
 * A FIFO queue. Each item has one consumer at a time, and returns to its position if that
 * consumer dies.
 *
 * Delivery is at least once: an item stays in the queue until its consumer calls `done`. A consumer
 * that dies or is cut off before then may have done the work, which is then repeated with an
 * `attempt` above 1. Use fencing tokens for work that must not happen twice.
 *
 * - No item is lost. Only its consumer completes or moves a taken one, and only while the
 *   consumer's key exists. A move deletes one key and creates the other in one transaction.
 * - No item has two consumers. A take changes the item's counter key, at the revision at which the
 *   replica saw it free, and creates the consumer's key in the same transaction. That key is
 *   deleted with its session, after the consumer's own deadline has passed.
 * - An id has one item. A value that replaces an active item waits below that item's counter as its
 *   successor, and takes its place in the transaction that removes it.
 * - A producer never exceeds its `capacity`. A put commits only if there was no other put since
 *   this replica counted, and without puts and retries the count can only fall.
 * - The queue's own key may be deleted at any time. No item depends on it, and the next number
 *   exceeds all existing ones. An item number may be reused, but a consumer's key never is. A
 *   producer that misses a put because of the deletion finds its number in use and retries. Only if
 *   that item was already done can there be one item too many.
 * - A full store can be drained. Each put reserves space with a placeholder key, which the
 *   consumer's key replaces if the store is full. If that consumer dies, other writes may use the
 *   space. Later items then go first, until a take finds space and reserves it again.
 *
 * Competing producers take turns, and so do competing consumers (`turn.ts`). Workers have their own
 * line (`worker/line.ts`). A take costs more with each item that is held, so the queue suits up to
 * hundreds of items in progress. It is not a message broker.
 */

import type { AbortOptions } from '@quorate/peer'
import { requireFields } from '@quorate/peer/stateless'
import { checkName, checkOptions, checkPeer, type RecipePeer, requireWhole } from '../arguments.ts'
import { recipeKeys } from '../names/recipe-keys.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import { type Consumer, consumer } from './consumer.ts'
import { bytesEncoding, type Encoding, jsonEncoding, textEncoding } from './encodings.ts'
import { QueueKeys } from './keys.ts'
import { type Management, management } from './management.ts'
import { type Producer, producer } from './put/producer.ts'
import { checkedSettings, type ProcessOptions, type QueueHandler } from './worker/options.ts'
import { type QueueWorker, startWorker } from './worker/worker.ts'

export interface QueueOptions {
  /**
   * The maximum number of waiting, delayed and taken items, from 1 to 10,000. It is checked on put,
   * so users with different capacities each apply their own. @default no limit but the store's size
   */
  readonly capacity?: number | undefined
}

/** The calls that put and take single items. */
export interface Queue<T = Uint8Array> extends Producer<T>, Consumer<T> {
  /**
   * Counts the waiting items and those taken but not done, as up to date as `state.get`. `counts`
   * also has the delayed and failed ones.
   */
  count: (options?: AbortOptions) => Promise<{ readonly waiting: number; readonly taken: number }>
}

/** All calls of a queue. */
export interface WorkQueue<T = Uint8Array> extends Queue<T>, Management<T> {
  /**
   * Starts a worker that calls `handler` for each item, until `stop()`, a drain or the peer's stop.
   * An item whose handler throws is tried again after a delay, and kept as failed after its last attempt.
   *
   * @throws QuorateError ERR_QUORATE_OPTION
   */
  process: (handler: QueueHandler<T>, options?: ProcessOptions) => QueueWorker
}

/** The same queue with decoded items. `T` is not checked at run time. */
export interface QueueViews<T = unknown> {
  /** Items as UTF-8 text. */
  readonly text: WorkQueue<string>
  /** Items as JSON. */
  readonly json: WorkQueue<T>
}

const maxCapacity = 10_000

/** Returns the cluster-wide queue with this name. `T` is the type of its JSON items. */
export function queue<T = unknown>(
  peer: KeyPeer,
  name: string,
  options: QueueOptions = {},
): WorkQueue & QueueViews<T> {
  checkPeer(peer)
  requireFields(undefined, options, ['capacity'])
  const { capacity = Number.POSITIVE_INFINITY } = options
  if (options.capacity !== undefined) requireWhole('capacity', capacity, 1, maxCapacity)
  const keys = new QueueKeys(peer.state.local, checkName(name))
  const viewOf = <Item>({ encode, decode }: Encoding<Item>): WorkQueue<Item> => ({
    ...producer(peer, keys, { capacity, encode }),
    ...consumer(peer, keys, decode),
    ...management(peer, keys, decode),
    process: (handler, options = {}) =>
      startWorker({
        peer,
        name,
        keys,
        decode,
        handler,
        settings: checkedSettings(handler, options),
      }),
    async count(options = {}) {
      checkOptions(options)
      await peer.state.sync(options)
      return keys.count()
    },
  })
  return { ...viewOf(bytesEncoding), text: viewOf(textEncoding), json: viewOf(jsonEncoding<T>()) }
}

/** Returns the sorted names of the queues that have keys on this replica. */
export function queueNames(peer: RecipePeer): string[] {
  checkPeer(peer)
  const names = ['/recipes/queues', '/recipes/escaped/queues'].flatMap((folder) =>
    peer.state.local
      .children(folder)
      .names.flatMap((name) => recipeKeys.parse(`${folder}/${name}`)?.name ?? []),
  )
  return [...new Set(names)].sort()
}
