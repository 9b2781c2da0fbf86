/**
 * A lock: one holder at a time, first come, first served.
 *
 * Safety: the contender with the lowest key holds the lock. The log numbers the keys, so only one
 * is lowest. A key is deleted on release or with its session, and the holder's own deadline passes
 * before the session ends. By then `isHeld` is false, even if the process was paused, and the
 * signal has aborted unless the event loop is blocked. Only `forceRelease` does not wait for the
 * holder.
 *
 * A process can still be paused for any time after it checks `isHeld`. To be safe in that case, the
 * resource must compare fencing tokens.
 *
 * The lock is not reentrant: a second `acquire` waits for the first. Pass the handle on instead.
 * Inside `run`, such a wait is rejected after a second.
 */

import type { AbortOptions } from '@quorate/peer'
import { requireRule } from '@quorate/peer/stateless'
import { checkNoMore, checkPeer, type RecipePeer } from '../arguments.ts'
import type { Held } from '../ephemeral/held.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import { checkLimits, type Limits, limitWait, type Resource, type WaitLimit } from './limits.ts'
import { lockFolders } from './lock-folders.ts'
import { isNestedRefusal, limitIfNested } from './nesting.ts'
import { admissionOf } from './overload/admission.ts'
import type { QueueEntry } from './queue-entry.ts'
import { type QueueRule, queueRule } from './queue-rule.ts'
import { lockRules } from './rules.ts'
import { runHolding } from './run.ts'
import { type ForceReleaseOptions, type Wait, WaitQueue } from './wait-queue.ts'

/** A resource that can be acquired in one mode. */
export interface Acquirable {
  /**
   * Resolves when the resource is held. If `signal` aborts, rejects with its reason and leaves no
   * key that could block others. A waiter that loses its session rejoins the end of the queue in
   * the next session.
   *
   * @throws QuorateError ERR_QUORATE_WAIT_TIMEOUT after `waitMs`, or without it after 60 s inside a
   * `run` of the same lock; ERR_QUORATE_FORCE_RELEASED when an operator removed it from the queue;
   * ERR_QUORATE_STOPPED when the peer stops; ERR_QUORATE_OVERLOADED when it has more calls than it can serve.
   */
  acquire: (options?: WaitLimit) => Promise<Held>
  /**
   * Returns undefined, and leaves no key, if a holder or an earlier waiter blocks the caller. It waits
   * only for the quorum, which `waitMs` limits.
   */
  tryAcquire: (options?: WaitLimit) => Promise<Held | undefined>
  /**
   * Acquires, calls `fn`, releases, and returns or throws what `fn` did. `signal` cancels only the
   * wait for the resource. A loss cannot stop `fn`: it aborts `held.signal`, which `fn` should pass
   * on to its work. A drain or a stop waits for `fn`.
   *
   * The outcome `not-applied` means that `fn` did not begin. A QuorateError that `fn` throws with that
   * outcome becomes `unknown`.
   *
   * @throws QuorateError ERR_QUORATE_LOCK_LOST if `fn` returned after a loss. The error's `result` has
   * what it returned.
   * @throws QuorateError ERR_QUORATE_DRAINING if a drain begins before `fn` does, unless the caller
   * is part of a job in progress. Its `outcome` is then `not-applied`, and `unknown` if `fn` began and
   * the drain aborted it. That rejection never counts as unhandled.
   */
  run: <Result>(fn: (held: Held) => Result, options?: Limits) => Promise<Awaited<Result>>
  /** Like `run`, but returns undefined without calling `fn` where `tryAcquire` would. */
  tryRun: <Result>(
    fn: (held: Held) => Result,
    options?: Limits,
  ) => Promise<Awaited<Result> | undefined>
}

/** Lets operators inspect and remove holders and waiters. */
export interface Queued {
  /** Lists all holders and waiters in arrival order, as up to date as `state.get`. */
  queue: (options?: AbortOptions) => Promise<QueueEntry[]>
  /**
   * Removes all holders, or one `entry` of the queue, and returns the removed entries. The next
   * waiter acquires at once, but the old holder's signal aborts only when its own copy sees the
   * change. Until then, only the fencing token distinguishes the two.
   */
  forceRelease: (options?: ForceReleaseOptions) => Promise<QueueEntry[]>
}

export type Lock = Acquirable & Queued

/** Applications often create a handle for each call, also for those that are refused under overload. */
const rulesOf = new WeakMap<object, QueueRule>()

/** Returns the cluster-wide lock with this name, which is any non-empty string. It is the write side of `readWriteLock`. */
export function lock(peer: RecipePeer, name: string): Lock
/**
 * Returns a lock that takes all these locks at once, without deadlock and with one fencing token.
 * It takes at most `limits.transactionSteps` names.
 */
export function lock(peer: KeyPeer, names: string | readonly string[]): Lock
export function lock(
  peer: RecipePeer,
  name: string | readonly string[],
  ...extra: unknown[]
): Lock {
  checkPeer(peer)
  checkNoMore('lock(peer, name)', extra)
  const names: readonly string[] = Array.isArray(name) ? name : [name]
  requireRule('names.length', names.length, names.length > 0, 'at least 1')
  const rule = rulesOf.get(peer.state) ?? queueRule(peer.state, lockRules)
  rulesOf.set(peer.state, rule)
  const waitQueue = new WaitQueue(peer, lockFolders(peer.state, names), rule)
  const labels = names.map((one) => `lock ${JSON.stringify(one)}`)
  const resource = { peer, name: names.join(', '), labels }
  return Object.assign(acquirable(resource, waitQueue, 'lock'), queued(waitQueue))
}

export function acquirable(
  named: Omit<Resource, 'holders' | 'isBusy'>,
  waitQueue: WaitQueue,
  mode: string,
): Acquirable {
  const resource = {
    ...named,
    holders: () => waitQueue.localHolders(),
    isBusy: () => waitQueue.isBusy(mode),
  }
  const acquire = (wait: Wait) =>
    limitIfNested(resource, {
      signal: wait.signal,
      // Another holder of a semaphore can free a permit.
      mayEnd: wait.waitMs !== undefined || mode === 'permit',
      start: (signal) => waitQueue.acquire(mode, { ...wait, signal }),
    })
  const tryAcquire = (wait: Wait) => waitQueue.tryAcquire(mode, wait)
  const within = async <Taken>(options: WaitLimit, take: (wait: Wait) => Promise<Taken>) => {
    checkLimits(options, ['waitMs'])
    const { signal, waitMs } = options
    const timer = limitWait(resource, options)
    const mayGiveUp = (signal ?? timer) !== undefined
    return await take({ signal, waitMs, timer, mayGiveUp }).finally(() => timer?.release())
  }
  // Each call starts with this, so that a refusal costs next to nothing.
  const refusal = (options: WaitLimit) => admissionOf(named.peer).refusal(options)
  return {
    acquire(options = {}, ...extra: unknown[]) {
      const refused = refusal(options)
      if (refused !== undefined) return refused
      const acquiring: Promise<Held> = (async () => {
        checkNoMore('acquire(options)', extra)
        return await within(options, acquire)
      })().catch((error) => {
        if (isNestedRefusal(error)) acquiring.catch(() => {})
        throw error
      })
      return acquiring
    },
    async tryAcquire(options = {}, ...extra: unknown[]) {
      checkNoMore('tryAcquire(options)', extra)
      return await (refusal(options) ?? within(options, tryAcquire))
    },
    // `acquire` never finds the resource busy, so the result is that of `fn`.
    run: <Result>(fn: (held: Held) => Result, options: Limits = {}) =>
      refusal(options) ??
      (runHolding({ resource, take: acquire, fn, options }) as Promise<Awaited<Result>>),
    tryRun: (fn, options = {}) =>
      refusal(options) ?? runHolding({ resource, take: tryAcquire, fn, options }),
  }
}

export function queued(waitQueue: WaitQueue): Queued {
  return {
    queue: (options = {}) => waitQueue.queue(options),
    forceRelease: (options = {}) => waitQueue.forceRelease(options),
  }
}
