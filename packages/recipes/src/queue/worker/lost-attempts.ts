/**
 * Accounts for the attempts that a worker loses with its session. A claim records its attempt in
 * advance, so that a crash counts. A process that survives the loss knows more:
 *
 * - If it kept running, the cluster failed and the item did not, so it refunds the attempt.
 * - If it stalled, the attempt counts. If that was the last one, the item's error names the stall.
 *
 * Safety: the claim no longer guards these writes, so each checks the revisions that it has read. None
 * moves an item that a consumer holds. A write whose outcome is unknown is not repeated, so no refund counts twice.
 */
import { OperationAbandonedError, onAbort } from '@quorate/peer'
import type { StallWatch } from '@quorate/peer/stateless'
import { setIfSame } from '../../contention/compare-and-set.ts'
import { eachName } from '../../keys/child-names.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { pause } from '../../waiting/pause.ts'
import type { QueueKeys, StoredItem } from '../keys.ts'
import { labelOf } from '../labels.ts'
import { requeue } from '../retry.ts'
import { addAt, isConflict, removeFromPlace } from '../steps.ts'
import { type ItemClaim, interruptedPlace, nonceOf } from './claim.ts'

/** Why a claim's session has ended. `other` includes the peer's stop, and a session that goes on. */
export type Loss =
  | { readonly cause: 'outage' | 'other' }
  | { readonly cause: 'stall'; readonly stallMs: number }

const retryMs = 100

/** How many of the newest failed items are searched for one that another worker has given up. */
const maxSearched = 10_000

export class LostAttempts {
  readonly #peer: KeyPeer
  readonly #keys: QueueKeys
  readonly #wake: () => void
  readonly #stalls: StallWatch | undefined
  /** The cause of each session's end, as it appeared at that moment. */
  readonly #losses = new WeakMap<AbortSignal, Loss>()
  /** The names of the items whose correction is in progress. */
  readonly #pending = new Set<string>()
  #watched: { readonly signal: AbortSignal; readonly unsubscribe: () => void } | undefined

  /** `wake` is called when a correction has ended. */
  constructor(peer: KeyPeer, keys: QueueKeys, wake: () => void) {
    this.#peer = peer
    this.#keys = keys
    this.#wake = wake
    this.#stalls = peer.jobs.hazards?.watchStalls()
  }

  /** Call it before each claim. A handler may end long after its session, when the cause is gone. */
  watchSession(): void {
    const { signal } = this.#peer.state.session
    if (signal === this.#watched?.signal) return
    this.#watched?.unsubscribe()
    this.#watched = { signal, unsubscribe: onAbort(signal, () => this.#lossIn(signal)) }
  }

  /** Corrections in progress go on, for as long as the peer runs. */
  stop(): void {
    this.#watched?.unsubscribe()
    this.#stalls?.stop()
  }

  isPending(name: string): boolean {
    return this.#pending.has(name)
  }

  lossOf(claim: ItemClaim): Loss {
    return claim.isSessionValid ? { cause: 'other' } : this.#lossIn(claim.sessionSignal)
  }

  #lossIn(session: AbortSignal): Loss {
    const known = this.#losses.get(session)
    if (known !== undefined) return known
    const stallMs = this.#stalls?.recentStallMs()
    const isUnknown = this.#stalls === undefined || this.#peer.state.session.status === 'closed'
    const loss: Loss =
      stallMs === undefined
        ? { cause: isUnknown ? 'other' : 'outage' }
        : { cause: 'stall', stallMs }
    if (session.aborted) this.#losses.set(session, loss)
    return loss
  }

  /** Takes back the claim's attempt, once there is a quorum. Call it once for a claim. Never rejects. */
  refund(claim: ItemClaim): Promise<void> {
    const { state } = this.#peer
    const { item, label, takings, used } = claim.candidate
    return this.#correct(claim, async () => {
      if (!claim.isSameItem) {
        const failed = this.#givenUp(item)
        if (failed === undefined) return true
        const attempts = Math.max(0, labelOf(failed.name).attempts - 1)
        const crashes = Math.max(0, attempts - label.attempts)
        const choose = () => [this.#keys.item('failed', failed.name) ?? []].flat()
        await requeue(state, this.#keys, { choose, attempts, crashes })
        return true
      }
      const recorded = this.#keys.recordedAttempts(item.name) ?? 0
      if (recorded <= label.attempts) return true
      // A claim that counts no attempt is about to give the item up, whatever the counter says.
      const holder = this.#keys.holderOf(item.name)
      if (holder !== undefined && holder.path !== claim.holder && recorded <= used + 1) return false
      const transaction = state.transaction().check(item.key.path, { revision: item.key.revision })
      const value = Buffer.from(`${recorded - 1}`)
      setIfSame(transaction, { path: takings, value, read: state.local.get(takings) })
      await transaction.commit()
      return true
    })
  }

  /**
   * Keeps the item of a last attempt as failed with this error, once there is a quorum. Resolves with
   * whether this call has moved it. Never rejects.
   */
  async fail(claim: ItemClaim, error: string): Promise<boolean> {
    let hasMoved = false
    const { state } = this.#peer
    const keys = this.#keys
    const { item, takings, used } = claim.candidate
    const clock = dueClockOf(this.#peer)
    await this.#correct(claim, async () => {
      await confirmClock(clock, undefined)
      const transaction = state.transaction()
      const failed = claim.isSameItem ? undefined : this.#givenUp(item)
      if (failed !== undefined) {
        transaction.check(failed.key.path, { revision: failed.key.revision })
        await transaction.set(`${failed.key.path}/error`, Buffer.from(error)).commit()
      }
      const isUnchanged = claim.isSameItem && keys.recordedAttempts(item.name) === used + 1
      if (!isUnchanged || keys.successorOf(item.name) !== undefined) return true
      if (keys.isTaken(item.name)) return false
      const place = interruptedPlace(item, used + 1, clock.now())
      transaction.check(takings, { revision: state.local.get(takings)?.revision ?? 0 })
      removeFromPlace(transaction, keys, item)
      addAt(transaction, keys, { place, value: item.key.value })
      await transaction.create(`${keys.pathOf(place)}/error`, Buffer.from(error)).commit()
      hasMoved = true
      return true
    })
    return hasMoved
  }

  /** Repeats `attempt` until it returns true, or fails for good. */
  async #correct(claim: ItemClaim, attempt: () => Promise<boolean>): Promise<void> {
    const { state } = this.#peer
    const { name } = claim.candidate.item
    this.#pending.add(name)
    while (state.session.status !== 'closed') {
      try {
        // A read waits for a leader, so this does not poll during a long outage.
        await state.sync()
        if (await attempt()) break
      } catch (error) {
        if (isConflict(error)) continue
        // The attempt then counts, as that of a crashed worker does.
        if (!(error instanceof OperationAbandonedError && error.outcome === 'not-applied')) break
      }
      await pause(retryMs)
    }
    this.#pending.delete(name)
    this.#wake()
  }

  /** Finds the item among the failed ones, if a worker has taken its lost attempt for a crash. */
  #givenUp(item: StoredItem): StoredItem | undefined {
    const nonce = `-${nonceOf(item)}`
    const names = eachName(this.#peer.state.local, this.#keys.failed, { reverse: true })
    const name = names.take(maxSearched).find((one) => one.includes(nonce))
    return name === undefined ? undefined : this.#keys.item('failed', name)
  }
}
