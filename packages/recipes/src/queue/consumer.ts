/** `take` and `tryTake`. Competing consumers take turns (`turn.ts`). */
import { randomUUID } from 'node:crypto'
import type { AbortOptions, KeyValue } from '@quorate/peer'
import { checkOptions } from '../arguments.ts'
import { setIfSame } from '../contention/compare-and-set.ts'
import { type Turn, withTurn } from '../contention/turn.ts'
import { encodeEntry, pathOfAttempt } from '../ephemeral/entry.ts'
import { removeIfMade } from '../ephemeral/take-ticket.ts'
import { Ticket } from '../ephemeral/ticket.ts'
import { isCapacityError, isRefusal, retryWhileDiskFull } from '../keys/outcomes.ts'
import { refuseIfStopped, throwUnlessExpired } from '../peer/end-of-peer.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { untilTrue } from '../waiting/until-true.ts'
import { keepPromoting, promoteDue } from './delayed.ts'
import type { Encoding } from './encodings.ts'
import { placeholderName, type QueueKeys, taker } from './keys.ts'
import { labelOf } from './labels.ts'
import { empty, handOver, maxWaitMs } from './steps.ts'
import { TakenItem } from './taken-item.ts'

export interface Consumer<T> {
  /**
   * Takes the first free item, and waits if there is none or the queue is paused. If `signal` aborts,
   * rejects with its reason and takes nothing.
   *
   * @throws QuorateError ERR_QUORATE_STORE_FULL: every free item lost a consumer while the store
   * was full, and other writes used its reserved space; ERR_QUORATE_STOPPED
   */
  take: (options?: AbortOptions) => Promise<TakenItem<T>>
  /** Returns undefined if no item is free, or if the queue is paused. */
  tryTake: (options?: AbortOptions) => Promise<TakenItem<T> | undefined>
}

export function consumer<T>(
  peer: KeyPeer,
  keys: QueueKeys,
  decode: Encoding<T>['decode'],
): Consumer<T> {
  const { state } = peer
  const path = `${keys.folder}/taken`
  const hasFree = () => keys.first() !== undefined
  const untilFree = async (signal: AbortSignal | undefined) => {
    if (hasFree()) return await promote(peer, keys, signal)
    const waiting = new AbortController()
    void keepPromoting(peer, keys, waiting.signal)
    try {
      await untilTrue(peer, keys.folder, { holds: hasFree, recursive: true, signal })
    } finally {
      waiting.abort()
    }
  }
  return {
    async take(options = {}) {
      checkOptions(options)
      const { signal } = options
      // Sync first, so that items given back before this call regain their position.
      await state.sync(options)
      return await withTurn(state, { path, line: '/wait', maxWaitMs, signal }, async (turn) => {
        for (;;) {
          await untilFree(signal)
          const taken = await takeFirst(peer, keys, { turn, decode, signal })
          if (taken !== undefined) return taken
        }
      })
    },
    async tryTake(options = {}) {
      checkOptions(options)
      const { signal } = options
      await state.sync(options)
      return await withTurn(state, { path, line: '/try', maxWaitMs, signal }, async (turn) => {
        await promote(peer, keys, signal)
        return await takeFirst(peer, keys, { turn, decode, signal })
      })
    },
  }
}

async function promote(
  peer: KeyPeer,
  keys: QueueKeys,
  signal: AbortSignal | undefined,
): Promise<void> {
  await promoteDue(peer, keys, signal).catch(async (error) => {
    // The items that already wait can still be taken.
    if (!isCapacityError(error)) await throwUnlessExpired(peer, error, signal)
  })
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
    // Wait for the cluster first, because a rejoin changes the id that the consumer's key records.
    if (!peer.state.session.isHeld) await peer.state.sync({ signal })
    if (keys.first() === undefined) return undefined
    await turn.wait(() => keys.first() !== undefined)
    try {
      // Choose the item again for each attempt, synchronously with the read of its counter.
      const taken = await retryWhileDiskFull(async () => {
        for (;;) {
          const item = (isStoreFull ? keys.first(true) : undefined) ?? keys.first()
          if (item === undefined) return undefined
          const name = item.path.slice(keys.items.length + 1)
          const transaction = peer.state.transaction()
          // The item was replaced while its last consumer held it.
          if (!handOver(transaction, keys, { folder: 'items', name, key: item }))
            return await take(peer, keys, { item, isStoreFull, decode, signal })
          await transaction.commit({ signal })
          await promote(peer, keys, signal)
        }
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
  setIfSame(transaction, { path: takings, value: count?.value ?? empty, read: count })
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
    const name = item.path.slice(keys.items.length + 1)
    const attempt = labelOf(name).attempts + (count?.version ?? 1)
    const stored = { folder: 'items', name, key: item } as const
    return new TakenItem(peer, ticket, { keys, item: stored, attempt, decode })
  })
  try {
    return await unlessAborted(taken, signal)
  } catch (error) {
    // Give back an item that is taken after the caller has aborted.
    taken.then((late) => late.giveBack()).catch(() => {})
    throw error
  }
}
