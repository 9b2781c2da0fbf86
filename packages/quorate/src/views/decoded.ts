/** Keys and watch batches with decoded values. */
import type { Change, Cursor, KeyValue, WatchBatch } from '@quorate/replicated-state'
import type { Codec } from './codecs.ts'

/** A key or a change whose `value` is decoded. */
export type Decoded<Item extends KeyValue | Change, Value> = Omit<Item, 'value'> & {
  readonly value: Value
}

export type DecodedBatch<Value> =
  | {
      readonly type: 'changes'
      readonly cursor: Cursor
      readonly changes: readonly Decoded<Change, Value>[]
    }
  | {
      readonly type: 'resync'
      readonly cursor: Cursor
      readonly entries: readonly Decoded<KeyValue, Value>[]
    }

/** @throws QuorateError ERR_QUORATE_DECODE */
export function decodedKey<Value>(
  codec: Codec,
  key: KeyValue | undefined,
): Decoded<KeyValue, Value> | undefined {
  return key && { ...key, value: codec.decode(key.path, key.value) as Value }
}

/**
 * Decodes the batches of a watch. It is no generator, because the `return` of a generator cannot
 * end a pending `next`.
 */
export function decodedWatch<Value>(
  codec: Codec,
  watch: AsyncIterableIterator<WatchBatch>,
): AsyncIterableIterator<DecodedBatch<Value>> & AsyncDisposable {
  const end = async () => void (await watch.return?.())
  return {
    async next() {
      const result = await watch.next()
      return result.done ? result : { done: false, value: decodedBatch(codec, result.value) }
    },
    return: async () => ({ done: true, value: await end() }),
    [Symbol.asyncIterator]() {
      return this
    },
    [Symbol.asyncDispose]: end,
  }
}

function decodedBatch<Value>(codec: Codec, batch: WatchBatch): DecodedBatch<Value> {
  const decode = <Item extends KeyValue | Change>(item: Item) =>
    decodedItem<Item, Value>(codec, item)
  return batch.type === 'changes'
    ? { ...batch, changes: batch.changes.map(decode) }
    : { ...batch, entries: batch.entries.map(decode) }
}

/**
 * If the value does not decode, reading `value` throws. One bad key then neither ends the watch nor
 * hides the other keys of its batch.
 */
export function decodedItem<Item extends KeyValue | Change, Value>(
  codec: Codec,
  item: Item,
): Decoded<Item, Value> {
  try {
    return { ...item, value: codec.decode(item.path, item.value) as Value }
  } catch (error) {
    return {
      ...item,
      get value(): Value {
        throw error
      },
    }
  }
}
