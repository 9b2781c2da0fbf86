/** Moves failed items back to the end of the queue. */
import type { AbortOptions, Transaction } from '@quorate/peer'
import { checkName, checkOptions, checkPeer } from '../arguments.ts'
import { runSerialized } from '../contention/serialize.ts'
import { withTurn } from '../contention/turn.ts'
import { isRefusal } from '../keys/outcomes.ts'
import type { KeyPeer, KeyState } from '../peer/key-peer.ts'
import { QueueKeys, type StoredItem } from './keys.ts'
import { labelOf, newPlace } from './labels.ts'
import { addAt, append, maxBatchBytes, maxMoves, maxWaitMs, removeFromPlace } from './steps.ts'

export interface Requeue extends AbortOptions {
  /** Returns the failed items for one transaction. It is called again after a conflict. */
  readonly choose: () => readonly StoredItem[]
  /** The attempts that count as used afterwards. @default 0 */
  readonly attempts?: number
  /** How many of those attempts, the latest ones, had no result. Only for a single item. @default 0 */
  readonly crashes?: number
}

/** Resolves with the items that it has moved. */
export function requeue(
  state: KeyState,
  keys: QueueKeys,
  { choose, attempts = 0, crashes = 0, signal }: Requeue,
): Promise<readonly StoredItem[]> {
  const attempt = async () => {
    const items = choose()
    const build = (transaction: Transaction, next: number) => {
      for (const [i, item] of items.entries()) {
        removeFromPlace(transaction, keys, item)
        const label = { id: labelOf(item.name).id, attempts: attempts - crashes }
        const place = newPlace('items', next + i, label)
        addAt(transaction, keys, { place, value: item.key.value })
        if (crashes > 0)
          transaction.set(keys.takingsOf(keys.pathOf(place)), Buffer.from(`${attempts}`))
      }
    }
    return items.length === 0 || (await append(state, keys, build, { signal })) ? items : undefined
  }
  return withTurn(state, { path: keys.items, line: '/try', maxWaitMs, signal }, async (turn) => {
    for (;;) {
      await turn.wait()
      const moved = await runSerialized(state, { path: keys.folder, signal }, attempt)
      if (moved !== undefined) return moved
      turn.lost()
    }
  })
}

/** Runs one request to the cluster, and chooses its signal. */
type Ask = <T>(request: (options: AbortOptions) => Promise<T>) => Promise<T>

/**
 * Does what `retry` does for every item that has failed so far, oldest first, and resolves with their
 * ids. It ends even if they fail again at once. After an error, the items before it stay retried.
 * Pass `ask` in place of a signal, to limit each request instead of the whole call.
 *
 * @throws what `state.set` throws
 */
export async function retryFailedItems(
  peer: KeyPeer,
  name: string,
  options: AbortOptions = {},
  ask: Ask = (request) => request(options),
): Promise<string[]> {
  checkPeer(peer)
  checkOptions(options)
  const { state } = peer
  const keys = new QueueKeys(state.local, checkName(name))
  await ask((each) => state.sync(each))
  const { names } = state.local.children(keys.failed, {})
  const ids: string[] = []
  let limit = maxMoves
  for (let from = 0; from < names.length; ) {
    let count = 0
    const choose = () => {
      const items = withinBatch(keys, names.slice(from, from + limit))
      count = items.length
      return items.filter((item) => item !== undefined)
    }
    try {
      const moved = await ask(({ signal }) => requeue(state, keys, { choose, signal }))
      for (const item of moved) ids.push(labelOf(item.name).id ?? item.name)
      from += count
    } catch (error) {
      const isTooLarge = isRefusal(error, 'ERR_QUORATE_STORE_FULL', 'ERR_QUORATE_TRANSACTION_SIZE')
      if (!isTooLarge || limit === 1) throw error
      limit = 1
    }
  }
  return ids
}

/** Reads the first items whose values fit a transaction. An item that is gone is undefined. */
function withinBatch(keys: QueueKeys, names: readonly string[]): (StoredItem | undefined)[] {
  const items: (StoredItem | undefined)[] = []
  let bytes = 0
  for (const name of names) {
    const item = keys.item('failed', name)
    bytes += item?.key.value.length ?? 0
    if (items.length > 0 && bytes > maxBatchBytes) break
    items.push(item)
  }
  return items
}
