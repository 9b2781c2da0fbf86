/** The calls that read, repair and pause a queue. They work on any peer, with or without a worker. */

import { type AbortOptions, realTime } from '@quorate/peer'
import { requireRule } from '@quorate/peer/stateless'
import { checkOptions, requireWhole } from '../arguments.ts'
import { unlessRefused } from '../keys/outcomes.ts'
import { confirmClock, dueClockOf } from '../peer/due-clock.ts'
import type { KeyPeer, KeyState } from '../peer/key-peer.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { type Encoding, withValue } from './encodings.ts'
import type { QueueKeys, StoredItem } from './keys.ts'
import { checkId, labelOf } from './labels.ts'
import {
  checkFilter,
  describeItem,
  type ItemFilter,
  type ListedItem,
  listItems,
  type QueueItem,
} from './listing.ts'
import { requeue } from './retry.ts'
import { deleteItem, empty, isConflict } from './steps.ts'

export interface QueueCounts {
  /** Items that a consumer can take now, including delayed ones that are due. */
  readonly waiting: number
  /** Items that wait for their `delayMs`, or for their next attempt. */
  readonly delayed: number
  /** Items that a handler or a caller of `take` holds. */
  readonly active: number
  readonly failed: number
}

export interface FailedItem<T = Uint8Array> {
  /** The id that `put` was given. An item without one gets a new id each time it fails for good. */
  readonly id: string
  /** If the item does not decode, reading this throws ERR_QUORATE_VALUE. */
  readonly value: T
  /** The message of the last attempt's error and those of its causes, cut to 1,000 characters. */
  readonly error: string
  readonly attempts: number
}

export interface CountsOptions extends AbortOptions {
  /** Answers at once from this replica, which may lag, as `state.local` does. @default false */
  readonly local?: boolean | undefined
}

export interface FailedOptions extends CountsOptions {
  /** The most items to return. @default 1000 */
  readonly limit?: number | undefined
}

export interface ListOptions extends CountsOptions, ItemFilter {}

export interface Management<T> {
  /**
   * Counts the items. With a quorum, the result is as up to date as `state.get`. Without one, it
   * comes from this replica within a second.
   */
  counts: (options?: CountsOptions) => Promise<QueueCounts>
  /** Returns the item with this id, or undefined if there is none. It is as up to date as `counts`. */
  get: (id: string, options?: CountsOptions) => Promise<QueueItem<T> | undefined>
  /**
   * Lists items: failed ones newest first, and the others in the order in which they run. It is as up
   * to date as `counts`.
   */
  list: (options?: ListOptions) => Promise<QueueItem<T>[]>
  /** Lists the items whose last attempt failed, newest first. It is as up to date as `counts`. */
  failed: (options?: FailedOptions) => Promise<FailedItem<T>[]>
  /**
   * Moves a failed item to the end of the queue, with all its attempts again, whatever the capacity.
   * Returns false if no failed item has this id.
   */
  retry: (id: string, options?: AbortOptions) => Promise<boolean>
  /** Deletes a waiting, delayed or failed item. Returns false if there is none, or if it is active. */
  remove: (id: string, options?: AbortOptions) => Promise<boolean>
  /**
   * Stops the workers and `take` on every peer from claiming items, until `resume`. Claims in flight
   * and running handlers finish, and `put` goes on.
   *
   * @throws QuorateError ERR_QUORATE_STORE_FULL
   */
  pause: (options?: AbortOptions) => Promise<void>
  /** Ends the pause, if there is one. It also works in a full store. */
  resume: (options?: AbortOptions) => Promise<void>
}

const maxCatchUpMs = 1_000

export function management<T>(
  peer: KeyPeer,
  keys: QueueKeys,
  decode: Encoding<T>['decode'],
): Management<T> {
  const { state } = peer
  const now = () => dueClockOf(peer).now()
  const confirm = async (late: AbortSignal) => {
    if (keys.sizeOf(keys.delayed) > 0) await confirmClock(dueClockOf(peer), late)
  }
  const decoded = ({ stored, ...item }: ListedItem) => withValue(item, stored.key, decode)
  return {
    async counts(options = {}) {
      checkOptions(options, 'local')
      await catchUp(state, options, confirm)
      return keys.counts(now())
    },
    async get(id, options = {}) {
      checkId(id)
      checkOptions(options, 'local')
      await catchUp(state, options, confirm)
      const item = find(keys, id)
      return item && decoded(describeItem(keys, item, now()))
    },
    async list(options = {}) {
      checkOptions(options, 'state', 'limit', 'local')
      checkFilter(options)
      await catchUp(state, options, confirm)
      return listItems(keys, options, now()).map(decoded)
    },
    async failed(options = {}) {
      checkOptions(options, 'limit', 'local')
      const { limit = 1_000 } = options
      requireWhole('limit', limit, 0, Number.MAX_SAFE_INTEGER)
      await catchUp(state, options)
      const items = keys.each('failed', { reverse: true }).take(limit)
      return Array.from(items, (item) => {
        const { id = item.name, attempts } = labelOf(item.name)
        return withValue({ id, error: keys.errorOf(item), attempts }, item.key, decode)
      })
    },
    async retry(id, options = {}) {
      checkId(id)
      checkOptions(options)
      await state.sync(options)
      const choose = () => {
        const item = find(keys, id)
        return item?.folder === 'failed' ? [item] : []
      }
      return (await requeue(state, keys, { choose, signal: options.signal })).length > 0
    },
    async remove(id, options = {}) {
      checkId(id)
      checkOptions(options)
      await state.sync(options)
      return await remove(state, keys, id, options)
    },
    async pause(options = {}) {
      checkOptions(options)
      const create = () => state.create(keys.paused, empty, options)
      await unlessRefused(create, options, 'ERR_QUORATE_KEY_EXISTS')
    },
    async resume(options = {}) {
      checkOptions(options)
      const remove = () => state.delete(keys.paused, options)
      await unlessRefused(remove, options, 'ERR_QUORATE_KEY_MISSING')
    },
  }
}

/** Waits for a sync, but not for long, because the tools must also answer during an outage. */
async function catchUp(
  state: KeyState,
  { signal, local = false }: CountsOptions,
  afterSync?: (late: AbortSignal) => Promise<void>,
): Promise<void> {
  requireRule('local', local, typeof local === 'boolean', 'true or false')
  signal?.throwIfAborted()
  if (local || state.session.status !== 'connected') return
  const late = new AbortController()
  const timer = realTime.setTimeout(() => late.abort(), maxCatchUpMs)
  const synced = state
    .sync({ signal: late.signal })
    .then(() => afterSync?.(late.signal))
    .catch(() => {})
  await unlessAborted(
    synced.finally(() => realTime.clearTimeout(timer)),
    signal,
  )
}

/** The id of a failed item that was put without one is the name of its key. */
function find(keys: QueueKeys, id: string): StoredItem | undefined {
  const isName = /^\d{16}-\d{4}-[\da-f]{12}$/.test(id)
  return (isName ? keys.item('failed', id) : undefined) ?? keys.lookUp(id).item
}

async function remove(
  state: KeyState,
  keys: QueueKeys,
  id: string,
  options: AbortOptions,
): Promise<boolean> {
  for (;;) {
    options.signal?.throwIfAborted()
    const item = find(keys, id)
    if (item === undefined) return false
    const transaction = state.transaction()
    if (item.folder === 'items') {
      // Deleting an active item would free its id, and a new item could run beside its handler.
      if (keys.isTaken(item.name)) return false
      const takings = keys.takingsOf(item.key.path)
      const counter = state.local.get(takings)
      transaction.check(takings, { revision: counter?.revision ?? 0 })
      // An operator may have deleted the counter, and a step cannot delete a missing key.
      if (counter === undefined) transaction.create(takings, new Uint8Array())
    }
    deleteItem(transaction, keys, item)
    try {
      await transaction.commit(options)
      return true
    } catch (error) {
      if (!isConflict(error)) throw error
    }
  }
}
