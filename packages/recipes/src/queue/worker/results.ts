/** Records the results of one worker's attempts. Completions that wait together share a transaction. */

import { OperationAbandonedError, type Transaction } from '@quorate/peer'
import { runSerialized } from '../../contention/serialize.ts'
import { capacityRetryMs, isRefusal } from '../../keys/outcomes.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { unlessAborted } from '../../waiting/abort.ts'
import { pauseOn } from '../../waiting/pause.ts'
import { warn } from '../../warning.ts'
import { reserveForPromotion } from '../delayed.ts'
import type { QueueKeys } from '../keys.ts'
import { newPlace, type Place } from '../labels.ts'
import { addAt, completeItem, handOver, isConflict, maxSteps, removeFromPlace } from '../steps.ts'
import type { ItemClaim } from './claim.ts'

interface Completion {
  readonly claim: ItemClaim
  readonly resolve: (isRecorded: boolean | Promise<boolean>) => void
}

/** A completion has up to five steps, unless the item has a successor. */
const completionsPerTransaction = Math.floor(maxSteps / 5)

const maxErrorLength = 1_000
const shortErrorLength = 100

/** Every method resolves with whether the result is known to be recorded, and never rejects. */
export class ResultWriter {
  readonly #peer: KeyPeer
  readonly #keys: QueueKeys
  readonly #completions: Completion[] = []
  readonly #requestFlush: () => void

  /** `requestFlush` is called when a completion waits. The worker's loop must then call `flush`. */
  constructor(peer: KeyPeer, keys: QueueKeys, requestFlush: () => void) {
    this.#requestFlush = requestFlush
    this.#peer = peer
    this.#keys = keys
  }

  /** Deletes the item, at the next `flush`. */
  complete(claim: ItemClaim): Promise<boolean> {
    if (this.#keys.successorOf(claim.candidate.item.name) !== undefined) return this.handOver(claim)
    return new Promise((resolve) => {
      if (this.#completions.push({ claim, resolve }) === 1) this.#requestFlush()
    })
  }

  /** Sends the gathered completions, in as few transactions as possible. */
  flush(): void {
    while (this.#completions.length > 0)
      void this.#completeAll(this.#completions.splice(0, completionsPerTransaction))
  }

  /** Replaces the item with its successor. */
  async handOver(claim: ItemClaim): Promise<boolean> {
    await this.#reserve(claim)
    const { item } = claim.candidate
    return await this.#write(claim, (transaction) => completeItem(transaction, this.#keys, item))
  }

  /** Moves the item aside until its next attempt. */
  async delay(claim: ItemClaim, attempts: number, delayMs: number): Promise<boolean> {
    const { item, label } = claim.candidate
    const dueMs = Math.floor((await this.#now(claim)) + delayMs)
    const place = newPlace('delayed', dueMs, { id: label.id, attempts })
    await this.#reserve(claim)
    return await this.#write(claim, (transaction) => {
      if (handOver(transaction, this.#keys, item)) return
      removeFromPlace(transaction, this.#keys, item)
      addAt(transaction, this.#keys, { place, value: item.key.value })
    })
  }

  async #reserve(claim: ItemClaim): Promise<void> {
    const { state } = this.#peer
    const options = { path: this.#keys.delayed, signal: claim.sessionSignal }
    const reserve = () => reserveForPromotion(state, this.#keys, options)
    // In a full store the move frees space, and a later delay or put reserves it.
    await runSerialized(state, options, reserve).catch(() => {})
  }

  /** Keeps the item as failed, at the place for the time of its failure. */
  async fail(claim: ItemClaim, placeAt: (nowMs: number) => Place, error: string): Promise<boolean> {
    const { item } = claim.candidate
    const place = placeAt(Math.floor(await this.#now(claim)))
    const path = this.#keys.pathOf(place)
    const addError = (transaction: Transaction, length: number) =>
      transaction.create(`${path}/error`, Buffer.from(error.slice(0, length)))
    let lacksError = false
    const isRecorded = await this.#write(claim, (transaction, isTooLarge) => {
      lacksError = false
      if (handOver(transaction, this.#keys, item)) return
      removeFromPlace(transaction, this.#keys, item)
      addAt(transaction, this.#keys, { place, value: item.key.value })
      lacksError = isTooLarge
      if (!lacksError) addError(transaction, maxErrorLength)
    })
    if (!isRecorded || !lacksError) return isRecorded
    // The error fitted neither the transaction nor the store. The logger has it in any case.
    const transaction = this.#peer.state.transaction().check(path, { version: 1 })
    await this.#commit(claim, () => addError(transaction, shortErrorLength)).catch(() => {})
    return true
  }

  /** Takes back the attempt and keeps the item, in case the process ends before the handler does. */
  async refund(claim: ItemClaim): Promise<void> {
    const build = () => claim.refund(claim.guard(this.#peer.state.transaction()))
    await this.#commit(claim, build).catch(() => {})
  }

  /** Frees the item in its old position, without using an attempt. */
  giveBack(claim: ItemClaim): Promise<boolean> {
    return this.#write(claim, (transaction) => claim.refund(transaction).delete(claim.holder))
  }

  /** The time by the majority's clock. If the session ends first, no write uses the result. */
  async #now(claim: ItemClaim): Promise<number> {
    const clock = dueClockOf(this.#peer)
    const calledAt = clock.stamp()
    await confirmClock(clock, claim.sessionSignal).catch(() => {})
    return calledAt()
  }

  async #completeAll(completions: readonly Completion[]): Promise<void> {
    const add = (transaction: Transaction, { candidate }: ItemClaim) =>
      completeItem(transaction, this.#keys, candidate.item)
    try {
      await this.#commit((completions[0] as Completion).claim, () => {
        const transaction = this.#peer.state.transaction()
        for (const { claim } of completions) add(claim.guard(transaction), claim)
        return transaction
      })
      for (const { resolve } of completions) resolve(true)
    } catch {
      // One lost item must not cost the others their results.
      for (const { claim, resolve } of completions)
        resolve(this.#write(claim, (transaction) => add(transaction, claim)))
    }
  }

  /** Commits the steps, and tries again for as long as the claim holds the item. */
  async #write(
    claim: ItemClaim,
    build: (transaction: Transaction, isTooLarge: boolean) => void,
  ): Promise<boolean> {
    let isTooLarge = false
    let hasWarned = false
    const counterVersion = () => this.#keys.counterOf(claim.candidate.item.name)?.version
    while (claim.isHeld) {
      const version = counterVersion()
      try {
        await this.#commit(claim, () => {
          const transaction = claim.guard(this.#peer.state.transaction())
          build(transaction, isTooLarge)
          return transaction
        })
        return true
      } catch (err) {
        // A successor or a refund has changed the counter meanwhile.
        if (isConflict(err) && counterVersion() !== version) continue
        if (!claim.isHeld || isConflict(err) || err instanceof OperationAbandonedError) break
        const codes = ['ERR_QUORATE_STORE_FULL', 'ERR_QUORATE_TRANSACTION_SIZE'] as const
        if (!isTooLarge && isRefusal(err, ...codes)) {
          isTooLarge = true
          continue
        }
        const text = `${this.#keys.folder}: a worker cannot record a result, and keeps trying`
        if (!hasWarned) warn(this.#peer, text, { err })
        hasWarned = true
        await pauseOn(this.#peer.jobs.time, capacityRetryMs, claim.sessionSignal)
      }
    }
    claim.abandon()
    return false
  }

  /** Waits only while the claim's session lasts, because in a minority it would wait for ever. */
  async #commit(claim: ItemClaim, build: () => Transaction): Promise<void> {
    await unlessAborted(build().commit(), claim.sessionSignal)
  }
}
