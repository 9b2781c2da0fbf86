/**
 * A watch, as an async iterator over the queue that the copy fills. It subscribes on creation
 * rather than on the first `next`, so it misses no change in between. Without a cursor, it delivers
 * nothing until the peer has first caught up.
 */
import type { WatchBatch, WatchQueue } from '@quorate/replicated-state'
import { onAbort } from '../async/on-abort.ts'
import { copierOfLargeBatch, copyOfBatch } from '../model/copies.ts'
import type { FirstCatchUp } from './first-catch-up.ts'
import type { WatchScheduler } from './watch-scheduler.ts'

export interface WatchRequest {
  readonly open: () => WatchQueue
  /** What the watch waits for before it starts. Undefined for a watch from a cursor. */
  readonly catchUp?: FirstCatchUp | undefined
  readonly isFromNow?: boolean
  readonly signal: AbortSignal | undefined
  /** The scheduler that all watches of this peer share. */
  readonly scheduler: WatchScheduler
  /** Called once, when the watch ends for any reason. */
  readonly ended: (watch: Watch) => void
}

export class Watch implements AsyncIterableIterator<WatchBatch> {
  readonly #queue: WatchQueue
  readonly #request: WatchRequest
  readonly #ignoreSignal: (() => void) | undefined
  #waiting: PromiseWithResolvers<IteratorResult<WatchBatch>>[] = []
  /** How the watch ended. An error is delivered only once. */
  #ended: { readonly error?: unknown } | undefined
  /** Whether a large batch is being copied. Later batches wait for it. */
  #isCopying = false
  /** Set while the watch waits for the peer to catch up. */
  #cancelStart: (() => void) | undefined
  /** The resync that precedes the queue's batches. */
  #first: WatchBatch | undefined

  constructor(request: WatchRequest) {
    const { signal } = request
    signal?.throwIfAborted()
    this.#request = request
    this.#queue = request.open()
    this.#cancelStart = request.catchUp?.wait(() => this.#start())
    this.#queue.onReady = () => request.scheduler.join(this.#serve)
    this.#ignoreSignal = signal && onAbort(signal, () => this.#finish({ error: signal.reason }))
  }

  next(): Promise<IteratorResult<WatchBatch>> {
    const ended = this.#ended
    if (ended !== undefined) {
      this.#ended = {}
      if ('error' in ended) return Promise.reject(ended.error)
      return Promise.resolve({ done: true, value: undefined })
    }
    const waiter = Promise.withResolvers<IteratorResult<WatchBatch>>()
    this.#waiting.push(waiter)
    this.#request.scheduler.join(this.#serve)
    return waiter.promise
  }

  /** Ends the watch and frees its queue; `break` in a `for await` calls it. */
  return(): Promise<IteratorResult<WatchBatch>> {
    this.#finish({})
    // A consumer that has left the loop does not receive an earlier abort error.
    this.#ended = {}
    return Promise.resolve({ done: true, value: undefined })
  }

  /** Ends the iteration because the peer has stopped. */
  stop(): void {
    this.#finish({})
  }

  [Symbol.asyncIterator](): this {
    return this
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#finish({})
  }

  /**
   * Some of the changes so far may be newer than the watch, and nothing says which. So a resync
   * replaces them. It is read at once, or it would also absorb the changes that follow.
   */
  #start(): void {
    const queue = this.#queue
    if (this.#request.isFromNow) this.#first = queue.take()
    if (this.#first?.type === 'changes') {
      queue.lose()
      this.#first = queue.take()
    }
    this.#cancelStart = undefined
    this.#request.scheduler.join(this.#serve)
  }

  #finish(how: { readonly error?: unknown }): void {
    if (this.#ended !== undefined) return
    this.#ended = how
    this.#queue.close()
    this.#first = undefined
    this.#cancelStart?.()
    this.#ignoreSignal?.()
    this.#request.ended(this)
    const [first, ...others] = this.#waiting.splice(0)
    if (first === undefined) return
    this.#ended = {}
    if ('error' in how) first.reject(how.error)
    else first.resolve({ done: true, value: undefined })
    for (const waiter of others) waiter.resolve({ done: true, value: undefined })
  }

  /** Delivers queued batches to the pending `next` calls. */
  readonly #serve = (): void => {
    if (this.#cancelStart !== undefined) return
    while (this.#waiting.length > 0 && !this.#isCopying) {
      const batch = this.#first ?? this.#queue.take()
      this.#first = undefined
      if (batch === undefined) return
      const copier = copierOfLargeBatch(batch)
      if (copier === undefined) this.#deliver(copyOfBatch(batch))
      else this.#deliverWhenCopied(copier)
    }
  }

  #deliverWhenCopied(copier: () => WatchBatch | undefined): void {
    const { scheduler } = this.#request
    this.#isCopying = true
    scheduler.copying.add(() => {
      if (this.#ended !== undefined) return false
      const copy = copier()
      if (copy === undefined) return true
      this.#isCopying = false
      this.#deliver(copy)
      scheduler.join(this.#serve)
      return false
    })
  }

  #deliver(value: WatchBatch): void {
    this.#waiting.shift()?.resolve({ done: false, value })
  }
}
