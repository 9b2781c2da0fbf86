/**
 * Creates and deletes the shard keys of one member, many in each transaction.
 *
 * Safety: a claim requires the member's key, and a release requires the revision of the member's own
 * shard key. Neither is sent in a later session, which may be in a cluster that reuses revisions.
 */
import type { Transaction } from '@quorate/peer'
import { removeKey } from '../ephemeral/removal.ts'
import { Ticket } from '../ephemeral/ticket.ts'
import { forceReleasedError } from '../errors.ts'
import { isRefusal } from '../keys/outcomes.ts'
import type { KeyState } from '../peer/key-peer.ts'
import { unlessExpired } from '../waiting/abort.ts'
import { pause } from '../waiting/pause.ts'
import type { ShardsContext } from './context.ts'
import { decodeOwner, encodeOwner, shardPath } from './keys.ts'
import type { ShardGrant } from './task.ts'

/** The default of `limits.transactionSteps`. */
const defaultSteps = 128
/** A check and a change. */
const minSteps = 2
const retryMs = 100

export class ShardClaims {
  /** The name of the member's key. */
  readonly member: string
  readonly sessionId: string
  /** The revision of the last write. */
  revision = 0
  readonly #context: ShardsContext
  readonly #state: KeyState
  readonly #memberPath: string
  /** The member's session, as the `owner` of a key names it. */
  readonly #owner: unknown
  #maxSteps = defaultSteps

  /** The member's ticket must be valid. */
  constructor(context: ShardsContext, { path }: Ticket) {
    this.#context = context
    this.#state = context.peer.state
    this.member = path.slice(context.folder.length + 1)
    this.#memberPath = path
    this.sessionId = this.#state.session.id
    this.#owner = this.#state.local.get(path)?.owner
  }

  get hasSession(): boolean {
    const { session } = this.#state
    return session.id === this.sessionId && session.isHeld
  }

  /** Claims as many of these shards as fit in a transaction. Needs the session and the member's key. */
  async claim(shards: readonly number[]): Promise<ShardGrant[]> {
    const { peer, folder } = this.#context
    const batch = shards.slice(0, this.#maxSteps - 1)
    const value = encodeOwner(peer, this.member)
    const transaction = this.#state.transaction()
    this.#requireUnchanged(transaction, this.#memberPath)
    for (const shard of batch)
      transaction.create(shardPath(folder, shard), value, { ephemeral: true })
    if (!(await this.#commit(transaction))) return []
    const { revision } = this
    return batch.map((shard) => {
      return { shard, revision, ticket: new Ticket(peer, [shardPath(folder, shard)], revision) }
    })
  }

  /** Whether this peer's copy has a key of this member for the shard. */
  owns(shard: number): boolean {
    const key = this.#state.local.get(shardPath(this.#context.folder, shard))
    if (key === undefined || key.owner !== this.#owner) return false
    // Other code may have overwritten the value.
    return (decodeOwner(key.value)?.member ?? this.member) === this.member
  }

  /** Releases as many of these shards as fit in a transaction. Needs the session and their keys. */
  async release(shards: readonly number[]): Promise<void> {
    const transaction = this.#state.transaction()
    for (const shard of shards.slice(0, Math.floor(this.#maxSteps / 2))) {
      const path = shardPath(this.#context.folder, shard)
      this.#requireUnchanged(transaction, path)
      transaction.delete(path)
    }
    await this.#commit(transaction)
  }

  /**
   * Deletes all keys of the member, also those of a claim whose outcome is unknown. Resolves when
   * they are gone, or a new session has begun: one that only seems over may have been renewed at the
   * last moment, and would keep its keys. Never rejects.
   */
  async releaseAll(): Promise<void> {
    const { session } = this.#state
    const isCurrent = () => session.id === this.sessionId && session.status !== 'closed'
    while (isCurrent()) {
      try {
        // A read waits for a leader, so this does not poll during a long outage.
        if (!this.hasSession) await this.#state.sync()
        else if (await this.#releaseSome()) continue
        else return
      } catch {
        // Only the end of the session makes it right to give up.
      }
      if (isCurrent()) await pause(retryMs)
    }
  }

  /** Returns false if nothing is left. */
  async #releaseSome(): Promise<boolean> {
    // Once the member's key is gone, this peer's copy has every claim that can succeed.
    if (this.#state.local.get(this.#memberPath) !== undefined) {
      await removeKey(this.#state, this.#memberPath, this.sessionId)
      return true
    }
    const all = Array.from({ length: this.#context.count }, (_, shard) => shard)
    const owned = all.filter((shard) => this.owns(shard))
    if (owned.length > 0) await this.release(owned)
    return owned.length > 0
  }

  #requireUnchanged(transaction: Transaction, path: string): void {
    const key = this.#state.local.get(path)
    if (key === undefined) throw forceReleasedError(path)
    transaction.check(path, { revision: key.revision })
  }

  /** Returns false if the transaction exceeds the cluster's limits, and the next one will be smaller. */
  async #commit(transaction: Transaction): Promise<boolean> {
    try {
      const commit = (signal: AbortSignal) => transaction.commit({ signal })
      this.revision = (await unlessExpired(this.#state, undefined, commit)).revision
      return true
    } catch (error) {
      const isTooLarge = isRefusal(error, 'ERR_QUORATE_TRANSACTION_SIZE')
      if (!isTooLarge || this.#maxSteps === minSteps) throw error
      this.#maxSteps /= 2
      return false
    }
  }
}
