/** An item that this peer has taken, until it is done, given back or lost. */
import { type AbortOptions, OperationAbandonedError, type Outcome } from '@quorate/peer'
import { checkOptions } from '../../arguments.ts'
import { itemLostError, releasedError } from '../../errors.ts'
import { deferWrite } from '../../peer/deferred-writes.ts'
import { untilLeft } from '../../peer/end-of-peer.ts'
import { unlessAborted, unlessExpired } from '../../waiting/abort.ts'
import type { QueueAddress } from '../address.ts'
import type { QueueConsumer } from '../consumer/consumer.ts'
import type { HeldItem } from '../consumer/held-item.ts'
import { type Encoding, withValue } from '../encodings.ts'

interface Taken<T> {
  readonly held: HeldItem
  readonly consumer: QueueConsumer
  readonly decode: Encoding<T>['decode']
  readonly onEnd: () => void
}

export class TakenItem<T = Uint8Array> implements AsyncDisposable {
  /**
   * If the item does not decode, reading this throws ERR_QUORATE_VALUE. The item is held all the
   * same, so that the consumer can remove it with `done`.
   */
  readonly value!: T
  /** The item as it is stored. */
  readonly bytes: Uint8Array
  readonly group: string | undefined
  /** How often the item was taken, including now. Above 1, work on it may already have begun. */
  readonly attempt: number
  /** Higher than the token of every earlier consumer of this item. */
  readonly fencingToken: bigint
  readonly #address: QueueAddress
  readonly #taken: Taken<T>
  /** Most holders never read the signal, so it and its reason are made on demand. */
  #controller: AbortController | undefined
  /** Set when the hold ends. */
  #reason: (() => unknown) | undefined
  /** The outcome of the completion, while that is not known. */
  #finishing: Promise<boolean> | undefined
  /** The error of the last abandoned `done`, until then. */
  #unsettled: OperationAbandonedError | undefined
  #isDone = false
  #released: Promise<unknown> | undefined

  /** @internal */
  constructor(address: QueueAddress, taken: Taken<T>) {
    const { item, fencingToken } = taken.held
    this.bytes = new Uint8Array(item.value)
    withValue(this, () => taken.decode(item.value, address.path))
    this.attempt = item.attempts + item.takes
    this.group = item.group
    this.fencingToken = fencingToken
    this.#address = address
    this.#taken = taken
  }

  /** Aborts when the item is done, given back, cancelled, or lost with the session. */
  get signal(): AbortSignal {
    this.#controller ??= new AbortController()
    const { signal } = this.#controller
    if (this.#reason !== undefined && !signal.aborted) this.#controller.abort(this.#reason())
    return signal
  }

  /** Whether the item is still held, checked against the clocks. Once false, it stays false. */
  get isHeld(): boolean {
    if (this.#reason !== undefined) return false
    const { held } = this.#taken
    // If `done` has removed the item, it supplies the reason.
    if (this.#finishing === undefined ? held.isHeld : held.isSessionValid) return true
    const { loss } = held
    this.#release(() => loss)
    return false
  }

  /**
   * Removes the item from the queue for good. It may be called again if it was aborted by `signal`,
   * or because the session ended in a minority.
   *
   * @throws QuorateError ERR_QUORATE_ITEM_LOST: the item is no longer held, and another consumer
   * has it or will get it; OperationAbandonedError: `settled` says whether the item was removed
   */
  async done(options: AbortOptions = {}): Promise<void> {
    checkOptions(options)
    const { peer, path } = this.#address
    if (this.#isDone) return
    // Check first, so that an abort reason is not mistaken for a refusal of the operation.
    options.signal?.throwIfAborted()
    // While an earlier `done` may have been applied, the item cannot be reported as lost.
    if (!this.isHeld) {
      await untilLeft(peer, options.signal)
      // An earlier `done` was applied meanwhile.
      if (this.#isDone) return
      throw this.#unsettled ?? itemLostError(path, this.signal.reason)
    }
    using _ = deferWrite(peer.state)
    this.#finishing ??= this.#finish()
    const finishing = this.#finishing
    const isDone = await unlessExpired(peer.state, options.signal, (signal) =>
      unlessAborted(finishing, signal).catch((cause: unknown) => {
        if (!signal.aborted) throw cause
        const quorum = peer.quorum.isAvailable ? undefined : peer.quorum
        this.#unsettled = new OperationAbandonedError(
          'unknown',
          outcomeOf(finishing),
          cause,
          quorum,
        )
        throw this.#unsettled
      }),
    )
    if (isDone) return
    await untilLeft(peer, options.signal)
    throw itemLostError(path, this.signal.reason)
  }

  #finish(): Promise<boolean> {
    const { held, consumer } = this.#taken
    const reported = consumer
      .report(held.item, { type: 'complete' })
      .then((code) => code === 'done')
    const onKnown = (isDone: boolean) => {
      this.#finishing = undefined
      this.#unsettled = undefined
      this.#isDone = isDone
      const reason = isDone ? undefined : held.loss
      this.#end(() => reason ?? releasedError(this.#address.path))
    }
    reported.then(onKnown, (error: unknown) => {
      if (error instanceof OperationAbandonedError && error.outcome === 'unknown')
        this.#unsettled = error
      else onKnown(false)
    })
    return reported
  }

  /** A session that only seemed to end would keep the item, so it is released in any case. */
  #release(reason: () => unknown): void {
    const { held, consumer } = this.#taken
    if (this.#reason !== undefined) return
    if (held.stored !== undefined)
      this.#released = consumer.report(held.item, { type: 'release' }).catch(() => {})
    this.#end(reason)
  }

  #end(reason: () => unknown): void {
    if (this.#reason !== undefined) return
    this.#reason = reason
    this.#taken.onEnd()
    this.#controller?.abort(reason())
  }

  /**
   * Resolves when another consumer can take the item. It keeps its position, so the next `take`
   * gets it at once. After a failure, wait before giving it back; a held item blocks no others.
   * Does nothing if the item is done or lost. `signal` cancels only the wait, never the return.
   */
  async giveBack(options: AbortOptions = {}): Promise<void> {
    checkOptions(options)
    if (this.isHeld) this.#release(() => releasedError(this.#address.path))
    using _ = deferWrite(this.#address.peer.state)
    // In a minority the release would wait for ever.
    const released = unlessAborted(
      this.#released ?? Promise.resolve(),
      this.#taken.held.sessionSignal,
    )
    await unlessAborted(
      released.catch(() => {}),
      options.signal,
    )
  }

  /** Gives it back, unless it is done. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.giveBack()
  }
}

function outcomeOf(finishing: Promise<boolean>): Promise<Outcome> {
  return finishing.then(
    (isDone) => (isDone ? 'applied' : 'not-applied'),
    (error: unknown) => (error instanceof OperationAbandonedError ? error.settled : 'not-applied'),
  )
}
