/** A transaction that encodes its values. */

import type { AbortOptions } from '../arguments/operation-arguments.ts'
import type {
  Condition,
  CreateOptions,
  DeleteOptions,
  SetOptions,
} from '../operations/key-operations.ts'
import type { Committed } from '../operations/requests.ts'
import {
  commitWith,
  type SendSteps,
  type Transaction,
  type TransactionResult,
} from '../operations/transaction.ts'
import type { Codec } from './codecs.ts'

/** Has the steps of `state.transaction()`, with text or JSON in place of bytes. */
export class ViewTransaction<Base> {
  readonly #transaction: Transaction
  readonly #codec: Codec

  constructor(transaction: Transaction, codec: Codec) {
    this.#transaction = transaction
    this.#codec = codec
  }

  check(path: string, condition: Condition): this {
    this.#transaction.check(path, condition)
    return this
  }

  create<Value extends Base>(path: string, value: Value, options?: CreateOptions): this {
    this.#transaction.create(path, this.#codec.encode(path, value), options)
    return this
  }

  set<Value extends Base>(path: string, value: Value, options?: SetOptions): this {
    this.#transaction.set(path, this.#codec.encode(path, value), options)
    return this
  }

  delete(path: string, options?: DeleteOptions): this {
    this.#transaction.delete(path, options)
    return this
  }

  commit(options?: AbortOptions): Promise<TransactionResult> {
    return this.#transaction.commit(options)
  }

  /** @internal */
  [commitWith](send: SendSteps): Promise<Committed> {
    return this.#transaction[commitWith](send)
  }
}
