/** Keeps the application's function running for one owned shard, until it is told to stop. */

import { onAbort } from '@quorate/peer'
import type { Ticket } from '../ephemeral/ticket.ts'
import { forceReleasedError, releasedError } from '../errors.ts'
import { type AttemptEnd, grantUntil, isFailureToStop, startAttempt } from '../jobs/attempt.ts'
import { backoffAfter } from '../jobs/backoff.ts'
import { policies } from '../jobs/policy.ts'
import { peerTables } from '../peer/peer-cache.ts'
import { pauseOn } from '../waiting/pause.ts'
import type { ShardsContext } from './context.ts'
import { shardPath } from './keys.ts'

const { backoff, graceMs } = policies.shards

export interface ShardGrant {
  readonly shard: number
  /** The shard's key, and the revision that created it. */
  readonly ticket: Ticket
  readonly revision: number
}

/**
 * Marks a request that is made inside a shard's handler. It is `blocking` if that handler's shard is
 * moving, or if that handler's own request is `blocking`.
 */
export type Nesting = 'nested' | 'blocking'

/** The tasks of each peer by their shard's key, for the handlers of requests. */
const tasksOf = peerTables<ShardTask>('shardTasks')

export function taskOf(
  peer: ShardsContext['peer'],
  folder: string,
  shard: number,
): ShardTask | undefined {
  return tasksOf(peer.state).get(shardPath(folder, shard))
}

export class ShardTask {
  readonly fencingToken: bigint
  readonly #context: ShardsContext
  readonly #grant: ShardGrant
  readonly #onLost: (reason: unknown) => void
  readonly #stop = new AbortController()
  readonly #lost = new AbortController()
  /** The handlers of requests that are running, and what waits for the last of them. */
  #requests = 0
  #onIdle: (() => void) | undefined
  /** How many of them began before the stop. */
  #earlyRequests = 0
  /** Aborts the function's signal. Set once a stop waits for the handlers. */
  #finishStop: (() => void) | undefined

  constructor(context: ShardsContext, grant: ShardGrant, onLost: (reason: unknown) => void) {
    this.#context = context
    this.#grant = grant
    this.fencingToken = grant.ticket.fencingToken
    this.#onLost = onLost
  }

  get count(): number {
    return this.#context.count
  }

  get lostSignal(): AbortSignal {
    return this.#lost.signal
  }

  get isStopping(): boolean {
    return this.#stop.signal.aborted || this.#finishStop !== undefined
  }

  /** Whether only handlers that have outlasted their time keep the shard from moving. */
  get isOverdue(): boolean {
    return this.#stop.signal.aborted && this.#requests > 0 && this.check()
  }

  /** Returns whether the shard is still held, and stops the function if it is not. */
  check(): boolean {
    if (this.#lost.signal.aborted) return false
    const { ticket, revision } = this.#grant
    const { status } = ticket
    // Every owner's key has the same path, so only the revision tells a successor's key from this one.
    const isOwn = this.#context.peer.state.local.get(ticket.path)?.revision === revision
    if (status === 'valid' && isOwn) return true
    const reason = status === 'valid' ? forceReleasedError(ticket.path) : ticket.reason(status)
    this.#lost.abort(reason)
    this.stop(reason)
    this.#onLost(reason)
    return false
  }

  /**
   * Aborts the function's signal. While the shard is held, that waits up to `graceMs` for the running
   * handlers, so that the function can save what they change.
   */
  stop(reason: unknown): void {
    const { peer, time } = this.#context
    const abort = () => this.#stop.abort(reason)
    if (this.#requests === 0) return abort()
    const ends = [this.#lost.signal, this.#grant.ticket.sessionSignal, peer.jobs.drainDeadline]
    if (ends.some(({ aborted }) => aborted)) return abort()
    if (this.isStopping) return
    this.#finishStop = abort
    const removers = ends.map((end) => onAbort(end, abort))
    const timer = time.setTimeout(() => {
      abort()
      this.#warnOfSlowStop('a request', 'the shard began to move')
    }, graceMs)
    timer.unref()
    onAbort(this.#stop.signal, () => {
      time.clearTimeout(timer)
      for (const remove of removers) remove()
    })
  }

  /**
   * Keeps the shard until the result is called. Returns undefined if it is lost or about to move.
   *
   * A move waits for handlers, so it must serve the requests that those wait for. An early handler may
   * wait for any nested one, and a later handler only for `blocking` ones. The others go to the next
   * owner, because a steady stream of them would never let the shard go.
   */
  beginRequest(nesting: Nesting | undefined): (() => void) | undefined {
    const isEarly = !this.isStopping
    const isAwaited = nesting === 'blocking' || (nesting === 'nested' && this.#earlyRequests > 0)
    if (!(isEarly || isAwaited) || this.#stop.signal.aborted || !this.check()) return undefined
    this.#requests++
    if (isEarly) this.#earlyRequests++
    return () => {
      if (isEarly) this.#earlyRequests--
      if (--this.#requests > 0) return
      this.#finishStop?.()
      this.#onIdle?.()
    }
  }

  /** Resolves when the task was stopped, and its function and requests have ended. Never rejects. */
  async run(): Promise<void> {
    const { peer, folder } = this.#context
    const tasks = tasksOf(peer.state)
    const path = shardPath(folder, this.#grant.shard)
    tasks.set(path, this)
    await this.#keepCalling()
    if (this.#requests > 0) await this.#untilIdle()
    if (tasks.get(path) === this) tasks.delete(path)
  }

  async #untilIdle(): Promise<void> {
    const { time } = this.#context
    const warn = () => this.#warnOfSlowStop('a request', "the shard's function ended")
    const timer = time.setTimeout(warn, graceMs)
    timer.unref()
    await new Promise<void>((resolve) => {
      this.#onIdle = resolve
    })
    time.clearTimeout(timer)
  }

  async #keepCalling(): Promise<void> {
    const { time, reporter } = this.#context
    const { shard } = this.#grant
    for (let failures = 0; this.#shouldRun();) {
      const end = await this.#callOnce()
      const failure = end.thrown
      if (!this.#shouldRun()) {
        if (!isFailureToStop(end, this.#stop.signal.reason)) return
        const text = `the function of shard ${shard} failed after it was told to stop`
        return reporter.warnLimited('failed-to-stop', text, { shard, ...failure })
      }
      // A call that outlasted the longest delay starts a new series of failures.
      failures = end.durationMs >= backoff.maxMs ? 1 : failures + 1
      const delayMs = backoffAfter(failures, backoff)
      const how = failure ? 'failed' : 'returned, although it must run until its signal aborts'
      const text = `the function of shard ${shard} ${how}; it starts again in ${delayMs} ms`
      reporter.warnLimited('ended', text, { shard, ...failure })
      await pauseOn(time, delayMs, this.#stop.signal)
    }
  }

  #shouldRun(): boolean {
    return !this.isStopping && this.check()
  }

  #callOnce(): Promise<AttemptEnd> {
    const { peer, name, fn } = this.#context
    const { shard, ticket } = this.#grant
    const grant = { ...grantUntil(this.#stop.signal), endReason: () => releasedError(ticket.path) }
    const onOverdue = () => this.#warnOfSlowStop('the function', 'its signal aborted')
    const check = () => this.check()
    return startAttempt({ kind: 'shards', name, jobs: peer.jobs, grant, onOverdue }, (attempt) =>
      fn({
        shard,
        signal: attempt.signal,
        fencingToken: this.fencingToken,
        get isHeld() {
          return !attempt.hasEnded && check()
        },
      }),
    ).ended
  }

  #warnOfSlowStop(subject: string, since: string): void {
    const { shard } = this.#grant
    const effect = this.check()
      ? 'no other peer can take the shard until it returns'
      : 'another peer may own the shard, and this peer takes none until it returns'
    const text = `${subject} of shard ${shard} still runs ${graceMs} ms after ${since}; ${effect}`
    this.#context.reporter.warnLimited('slow-to-stop', text, { shard })
  }
}
