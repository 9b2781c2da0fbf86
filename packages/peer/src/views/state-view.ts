/**
 * `state.text` and `state.json`: the calls of `state` with decoded values. A view stores nothing of
 * its own and passes all options on, so it has the guarantees of the calls that it wraps.
 */
import type { KeyValue, WatchBatch } from '@quorate/replicated-state'
import type { AbortOptions } from '../arguments/operation-arguments.ts'
import type { CreateOptions, SetOptions } from '../operations/key-operations.ts'
import type { Entries, EntriesRange } from '../operations/ranges.ts'
import type { Transaction } from '../operations/transaction.ts'
import type { Codec } from './codecs.ts'
import {
  type Decoded,
  type DecodedBatch,
  decodedItems,
  decodedKey,
  decodedWatch,
} from './decoded.ts'
import { ViewTransaction } from './view-transaction.ts'

/** The calls of `State` that a view wraps. `State` imports this file, so it cannot be imported. */
export interface ByteState {
  create(path: string, value: Uint8Array, options?: AbortOptions & CreateOptions): Promise<unknown>
  set(path: string, value: Uint8Array, options?: AbortOptions & SetOptions): Promise<unknown>
  delete(path: string, options?: AbortOptions): Promise<unknown>
  get(path: string, options?: AbortOptions): Promise<KeyValue | undefined>
  children(path: string, options?: AbortOptions): Promise<unknown>
  entries(path: string, options?: AbortOptions & EntriesRange): Promise<Entries>
  watch(path: string, options?: AbortOptions): AsyncIterableIterator<WatchBatch>
  transaction(): Transaction
  readonly local: {
    get(path: string): KeyValue | undefined
    children(path: string): unknown
  }
}

/**
 * A view whose values are of type `Base`. A call's type parameter narrows that type, as in
 * `state.json.get<Order>(path)`. It is not checked at run time.
 *
 * Writes throw ERR_QUORATE_VALUE if the value cannot be encoded. Reads throw ERR_QUORATE_DECODE
 * { path } if the stored bytes cannot be decoded.
 */
export class StateView<Base, Bytes extends ByteState> {
  /** Synchronous reads from this peer's copy, like `state.local`. */
  readonly local: {
    readonly get: <Value extends Base = Base>(path: string) => Decoded<KeyValue, Value> | undefined
    readonly children: Bytes['local']['children']
  }
  /** The same as `state.delete`. */
  readonly delete: Bytes['delete']
  /** The same as `state.children`. */
  readonly children: Bytes['children']
  readonly #state: Bytes
  readonly #codec: Codec

  constructor(state: Bytes, codec: Codec) {
    this.#state = state
    this.#codec = codec
    this.local = {
      get: (path) => decodedKey(codec, state.local.get(path)),
      children: (...args) => state.local.children(...args),
    }
    this.delete = (...args) => state.delete(...args)
    this.children = (...args) => state.children(...args)
  }

  /** Like `state.create`. */
  create<Value extends Base>(
    path: string,
    value: Value,
    options?: Parameters<Bytes['create']>[2],
  ): ReturnType<Bytes['create']> {
    return this.#write('create', path, value, options) as ReturnType<Bytes['create']>
  }

  /** Like `state.set`. */
  set<Value extends Base>(
    path: string,
    value: Value,
    options?: Parameters<Bytes['set']>[2],
  ): ReturnType<Bytes['set']> {
    return this.#write('set', path, value, options) as ReturnType<Bytes['set']>
  }

  /** Like `state.get`. */
  async get<Value extends Base = Base>(
    path: string,
    options?: Parameters<Bytes['get']>[1],
  ): Promise<Decoded<KeyValue, Value> | undefined> {
    return decodedKey(this.#codec, await this.#state.get(path, options))
  }

  /** Like `state.entries`. Reading a `value` that does not decode throws. */
  async entries<Value extends Base = Base>(
    path: string,
    options?: AbortOptions & EntriesRange,
  ): Promise<Omit<Entries, 'entries'> & { readonly entries: readonly Decoded<KeyValue, Value>[] }> {
    const page = await this.#state.entries(path, options)
    const entries = await decodedItems<KeyValue, Value>(this.#codec, page.entries)
    return { ...page, entries }
  }

  /** Like `state.watch`. Reading a `value` that does not decode throws, and the watch goes on. */
  watch<Value extends Base = Base>(
    path: string,
    options?: Parameters<Bytes['watch']>[1],
  ): AsyncIterableIterator<DecodedBatch<Value>> & AsyncDisposable {
    return decodedWatch(this.#codec, this.#state.watch(path, options))
  }

  /** Like `state.transaction`. */
  transaction<Value extends Base = Base>(): ViewTransaction<Value> {
    return new ViewTransaction(this.#state.transaction(), this.#codec)
  }

  /**
   * Rejects instead of throwing, as the wrapped calls do. It returns their own promise, because the
   * creator of an ephemeral key must read `session.signal` without further delay.
   */
  #write(
    call: 'create' | 'set',
    path: string,
    value: Base,
    options?: AbortOptions,
  ): Promise<unknown> {
    try {
      return this.#state[call](path, this.#codec.encode(path, value), options)
    } catch (error) {
      return Promise.reject(error)
    }
  }
}
