/** `put` and `tryPut`. */
import { QuorateError } from '@quorate/peer'
import { judge, maxQueueBatch, type Put } from '@quorate/peer/stateless'
import type { RecipePeer } from '../../arguments.ts'
import { Turn } from '../../contention/turn.ts'
import { itemExistsError } from '../../errors.ts'
import { deferWrite, stallWrites } from '../../peer/deferred-writes.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import { refuseIfStopped } from '../../peer/end-of-peer.ts'
import { Waiter } from '../../waiting/waiter.ts'
import { portOf, type QueueAddress } from '../address.ts'
import type { Encoding } from '../encodings.ts'
import { isNative, whenNative } from '../upgrade/when-native.ts'
import { joinLine, type LineRules } from '../writes/line.ts'
import { checkedItem, type NewItem, type PutOptions } from './options.ts'

export interface Producer<T> {
  /**
   * Resolves when the item, or an earlier one with its id, is in the queue. Waits while the queue is full.
   *
   * @throws OperationAbandonedError: the item may be in the queue, and `settled` gives the outcome;
   * QuorateError ERR_QUORATE_ITEM_EXISTS with `ifExists: 'fail'` or a `transaction`, or if the id belongs to another group; the reason of
   * `signal` while it waits; and what `state.set` and a transaction's `commit` throw
   */
  put: (value: T, options?: PutOptions) => Promise<void>
  /** Returns false, and commits nothing, if the queue is full. */
  tryPut: (value: T, options?: PutOptions) => Promise<boolean>
}

/** A put is one write, so a process that needs longer for its turn has stalled. */
const maxWaitMs = 1_000

export function producer<T>(
  address: QueueAddress,
  { capacity, encode }: { readonly capacity: number | undefined } & Pick<Encoding<T>, 'encode'>,
): Producer<T> {
  const { path } = address
  const lineOf = (waits: boolean) => {
    // Each capacity has its own line, because there may be space for one and not another.
    const name = `put ${waits} ${capacity} ${path}`
    return { name, waits, rules: rulesOf(address, name, capacity, waits) }
  }
  const tryLine = lineOf(false)
  const putLine = capacity === undefined ? tryLine : lineOf(true)
  const add = async (value: T, options: PutOptions, line: typeof putLine) => {
    const item = checkedItem(address, () => encode(value, path), options)
    using _ = deferWrite(address.peer.state, line.waits ? line.name : undefined)
    const code = await joinLine(address, line, item, options.signal)
    if (code === 'exists' || (code === 'ignored' && item.transaction !== undefined))
      throw itemExistsError(path, item.id as string)
    if (code === 'group-full') throw groupFullError(address, item)
    if (code !== 'store-full') return code !== 'at-capacity'
    throw storeFullError(address, 'item', item.bytes)
  }
  return {
    async put(value, options = {}) {
      await add(value, options, putLine)
    },
    tryPut: (value, options = {}) => add(value, options, tryLine),
  }
}

export function storeFullError(
  { peer, path }: { readonly peer: RecipePeer; readonly path: string },
  what: string,
  size: number,
): QuorateError {
  const { bytes, bytesAtMost: limit } = (peer as QueueAddress['peer']).inspect().store
  const text = `${path}: the ${what} does not fit the store's limit of ${limit} bytes; let workers empty the queues, or delete keys or failed items`
  return new QuorateError('ERR_QUORATE_STORE_FULL', text, { size: bytes + size, limit })
}

function groupFullError(
  { peer, path }: QueueAddress,
  { group, bytes: size }: NewItem,
): QuorateError {
  const { bytes, bytesAtMost: limit } = peer.inspect().store
  const text = `${path}: the group ${JSON.stringify(group)} already takes three times the store's free space; let workers empty it, or delete its failed items`
  return new QuorateError('ERR_QUORATE_STORE_FULL', text, { size: bytes + size, limit, group })
}

/** Counts the delayed items that are due, but that no worker has moved to the end of their groups yet. */
function countDue({ peer, path }: QueueAddress): number {
  const queue = portOf(peer).get(path)
  if (!queue?.delayed.size || queue.hasFormerRules) return 0
  const now = dueClockOf(peer).now()
  return queue.delayed.countWhile(({ time }) => time <= now)
}

function rulesOf(
  address: QueueAddress,
  name: string,
  capacity: number | undefined,
  waits: boolean,
): LineRules<NewItem> {
  const { peer, path } = address
  let dueUntil: number | undefined
  return {
    staysOn: waits ? 'at-capacity' : undefined,
    actionOf(items) {
      const now = Math.floor(dueClockOf(peer).now())
      return {
        type: 'put',
        puts: items.map((item) => putOf(item, now)),
        capacity,
        dueUntil,
        steps: [],
      }
    },
    async serve(items, signal, send) {
      const hasDue = countDue(address) > 0
      if (hasDue || items.some(({ dueMs }) => dueMs)) await confirmClock(dueClockOf(peer), signal)
      if (!isNative(peer, path)) await whenNative(peer, path, { signal })
      dueUntil = hasDue ? Math.floor(dueClockOf(peer).now()) : undefined
      // One action moves only so many of the due items ahead of these puts.
      for (let due = hasDue ? countDue(address) : 0; due > maxQueueBatch; due -= maxQueueBatch)
        await portOf(peer).submit(path, { type: 'put', puts: [], capacity, dueUntil, steps: [] })
      if (capacity === undefined || !waits) return void (await send(items.length))
      const first = putOf(items[0] as NewItem, 0)
      const space = () => spaceFor(address, first, capacity)
      // Without turns, the producer nearest to the leader would get all the space.
      using turn = new Turn(peer.state, { path, maxWaitMs, signal })
      for (;;) {
        if (space() === 0) await untilSpace(address, name, space, signal)
        await turn.wait(() => space() > 0)
        if (space() === 0) continue
        if (await send(space())) return
        turn.lost()
      }
    },
  }
}

function putOf({ value, id, group, priority, ifExists, dueMs }: NewItem, now: number): Put {
  const isDelayed = dueMs !== undefined
  return { value, id, group, priority, ifExists, time: dueMs?.() ?? now, isDelayed }
}

/** How many puts are worth sending, as far as this replica knows. */
function spaceFor({ peer, path }: QueueAddress, first: Put, capacity: number): number {
  const queue = portOf(peer).get(path)
  if (queue === undefined) return capacity
  if (judge(queue, first, capacity) === 'at-capacity') return 0
  return Math.max(1, capacity - queue.load)
}

async function untilSpace(
  { peer, path }: QueueAddress,
  line: string,
  space: () => number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const waiter = new Waiter({ signal, isContinuous: true })
  using _ = { [Symbol.dispose]: portOf(peer).watch(path, waiter.wake) }
  // The consumer that makes space may need a lock that this peer is releasing.
  using _stall = stallWrites(peer.state, line)
  while (space() === 0) {
    await refuseIfStopped(peer, signal)
    await waiter.wait()
    signal?.throwIfAborted()
  }
}
