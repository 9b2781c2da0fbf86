/** The calls that read, repair and pause a queue. They work on any peer, with or without a worker. */

import { type AbortOptions, realTime } from '@quorate/peer'
import { type Item, type OldItem, requireRule } from '@quorate/peer/stateless'
import { checkOptions } from '../arguments.ts'
import { deferWrite } from '../peer/deferred-writes.ts'
import { confirmClock, dueClockOf } from '../peer/due-clock.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { mapInSlices } from '../waiting/time-slices.ts'
import { portOf, type QueueAddress } from './address.ts'
import { checkGroup, checkId } from './checks.ts'
import { type Encoding, withValue } from './encodings.ts'
import {
  checkFilter,
  countItems,
  describeItem,
  type ItemFilter,
  listItems,
  type QueueCounts,
  type QueueItem,
} from './listing.ts'
import { oldQueueOf } from './upgrade/old-queue.ts'
import { whenNative } from './upgrade/when-native.ts'
import { type ClearOptions, clearItems } from './writes/clear.ts'
import { changeItem, retryItem } from './writes/repairs.ts'

export interface FailedItem<T = Uint8Array> {
  /** The id that `put` was given, or else a generated one, which lasts until a `retry`. */
  readonly id: string
  readonly group: string | undefined
  readonly priority: number
  /** If the item does not decode, reading this throws ERR_QUORATE_VALUE. */
  readonly value: T
  /** The message of the last attempt's error and those of its causes, cut to 1,000 characters. */
  readonly error: string
  readonly attempts: number
}

interface ReadOptions extends AbortOptions {
  /** Answers at once from this replica, which may lag, as `state.local` does. @default false */
  readonly local?: boolean | undefined
}

export interface CountsOptions extends ReadOptions, Pick<ItemFilter, 'group'> {}

export interface FailedOptions extends ReadOptions {
  /** The most items to return. @default all */
  readonly limit?: number | undefined
}

export interface ListOptions extends ReadOptions, ItemFilter {}

export interface Management<T> {
  /**
   * Counts the items. With a quorum, the result is as up to date as `state.get`. Without one, it
   * comes from this replica within a second.
   */
  counts: (options?: CountsOptions) => Promise<QueueCounts>
  /** Returns the item with this id, or undefined if there is none. It is as up to date as `counts`. */
  get: (id: string, options?: ReadOptions) => Promise<QueueItem<T> | undefined>
  /**
   * Lists items: failed ones newest first, and the others in the order in which they run. It is as up
   * to date as `counts`.
   */
  list: (options?: ListOptions) => Promise<QueueItem<T>[]>
  /** Lists the items whose last attempt failed, newest first. It is as up to date as `counts`. */
  failed: (options?: FailedOptions) => Promise<FailedItem<T>[]>
  /**
   * Moves a failed item to the end of the queue, with all its attempts again, whatever the capacity.
   * An item in its backoff, or a postponed one, may start now, and keeps its place and its count.
   * Returns false if no such item has this id.
   */
  retry: (id: string, options?: AbortOptions) => Promise<boolean>
  /** Deletes a waiting, delayed or failed item. Returns false if there is none, or if it is active. */
  remove: (id: string, options?: AbortOptions) => Promise<boolean>
  /**
   * Deletes an item in any state, with its pending replacement, and returns whether it existed. The signal
   * of a running handler aborts. Until that handler ends, the item counts as active, so neither a later
   * put of its id nor the next item of its group starts beside it.
   */
  cancel: (id: string, options?: AbortOptions) => Promise<boolean>
  /**
   * Deletes all items, or those of a `group`, in a `state`, or both. A running handler loses its item,
   * and its signal aborts. A pause and the schedules stay.
   */
  clear: (options?: ClearOptions) => Promise<void>
  /**
   * Stops the workers and `take` on every peer from claiming items, until `resume`. Running handlers
   * finish, and `put` goes on. It also works in a full store.
   */
  pause: (options?: AbortOptions) => Promise<void>
  /** Ends the pause, if there is one. */
  resume: (options?: AbortOptions) => Promise<void>
  /** Whether the queue is paused. It is as up to date as `counts`. */
  isPaused: (options?: ReadOptions) => Promise<boolean>
}

const maxCatchUpMs = 1_000

export function management<T>(address: QueueAddress, decode: Encoding<T>['decode']): Management<T> {
  const { peer, path } = address
  const queue = () => portOf(peer).get(path)
  const old = () => oldQueueOf(peer, path)
  const now = () => dueClockOf(peer).now()
  const decoded = <Stored extends { readonly value: Uint8Array }>({ value, ...item }: Stored) =>
    withValue(item, () => decode(value, path))
  const setPaused = async (isPaused: boolean, options: AbortOptions = {}) => {
    checkOptions(options)
    using _ = deferWrite(peer.state)
    await whenNative(peer, path, options)
    await portOf(peer).submit(path, { type: 'pause', isPaused }, options)
  }
  return {
    async counts(options = {}) {
      checkOptions(options, 'local', 'group')
      checkGroup(options.group)
      await catchUp(address, options)
      return countItems(queue(), now(), options.group, old())
    },
    async get(id, options = {}) {
      checkId(id)
      checkOptions(options, 'local')
      await catchUp(address, options)
      const item = queue()?.find(id) ?? old()?.find(id)
      return item && decoded(describeItem(item, now()))
    },
    async list(options = {}) {
      checkOptions(options, 'state', 'group', 'limit', 'local')
      checkFilter(options)
      await catchUp(address, options)
      const nowMs = now()
      const items = listItems(queue(), options, nowMs, old())
      return await mapInSlices(items, (item) => decoded(describeItem(item, nowMs)), options)
    },
    async failed(options = {}) {
      checkOptions(options, 'limit', 'local')
      const filter = { state: 'failed', limit: options.limit } as const
      checkFilter(filter)
      await catchUp(address, options)
      const describe = ({
        id = '',
        group,
        priority,
        value,
        error = '',
        attempts,
      }: Item | OldItem) => decoded({ id, group, priority, value, error, attempts })
      return await mapInSlices(listItems(queue(), filter, now(), old()), describe, options)
    },
    retry: (id, options = {}) => retryItem(address, id, options),
    remove: (id, options = {}) => changeItem(address, 'remove', id, options),
    cancel: (id, options = {}) => changeItem(address, 'cancel', id, options),
    clear: (options = {}) => clearItems(address, options),
    pause: (options) => setPaused(true, options),
    resume: (options) => setPaused(false, options),
    async isPaused(options = {}) {
      checkOptions(options, 'local')
      await catchUp(address, options)
      return queue()?.isPaused === true || old()?.isPaused === true
    },
  }
}

/** Waits for a sync, but not for long, because the tools must also answer during an outage. */
async function catchUp({ peer, path }: QueueAddress, options: ReadOptions): Promise<void> {
  const { signal, local = false } = options
  requireRule('local', local, typeof local === 'boolean', 'true or false')
  signal?.throwIfAborted()
  if (!local && peer.state.session.status === 'connected') {
    const late = new AbortController()
    const timer = realTime.setTimeout(() => late.abort(), maxCatchUpMs)
    const synced = peer.state.sync({ signal: late.signal }).then(async () => {
      const delayed =
        portOf(peer).get(path)?.delayed.size || oldQueueOf(peer, path)?.sizeOf('delayed')
      if (delayed) await confirmClock(dueClockOf(peer), late.signal)
    })
    const clear = () => realTime.clearTimeout(timer)
    await unlessAborted(synced.then(clear, clear), signal)
  }
}
