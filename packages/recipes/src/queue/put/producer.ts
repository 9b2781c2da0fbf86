/** `put` and `tryPut`. */
import type { KeyPeer } from '../../peer/key-peer.ts'
import { peerTables } from '../../peer/peer-cache.ts'
import type { Encoding } from '../encodings.ts'
import type { QueueKeys } from '../keys.ts'
import { PutLine } from './line.ts'
import { checkedItem, type NewItem, type PutOptions } from './options.ts'
import { warnIfOwnId } from './own-id.ts'

export interface Producer<T> {
  /**
   * Resolves when the item, or an earlier one with its id, is in the queue. Waits while the queue is full.
   *
   * @throws OperationAbandonedError: the item may be in the queue, and `settled` gives the outcome;
   * QuorateError ERR_QUORATE_ITEM_EXISTS with `ifExists: 'fail'`; the reason of `signal` while it waits;
   * and what `state.set` throws
   */
  put: (value: T, options?: PutOptions) => Promise<void>
  /** Returns false, and adds nothing, if the queue is full. */
  tryPut: (value: T, options?: PutOptions) => Promise<boolean>
}

const linesOf = peerTables<PutLine>('put-lines')

export function producer<T>(
  peer: KeyPeer,
  keys: QueueKeys,
  { capacity, encode }: { readonly capacity: number } & Pick<Encoding<T>, 'encode'>,
): Producer<T> {
  const add = (item: NewItem, waits: boolean, signal: AbortSignal | undefined) => {
    signal?.throwIfAborted()
    const lines = linesOf(peer.state)
    const name = `${waits} ${capacity} ${keys.folder}`
    const open = lines.get(name)
    if (open?.isLast) return open.add(item, signal)
    const onEmpty = () => {
      if (lines.get(name) === line) lines.delete(name)
    }
    const line = new PutLine(peer, keys, { capacity, waits, onEmpty })
    lines.set(name, line)
    return line.add(item, signal)
  }
  return {
    async put(value, options = {}) {
      const item = checkedItem(peer, keys, () => encode(value, keys.folder), options)
      warnIfOwnId(peer, keys, options)
      await add(item, true, options.signal)
    },
    async tryPut(value, options = {}) {
      const item = checkedItem(peer, keys, () => encode(value, keys.folder), options)
      warnIfOwnId(peer, keys, options)
      const { signal } = options
      await peer.state.sync({ signal })
      return await add(item, false, signal)
    },
  }
}
