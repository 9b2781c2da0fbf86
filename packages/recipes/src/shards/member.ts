/**
 * One membership, from the creation of its key until its functions have ended: it claims shards up
 * to its share, stops the functions beyond its share, and releases each shard once its function has
 * ended.
 *
 * Safety: a shard's owner is the member that created its ephemeral key. Only that member deletes the
 * key, after the function has ended. Otherwise the key goes with the session, and `isHeld` turns
 * false before that. Any doubt ends the whole membership.
 */

import { OperationAbandonedError, onAbort } from '@quorate/peer'
import { assert } from '../assert.ts'
import type { Ticket } from '../ephemeral/ticket.ts'
import { forceReleasedError, sessionLapsedError, shardMovedError } from '../errors.ts'
import { capacityRetryMs } from '../keys/outcomes.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { Waiter } from '../waiting/waiter.ts'
import { shardsToClaim, shareOf } from './assignment.ts'
import { ShardClaims } from './claims.ts'
import type { ShardsContext } from './context.ts'
import { countAt, isConflict, shardPath } from './keys.ts'
import { Layout } from './layout.ts'
import { type ShardGrant, ShardTask } from './task.ts'

export class ShardsMembership {
  readonly #context: ShardsContext
  readonly #ticket: Ticket
  readonly #claims: ShardClaims
  readonly #layout: Layout
  /** In the order in which the shards were claimed. */
  readonly #tasks = new Map<number, ShardTask>()
  /** The shards whose functions have ended, and whose keys may still exist. */
  #finished: number[] = []
  #isLeaving = false
  readonly #waiter: Waiter

  /** The ticket is the member's key, and must be valid. */
  constructor(context: ShardsContext, ticket: Ticket) {
    const { peer, folder, count, time } = context
    this.#context = context
    this.#waiter = new Waiter({ time, isContinuous: true })
    this.#ticket = ticket
    this.#claims = new ShardClaims(context, ticket)
    this.#layout = new Layout(peer.state, folder, count, this.#waiter.wake)
  }

  /**
   * Works until `signal` aborts or the membership is lost. Resolves when all functions have ended,
   * and the keys are deleted or their session has ended.
   */
  async serve(signal: AbortSignal): Promise<void> {
    const { sessionSignal } = this.#ticket
    const unsubscribes = [signal, sessionSignal].map((one) => {
      if (one.aborted) this.#leave(one.reason)
      return onAbort(one, () => this.#leave(one.reason))
    })
    while (!this.#isDone) await this.#step()
    for (const unsubscribe of unsubscribes) unsubscribe()
    this.#layout.close()
    await unlessAborted(this.#claims.releaseAll(), sessionSignal).catch(() => {})
  }

  get #isDone(): boolean {
    return this.#isLeaving && this.#tasks.size === 0
  }

  /** Makes one write, or waits until there may be something to do. */
  async #step(): Promise<void> {
    const { reporter } = this.#context
    this.#waiter.reset()
    let afterMs: number | undefined
    try {
      if (await this.#write()) return
    } catch (error) {
      if (error instanceof OperationAbandonedError || !this.#claims.hasSession) {
        this.#leave(sessionLapsedError(this.#claims.sessionId))
      } else if (!isConflict(error)) {
        const text =
          'a claim or release failed, so shards may have no owner; this peer keeps trying'
        reporter.warnLimited('write', text, { err: error })
        afterMs = capacityRetryMs
      }
    }
    if (!this.#isDone) await this.#waiter.wait({ afterMs })
  }

  /** Returns false if there was nothing to write. */
  async #write(): Promise<boolean> {
    this.#checkHolds()
    // A plan that lacks this member's last write would claim too much.
    const isCurrent = this.#layout.revision >= this.#claims.revision
    if (isCurrent && !this.#isLeaving) this.#stopSurplus()
    if (!this.#claims.hasSession) return false
    this.#finished = this.#finished.filter((shard) => this.#claims.owns(shard))
    const isIdle = (shard: number) => !this.#tasks.has(shard)
    if (this.#finished.length > 0) {
      assert(this.#finished.every(isIdle), 'a shard is released only after its function has ended')
      await this.#claims.release(this.#finished)
      return true
    }
    const wanted = isCurrent && !this.#isLeaving ? this.#wanted() : []
    assert(wanted.every(isIdle), 'a member never claims a shard whose function it still runs')
    if (wanted.length > 0) this.#start(await this.#claims.claim(wanted))
    return wanted.length > 0
  }

  #checkHolds(): void {
    const { peer, folder, count } = this.#context
    for (const task of this.#tasks.values()) task.check()
    if (this.#isLeaving) return
    const { status } = this.#ticket
    if (status !== 'valid') this.#leave(this.#ticket.reason(status))
    else if (countAt(peer.state.local, folder) !== count) this.#leave(forceReleasedError(folder))
  }

  /** Stops the newest functions, so that a peer that comes and goes disturbs the same few shards. */
  #stopSurplus(): void {
    const running = [...this.#tasks].filter(([, task]) => !task.isStopping)
    for (const [shard, task] of running.slice(shareOf(this.#layout, this.#claims.member)))
      task.stop(shardMovedError(this.#context.name, shard))
  }

  #wanted(): number[] {
    const { peer, folder } = this.#context
    const shards = shardsToClaim(this.#layout, this.#claims.member)
    // If the copy already has another owner, the watch is about to report it.
    const isFree = (shard: number) => peer.state.local.get(shardPath(folder, shard)) === undefined
    return shards.every(isFree) ? shards : []
  }

  #start(grants: readonly ShardGrant[]): void {
    this.#checkHolds()
    for (const grant of grants) {
      const { shard } = grant
      // An earlier function of this loop may have ended the membership.
      if (this.#isLeaving) {
        this.#finished.push(shard)
        continue
      }
      const task = new ShardTask(this.#context, grant, this.#leave)
      this.#tasks.set(shard, task)
      void task.run().then(() => {
        this.#tasks.delete(shard)
        this.#finished.push(shard)
        this.#waiter.wake()
      })
    }
  }

  /** Stops all functions. The member's key goes at once, so the others take each shard as it is freed. */
  readonly #leave = (reason: unknown): void => {
    if (this.#isLeaving) return
    this.#isLeaving = true
    this.#waiter.wake()
    this.#ticket.abandon()
    for (const task of this.#tasks.values()) task.stop(reason)
  }
}
