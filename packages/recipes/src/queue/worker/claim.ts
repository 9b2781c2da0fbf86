/**
 * A worker's hold on one item. Like `take`, it changes the item's counter and creates an ephemeral key
 * below it. Unlike `take`, it records the attempt in the counter's value, so a crash uses an attempt.
 * The two share no code beyond that, because their keys' names and values are stored formats.
 *
 * Safety: the holder's key has a name that is never used again, and every later write of the claim
 * checks that key. A write therefore has no effect once the item is lost, whenever it arrives, also in
 * a later session or a recovered cluster.
 */

import { createHash, randomUUID } from 'node:crypto'
import { type KeyValue, OperationAbandonedError, type Transaction, tokenOf } from '@quorate/peer'
import { assert } from '../../assert.ts'
import { setIfSame } from '../../contention/compare-and-set.ts'
import { abandonKey } from '../../ephemeral/removal.ts'
import type { KeyState } from '../../peer/key-peer.ts'
import { unlessAborted } from '../../waiting/abort.ts'
import { attemptsIn, placeholderName, type QueueKeys, type StoredItem, taker } from '../keys.ts'
import { type Label, labelOf, type Place } from '../labels.ts'
import { empty } from '../steps.ts'
import { lastAttemptOf, type WorkerSettings } from './options.ts'

/** A free item, with what its keys say about earlier attempts. */
export interface FreeItem {
  readonly item: StoredItem
  readonly label: Label
  readonly takings: string
  readonly counter: KeyValue | undefined
  /** The attempts so far. Those beyond the label's ended without a result: their workers crashed. */
  readonly used: number
}

export function freeItemOf(state: KeyState, keys: QueueKeys, item: StoredItem): FreeItem {
  const label = labelOf(item.name)
  const takings = keys.takingsOf(item.key.path)
  const counter = state.local.get(takings)
  return { item, label, takings, counter, used: attemptsIn(counter) ?? label.attempts }
}

/** Where an item fails whose last attempt had no result. A worker that has survived it finds it there. */
export function interruptedPlace(item: StoredItem, attempts: number, nowMs: number): Place {
  const { id } = labelOf(item.name)
  return { folder: 'failed', number: Math.floor(nowMs), id, attempts, nonce: nonceOf(item) }
}

export function nonceOf({ name, key }: StoredItem): string {
  return createHash('sha256').update(`${key.revision} ${name}`).digest('hex').slice(0, 12)
}

export class ItemClaim {
  readonly candidate: FreeItem
  readonly holder: string
  /** Aborts when the session that owns the holder's key ends. */
  readonly sessionSignal: AbortSignal
  /** Set when the claim has committed. */
  fencingToken = 0n
  readonly #state: KeyState
  readonly #session: string

  constructor(state: KeyState, candidate: FreeItem, holderName: string) {
    this.candidate = candidate
    this.holder = `${candidate.takings}/${holderName}`
    this.sessionSignal = state.session.signal
    this.#state = state
    this.#session = state.session.id
  }

  get isSessionValid(): boolean {
    const { session } = this.#state
    return session.id === this.#session && !this.sessionSignal.aborted && session.isHeld
  }

  /** Checks the clocks and this replica on each read. */
  get isHeld(): boolean {
    return this.isSessionValid && this.#state.local.get(this.holder) !== undefined
  }

  /** False if the item has left its place, or another value has been put there. */
  get isSameItem(): boolean {
    const { path, revision } = this.candidate.item.key
    return this.#state.local.get(path)?.revision === revision
  }

  /** Adds the step that makes a transaction fail unless this claim still holds the item. */
  guard(transaction: Transaction): Transaction {
    return transaction.check(this.holder, { version: 1 })
  }

  /** Adds the step that takes back the attempt which the claim has recorded. */
  refund(transaction: Transaction): Transaction {
    return transaction.set(this.candidate.takings, Buffer.from(`${this.candidate.used}`))
  }

  /**
   * Deletes the holder's key in the background. A session that only seemed to end would keep it. Its
   * name is unique, so the deletion is safe in any session.
   */
  abandon(): void {
    abandonKey(this.#state, this.holder)
  }

  /** Frees the item in the background, and takes back the attempt if that is still possible. */
  undo(): void {
    if (this.#state.local.get(this.holder) === undefined) return
    const transaction = this.refund(this.guard(this.#state.transaction())).delete(this.holder)
    transaction.commit().catch(() => this.abandon())
  }
}

export interface ClaimRequest {
  readonly candidates: readonly FreeItem[]
  readonly settings: WorkerSettings
  readonly itemsPerTransaction: number
  /** The store must not grow, so each holder's key replaces a placeholder. */
  readonly isStoreFull: boolean
  /** The value of each holder's key, for the tools. A full store omits it. */
  readonly description: Uint8Array
  /** Called for a claim that was applied, but whose session had ended by then. */
  readonly onLate: (claim: ItemClaim) => void
}

/**
 * Claims the items in pipelined transactions. Each one requires the one before, so items are first
 * taken in order. `error` is the failure of the first one that did not commit. The session must be valid.
 */
export async function claimAll(
  state: KeyState,
  request: ClaimRequest,
): Promise<{ readonly claims: ItemClaim[]; readonly error?: unknown }> {
  const { candidates, itemsPerTransaction } = request
  assert(itemsPerTransaction >= 1, 'each transaction claims at least one item')
  // An item counts as taken if its last key is not the placeholder, and `by-w…` sorts after `by-0…`.
  // In a full store this key replaces the placeholder. Its name is shorter than the placeholder's,
  // which leaves space for the number of attempts that the claim writes to the counter.
  const holderName = `${taker}w${randomUUID().slice(-11)}`
  const all = candidates.map((candidate) => new ItemClaim(state, candidate, holderName))
  const commits: Promise<ItemClaim[]>[] = []
  for (let from = 0; from < all.length; from += itemsPerTransaction) {
    const claims = all.slice(from, from + itemsPerTransaction)
    const transaction = state.transaction()
    all[from - 1]?.guard(transaction)
    for (const claim of claims) addClaim(state, transaction, claim, request)
    commits.push(commit(state, transaction, claims, request))
  }
  const results = await Promise.allSettled(commits)
  const claims = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []))
  const failure = results.find((result) => result.status === 'rejected')
  return failure === undefined ? { claims } : { claims, error: failure.reason }
}

function addClaim(
  state: KeyState,
  transaction: Transaction,
  { candidate: { takings, counter, used, label }, holder }: ItemClaim,
  { settings, isStoreFull, description }: ClaimRequest,
): void {
  const value = Buffer.from(`${used < lastAttemptOf(settings, label) ? used + 1 : used}`)
  setIfSame(transaction, { path: takings, value, read: counter })
  const placeholder = `${takings}/${placeholderName}`
  if (isStoreFull && state.local.get(placeholder) !== undefined) transaction.delete(placeholder)
  transaction.create(holder, isStoreFull ? empty : description, { ephemeral: true })
}

async function commit(
  state: KeyState,
  transaction: Transaction,
  claims: ItemClaim[],
  { onLate }: ClaimRequest,
): Promise<ItemClaim[]> {
  const { sessionSignal } = claims[0] as ItemClaim
  const committed = transaction.commit()
  try {
    // In a minority the commit would wait for ever.
    const { revision } = await unlessAborted(committed, sessionSignal)
    const token = tokenOf(state.cursor.epoch, revision)
    for (const claim of claims) claim.fencingToken = token
    return claims
  } catch (error) {
    // A transaction that was not sent yet may still commit, in the next session.
    const undo = (isApplied: boolean) => {
      for (const claim of claims) isApplied ? onLate(claim) : claim.undo()
    }
    void committed.then(
      () => undo(true),
      (reason) => undo(reason instanceof OperationAbandonedError && reason.outcome === 'applied'),
    )
    throw error
  }
}
