/**
 * A FIFO queue. Each item has one consumer at a time, and returns to its position if that
 * consumer dies.
 *
 * Delivery is at least once: an item stays in the queue until its consumer calls `done`. A consumer
 * that dies or is cut off before then may have done the work, which is then repeated with an
 * `attempt` above 1. Use fencing tokens for work that must not happen twice.
 *
 * - No item is lost. Only `done` deletes one, and only while the consumer's key exists.
 * - No item has two consumers. A take changes the item's counter key, at the revision at which the
 *   replica saw it free, and creates the consumer's key in the same transaction. That key is
 *   deleted with its session, after the consumer's own deadline has passed.
 * - A producer never exceeds its `capacity`. A put commits only if there was no other put since
 *   this replica counted, and without puts the count can only fall.
 * - The queue's own key may be deleted at any time. No item depends on it, and the next number
 *   exceeds all existing ones. An item number may be reused, but a consumer's key never is. A
 *   producer that misses a put because of the deletion finds its number in use and retries. Only if
 *   that item was already done can there be one item too many.
 * - A full store can be drained. Each put reserves space with a placeholder key, which the
 *   consumer's key replaces if the store is full. If that consumer dies, other writes may use the
 *   space. Later items then go first, until a take finds space and reserves it again.
 *
 * Competing producers take turns, and so do competing consumers (`turn.ts`). A take costs more with
 * each item that is held, so the queue suits up to hundreds of consumers. It is not a message broker.
 */
import { randomUUID } from 'node:crypto'
import type { AbortOptions, KeyValue } from 'quorate'
import { checkName, checkOptions, checkPeer, requireFields } from '../arguments.ts'
import { encodeEntry, pathOfAttempt } from '../ephemeral/entry.ts'
import { removeIfMade } from '../ephemeral/take-ticket.ts'
import { Ticket } from '../ephemeral/ticket.ts'
import { requireWhole } from '../errors.ts'
import { setIfSame } from '../values/compare-and-set.ts'
import type { KeyPeer } from '../values/key-peer.ts'
import { isRefusal, retryWhileDiskFull } from '../values/outcomes.ts'
import { runSerialized } from '../values/serialize.ts'
import { type Turn, withTurn } from '../values/turn.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { refuseIfStopped, throwUnlessExpired } from '../waiting/end-of-peer.ts'
import { untilTrue } from '../waiting/until-true.ts'
import { bytesEncoding, type Encoding, jsonEncoding, textEncoding } from './encodings.ts'
import { placeholderName, QueueKeys, taker } from './keys.ts'
import { TakenItem } from './taken-item.ts'

export interface QueueOptions {
  /**
   * The maximum number of items, including taken ones, from 1 to 10,000. It is checked on put, so
   * users with different capacities each apply their own. @default no limit but the store's size
   */
  readonly capacity?: number | undefined
}

export interface Queue<T = Uint8Array> {
  /**
   * Resolves when the item is in the queue. Waits while the queue is full.
   *
   * @throws OperationAbandonedError: the item may be in the queue, and `settled` gives the outcome;
   * the reason of `signal` while it waits; and what `state.set` throws
   */
  put: (value: T, options?: AbortOptions) => Promise<void>
  /** Returns false, and adds nothing, if the queue is full. */
  tryPut: (value: T, options?: AbortOptions) => Promise<boolean>
  /**
   * Takes the first free item, and waits if there is none. If `signal` aborts, rejects with its
   * reason and takes nothing.
   *
   * @throws QuorateError ERR_QUORATE_STORE_FULL: every free item lost a consumer while the store
   * was full, and other writes used its reserved space; ERR_QUORATE_STOPPED
   */
  take: (options?: AbortOptions) => Promise<TakenItem<T>>
  /** Returns undefined if no item is free. */
  tryTake: (options?: AbortOptions) => Promise<TakenItem<T> | undefined>
  /** Counts the waiting items and those taken but not done, as up to date as `state.get`. */
  count: (options?: AbortOptions) => Promise<{ readonly waiting: number; readonly taken: number }>
}

/** The same queue with decoded items. `T` is not checked at run time. */
export interface QueueViews<T = unknown> {
  /** Items as UTF-8 text. */
  readonly text: Queue<string>
  /** Items as JSON. */
  readonly json: Queue<T>
}

const maxCapacity = 10_000
const empty = new Uint8Array()

/** A put or take is one transaction, so a process that needs longer for its turn has stalled. */
const maxWaitMs = 1_000

/** Returns the cluster-wide queue with this name. `T` is the type of its JSON items. */
export function queue<T = unknown>(
  peer: KeyPeer,
  name: string,
  options: QueueOptions = {},
): Queue & QueueViews<T> {
  checkPeer(peer)
  requireFields(undefined, options, ['capacity'])
  const { capacity = Number.POSITIVE_INFINITY } = options
  if (options.capacity !== undefined) requireWhole('capacity', capacity, 1, maxCapacity)
  const keys = new QueueKeys(peer.state.local, checkName(name))
  const viewOf = <Item>({ encode, decode }: Encoding<Item>): Queue<Item> => ({
    ...producer(peer, keys, { capacity, encode }),
    ...consumer(peer, keys, decode),
    async count(options = {}) {
      checkOptions(options)
      await peer.state.sync(options)
      return keys.count()
    },
  })
  return { ...viewOf(bytesEncoding), text: viewOf(textEncoding), json: viewOf(jsonEncoding<T>()) }
}

function producer<T>(
  peer: KeyPeer,
  keys: QueueKeys,
  { capacity, encode }: { readonly capacity: number } & Pick<Encoding<T>, 'encode'>,
): Pick<Queue<T>, 'put' | 'tryPut'> {
  const { state } = peer
  const hasSpace = () => keys.size < capacity
  const attempt = async (turn: Turn, value: Uint8Array, options: AbortOptions) => {
    await turn.wait(hasSpace)
    return await runSerialized(state, { path: keys.folder, signal: options.signal }, async () => {
      // Count synchronously with the read of the key that guards the count.
      if (!hasSpace()) return false
      const isPut = await putAt(peer, keys, { value, options })
      if (!isPut) turn.lost()
      return isPut
    })
  }
  return {
    async put(item, options = {}) {
      checkOptions(options)
      const value = checkedCopy(peer, keys, encode(item, keys.folder))
      const { signal } = options
      // Each capacity has its own line, because there may be space for one and not another.
      const turns = { path: keys.items, line: `/${capacity}`, maxWaitMs, signal }
      await withTurn(state, turns, async (turn) => {
        do await untilTrue(peer, keys.items, { holds: hasSpace, recursive: true, signal })
        while (!(await attempt(turn, value, options)))
      })
    },
    async tryPut(item, options = {}) {
      checkOptions(options)
      const value = checkedCopy(peer, keys, encode(item, keys.folder))
      await state.sync(options)
      const turns = { path: keys.items, line: '/try', maxWaitMs, signal: options.signal }
      return await withTurn(state, turns, async (turn) => {
        while (hasSpace()) if (await attempt(turn, value, options)) return true
        return false
      })
    },
  }
}

function consumer<T>(
  peer: KeyPeer,
  keys: QueueKeys,
  decode: Encoding<T>['decode'],
): Pick<Queue<T>, 'take' | 'tryTake'> {
  const { state } = peer
  const path = `${keys.folder}/taken`
  const hasFree = () => keys.first() !== undefined
  return {
    async take(options = {}) {
      checkOptions(options)
      const { signal } = options
      // Sync first, so that items given back before this call regain their position.
      await state.sync(options)
      return await withTurn(state, { path, line: '/wait', maxWaitMs, signal }, async (turn) => {
        for (;;) {
          await untilTrue(peer, keys.folder, { holds: hasFree, recursive: true, signal })
          const taken = await takeFirst(peer, keys, { turn, decode, signal })
          if (taken !== undefined) return taken
        }
      })
    },
    async tryTake(options = {}) {
      checkOptions(options)
      const { signal } = options
      await state.sync(options)
      return await withTurn(state, { path, line: '/try', maxWaitMs, signal }, (turn) =>
        takeFirst(peer, keys, { turn, decode, signal }),
      )
    },
  }
}

/** Validates the value early, and copies it so that the caller can reuse its buffer. */
function checkedCopy({ state }: KeyPeer, keys: QueueKeys, value: Uint8Array): Uint8Array {
  state.transaction().create(`${keys.items}/item-`, value, { sequential: true })
  return new Uint8Array(value)
}

/** Returns false if another put committed after this replica counted the items. */
async function putAt(
  { state }: KeyPeer,
  keys: QueueKeys,
  { value, options }: { readonly value: Uint8Array; readonly options: AbortOptions },
): Promise<boolean> {
  // Check first, so that an abort reason is not mistaken for a refusal of the operation.
  options.signal?.throwIfAborted()
  const item = keys.next
  const takings = keys.takingsOf(item)
  const transaction = state.transaction()
  setIfSame(transaction, { path: keys.folder, value: empty, read: keys.own })
  transaction.create(item, value)
  // These fail if an operator removed an item with this number while it was taken.
  transaction.create(takings, empty)
  transaction.create(`${takings}/${placeholderName}`, empty)
  try {
    await transaction.commit(options)
    return true
  } catch (error) {
    // KEY_EXISTS occurs if the queue's own key was deleted after a concurrent put.
    const codes = ['ERR_QUORATE_VERSION_MISMATCH', 'ERR_QUORATE_KEY_EXISTS'] as const
    if (!isRefusal(error, ...codes)) throw error
    return false
  }
}

/** Returns undefined if no item is free. After losing a race, tries the next item. */
async function takeFirst<T>(
  peer: KeyPeer,
  keys: QueueKeys,
  { turn, decode, signal }: Pick<Taking<T>, 'decode' | 'signal'> & { readonly turn: Turn },
): Promise<TakenItem<T> | undefined> {
  let isStoreFull = false
  for (;;) {
    await refuseIfStopped(peer, signal)
    if (keys.first() === undefined) return undefined
    await turn.wait(() => keys.first() !== undefined)
    try {
      // Choose the item again for each attempt, synchronously with the read of its counter.
      const taken = await retryWhileDiskFull(async () => {
        const item = (isStoreFull ? keys.first(true) : undefined) ?? keys.first()
        return item && (await take(peer, keys, { item, isStoreFull, decode, signal }))
      }, signal)
      if (taken === undefined || taken.isHeld) return taken
    } catch (error) {
      signal?.throwIfAborted()
      if (isRefusal(error, 'ERR_QUORATE_VERSION_MISMATCH', 'ERR_QUORATE_KEY_MISSING')) {
        turn.lost()
        continue
      }
      if (isRefusal(error, 'ERR_QUORATE_STORE_FULL') && !isStoreFull) {
        isStoreFull = true
        continue
      }
      await throwUnlessExpired(peer, error, signal)
    }
  }
}

interface Taking<T> {
  readonly decode: Encoding<T>['decode']
  readonly item: KeyValue
  /** The store must not grow, so the consumer's key replaces the placeholder. */
  readonly isStoreFull: boolean
  readonly signal: AbortSignal | undefined
}

async function take<T>(
  peer: KeyPeer,
  keys: QueueKeys,
  { item, isStoreFull, decode, signal }: Taking<T>,
): Promise<TakenItem<T>> {
  const { state } = peer
  const { local } = state
  const takings = keys.takingsOf(item.path)
  const count = local.get(takings)
  const placeholderPath = `${takings}/${placeholderName}`
  const hasPlaceholder = local.get(placeholderPath) !== undefined
  const transaction = state.transaction()
  transaction.check(item.path, { revision: item.revision })
  setIfSame(transaction, { path: takings, value: empty, read: count })
  if (isStoreFull && hasPlaceholder) transaction.delete(placeholderPath)
  if (!isStoreFull && !hasPlaceholder) transaction.create(placeholderPath, empty)
  const attempt = randomUUID()
  // The value identifies the consumer to operators and for cleanup. A full store omits it.
  const value = isStoreFull ? empty : encodeEntry(peer, attempt, null)
  transaction.create(`${takings}/${taker}`, value, { ephemeral: true, sequential: true })
  const committed = transaction.commit()
  // The session may only have seemed to end. Its key would then block the item, so remove it.
  committed.catch((error) =>
    removeIfMade(state, error, () => pathOfAttempt(local, takings, attempt)),
  )
  // Only the commit result has the key's number, so await it even after an abort.
  const taken = committed.then(({ keys: made, revision }) => {
    const ticket = new Ticket(peer, [made.at(-1)?.path ?? ''], revision)
    // If an operator removed the counter, it restarts at 1.
    return new TakenItem(peer, ticket, { item, takings, attempt: count?.version ?? 1, decode })
  })
  try {
    return await unlessAborted(taken, signal)
  } catch (error) {
    // Give back an item that is taken after the caller has aborted.
    taken.then((late) => late.giveBack()).catch(() => {})
    throw error
  }
}
