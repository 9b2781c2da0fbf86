/**
 * The puts of one process into one queue, in the order of their calls. Those that wait together share
 * a transaction, and so a turn (`turn.ts`). One transaction is in flight at a time.
 *
 * A line is one serialized operation. It takes more puts only while no other call is queued behind
 * it, so no put overtakes another.
 *
 * A put that is aborted before it is sent leaves the line. One that is aborted in flight is abandoned,
 * and its transaction is withdrawn once no caller waits for it.
 */
import { OperationAbandonedError, onAbort } from '@quorate/peer'
import { lastSerialized, runSerialized } from '../../contention/serialize.ts'
import { Turn } from '../../contention/turn.ts'
import { isRefusal } from '../../keys/outcomes.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { paceAbort } from '../../waiting/pace.ts'
import { untilTrue } from '../../waiting/until-true.ts'
import { reserveForPromotion } from '../delayed.ts'
import type { QueueKeys } from '../keys.ts'
import { append, maxSteps, maxWaitMs } from '../steps.ts'
import { PutBatch } from './batch.ts'
import type { NewItem } from './options.ts'
import { PendingPut } from './pending-put.ts'

export interface LineOptions {
  readonly capacity: number
  /** Whether a put waits while the queue is full. */
  readonly waits: boolean
  /** Called when the last put has ended. The line must not be used afterwards. */
  readonly onEmpty: () => void
}

export class PutLine {
  readonly #peer: KeyPeer
  readonly #keys: QueueKeys
  readonly #options: LineOptions
  /** The puts whose callers wait, including those in flight. */
  readonly #puts = new Set<PendingPut>()
  #inFlight = new Set<PendingPut>()
  /** The put for which the line takes its turn. */
  #first: PendingPut | undefined
  /** Ends the turn, and withdraws its transaction. */
  #turnOver = new AbortController()
  /** After a transaction was too large, this many puts go one by one. */
  #singles = 0
  /** The line's position among the serialized operations; undefined before its first put. */
  #position: object | undefined

  constructor(peer: KeyPeer, keys: QueueKeys, options: LineOptions) {
    this.#peer = peer
    this.#keys = keys
    this.#options = options
  }

  /** Whether a further put may join, because it would overtake no other call. */
  get isLast(): boolean {
    return lastSerialized(this.#peer.state, this.#path) === this.#position
  }

  /** Resolves with false if the queue is full and this line does not wait. */
  async add(item: NewItem, signal: AbortSignal | undefined): Promise<boolean> {
    const put = new PendingPut(item, signal)
    this.#puts.add(put)
    const unsubscribe = signal && onAbort(signal, () => this.#onAbort(put, signal))
    if (this.#position === undefined) this.#start()
    try {
      return await put.result
    } catch (error) {
      if (signal?.aborted) await paceAbort(signal)
      throw error
    } finally {
      unsubscribe?.()
    }
  }

  #onAbort(put: PendingPut, signal: AbortSignal): void {
    if (!this.#puts.delete(put)) return
    if (!this.#inFlight.delete(put)) {
      put.reject(signal.reason)
      if (put === this.#first) this.#turnOver.abort(signal.reason)
    } else if (this.#inFlight.size > 0) put.abandon()
    else this.#turnOver.abort(signal.reason)
  }

  /** Each capacity has its own line, because there may be space for one and not another. */
  get #path(): string {
    const { capacity, waits } = this.#options
    return `${this.#keys.items}/${waits ? capacity : 'try'}`
  }

  #start(): void {
    const [{ state }, path] = [this.#peer, this.#path]
    void runSerialized(state, { path, signal: undefined }, () => this.#run())
    this.#position = lastSerialized(state, path)
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    // This iterator also yields the puts that are added meanwhile, and none that has ended.
    for (const first of this.#puts) {
      this.#first = first
      this.#turnOver = new AbortController()
      const { signal } = this.#turnOver
      try {
        using turn = new Turn(this.#peer.state, { path: this.#keys.items, maxWaitMs, signal })
        while (this.#puts.has(first)) await this.#attempt(turn, first, signal)
      } catch (error) {
        this.#end(first)?.reject(error)
      }
    }
    this.#options.onEmpty()
  }

  /** Tries once to commit `first` and the puts behind it. An error concerns only `first`. */
  async #attempt(turn: Turn, first: PendingPut, signal: AbortSignal): Promise<void> {
    const [peer, keys] = [this.#peer, this.#keys]
    const { capacity, waits } = this.#options
    const fits = () => new PutBatch(keys, capacity).add(first.item)
    if (!fits()) {
      if (!waits) return this.#end(first)?.resolve(false)
      await untilTrue(peer, keys.folder, { holds: fits, recursive: true, signal })
    }
    const hasClock = this.#candidates(first, true).some(({ item }) => item.dueMs !== undefined)
    if (hasClock) await confirmClock(dueClockOf(peer), signal)
    await turn.wait(fits)
    await runSerialized(peer.state, { path: keys.folder, signal }, async () => {
      const puts = this.#candidates(first, hasClock)
      try {
        // No put may take the space that the items in `delayed` need to get out.
        if (keys.sizeOf(keys.delayed) > 0 || puts.some(({ item }) => this.#isDelayed(item)))
          await reserveForPromotion(peer.state, keys, { signal })
      } catch (error) {
        if (puts.length === 1) throw error
        this.#singles = puts.length
        return
      }
      signal.throwIfAborted()
      await this.#send(turn, puts, signal)
    })
  }

  /** Returns the puts that can go now. A delayed one needs the clock to be confirmed. */
  #candidates(first: PendingPut, hasClock: boolean): PendingPut[] {
    // Without a leader a put would wait unsent, and only its own transaction can be withdrawn.
    const isAlone = this.#singles > 0 || this.#peer.state.session.status !== 'connected'
    if (isAlone) return [first]
    const puts: PendingPut[] = []
    for (const put of this.#puts) {
      if (put.item.dueMs !== undefined && !hasClock) break
      if (puts.push(put) === maxSteps) break
    }
    return puts
  }

  async #send(turn: Turn, candidates: readonly PendingPut[], signal: AbortSignal): Promise<void> {
    const { state } = this.#peer
    // This counts the items synchronously with the read of the key that guards the count.
    const batch = new PutBatch(this.#keys, this.#options.capacity)
    const puts: PendingPut[] = []
    for (const put of candidates) {
      if (!this.#puts.has(put)) continue
      if (!batch.add(put.item)) break
      puts.push(put)
    }
    if (puts.length === 0) return
    this.#inFlight = new Set(puts)
    try {
      if (await append(state, this.#keys, batch.build, { signal })) this.#onCommitted(puts, batch)
      else turn.lost()
    } catch (error) {
      this.#onFailed(puts, batch, error)
    } finally {
      this.#inFlight.clear()
    }
    // The other puts that have not ended are sent again.
    for (const put of puts) if (put.signal?.aborted) put.reject(put.signal.reason)
  }

  #onCommitted(puts: readonly PendingPut[], batch: PutBatch): void {
    for (const put of puts) {
      this.#end(put)
      const refusal = batch.refusalOf(put.item)
      if (refusal === undefined) put.resolve(true)
      else put.reject(refusal)
    }
  }

  #onFailed(puts: readonly PendingPut[], batch: PutBatch, error: unknown): void {
    const isTooLarge = isRefusal(error, 'ERR_QUORATE_STORE_FULL', 'ERR_QUORATE_TRANSACTION_SIZE')
    if (isTooLarge && puts.length > 1) {
      this.#singles = puts.length
      return
    }
    for (const put of puts) {
      this.#end(put)
      if (error instanceof OperationAbandonedError)
        put.abandonWith(error, batch.refusalOf(put.item) !== undefined)
      else put.reject(error)
    }
  }

  /** Removes the put from the line. Returns it unless it had left already. */
  #end(put: PendingPut): PendingPut | undefined {
    if (this.#singles > 0) this.#singles--
    return this.#puts.delete(put) ? put : undefined
  }

  /** The successor of an active item passes through `delayed` too. */
  #isDelayed({ id, ifExists, dueMs }: NewItem): boolean {
    if (dueMs !== undefined) return true
    const existing = ifExists === 'replace' && id !== undefined && this.#keys.lookUp(id).item
    return existing ? this.#keys.isTaken(existing.name) : false
  }
}
