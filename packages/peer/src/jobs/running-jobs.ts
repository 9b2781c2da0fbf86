/** Counts the jobs of one peer, and ends them in a drain. */
import { release } from '@quorate/cluster'
import { releaseKey } from '../arguments/check-peer.ts'
import type { RealTime, RealTimer } from '../async/real-time.ts'
import { stoppedError } from '../model/errors.ts'
import type { Logger } from '../reporting/logger.ts'
import { type Drained, defaultDrainMs } from './drain-options.ts'
import { drainingError } from './draining-error.ts'
import { callJob, enclosingCalls } from './job-calls.ts'
import type { JobHazards } from './job-hazards.ts'
import type { Jobs } from './jobs.ts'

/**
 * How long a stop, or a drain after its deadline, waits for the jobs to react. With the default deadline, a
 * shutdown then fits into the 30 s that Kubernetes allows by default.
 */
export const graceMs = 5_000

const maxJobsNamed = 10

const refusalText = 'this peer is draining and starts no new jobs; run the job on another peer'

interface JobsOptions {
  readonly hazards?: JobHazards
  readonly isShared?: boolean | undefined
  /** Tells the other peers whether this one has work besides its jobs. */
  readonly announce?: (isDraining: boolean) => void
}

export class RunningJobs implements Jobs {
  readonly logger: Logger | undefined
  readonly time: RealTime
  readonly isShared: boolean
  readonly hazards: JobHazards | undefined
  readonly withdrawals = new Set<Promise<void>>()
  readonly beforeStop = new Set<() => Promise<void> | undefined>()
  readonly enclosing = enclosingCalls
  readonly #warn: (text: string) => void
  readonly #announceOtherWork: JobsOptions['announce']
  readonly #closing = new AbortController()
  readonly closing: AbortSignal = this.#closing.signal
  readonly #draining = new AbortController()
  readonly #deadline = new AbortController()
  readonly #running = new Set<{ readonly description: string }>()
  /** What each running function holds. A recipe empties the list when the hold ends. */
  readonly #holders = new Set<{ readonly holds: readonly string[] }>()
  /** Set while a stop waits for the jobs. */
  #awaited: PromiseWithResolvers<void> | undefined
  readonly #drained = Promise.withResolvers<Drained>()
  readonly #timers: RealTimer[] = []
  #interrupted: readonly string[] | undefined
  /** The deadline of the drain, and its timeout. Undefined without a drain, or if a stop cut it off. */
  #limit: { readonly at: number; readonly ms: number } | undefined
  /** Set while other peers know that this one drains. */
  #announce: ((isDraining: boolean) => void) | undefined
  #otherWork: Promise<void> | undefined
  #isStopped = false
  #isDrained = false

  constructor(
    logger: Logger | undefined,
    time: RealTime,
    warn: (text: string) => void,
    { isShared = false, hazards, announce }: JobsOptions = {},
  ) {
    Object.defineProperty(this, releaseKey, { value: release })
    this.hazards = hazards
    this.#announceOtherWork = announce
    this.isShared = isShared
    this.draining.addEventListener('abort', () => this.#closing.abort(this.draining.reason))
    this.logger = logger
    this.time = time
    this.#warn = warn
  }

  get draining(): AbortSignal {
    return this.#draining.signal
  }

  get drainDeadline(): AbortSignal {
    return this.#deadline.signal
  }

  /** The time that is left until the deadline of the drain; 0 without one. */
  get leftMs(): number {
    if (this.#limit === undefined) return 0
    // The wall clock may have been set back.
    return Math.max(0, Math.min(this.#limit.ms, this.#limit.at - this.time.dateNow()))
  }

  /** Resolves when the work of `beginOtherWork` has ended. Undefined if none has begun. */
  get otherWork(): Promise<void> | undefined {
    return this.#otherWork
  }

  readonly begin = (description = 'a job'): (() => void) => {
    const job = { description }
    this.#running.add(job)
    return () => {
      this.#running.delete(job)
      if (this.draining.aborted) this.#finishIfIdle()
    }
  }

  readonly call = <Result>(
    fn: () => Result,
    holds?: readonly string[],
  ): Promise<Awaited<Result>> => {
    if (holds === undefined) return callJob(fn)
    const holder = { holds }
    this.#holders.add(holder)
    const called = callJob(fn, holds)
    const forget = () => this.#holders.delete(holder)
    called.then(forget, forget)
    return called
  }

  /**
   * Makes the other peers wait for this one until the returned function is called, after the drain.
   * Requests and `afterDrain` are no jobs, because a framework's `close()` may await the drain.
   */
  beginOtherWork(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#otherWork = promise
    if (!this.#isStopped) this.#announceOtherWork?.(true)
    return () => {
      if (!this.#isStopped) this.#announceOtherWork?.(false)
      resolve()
    }
  }

  /**
   * Begins a shutdown ahead of its drain, whose deadline is then `ms` from now. Workers stop, but
   * requests in progress can still run locks.
   */
  beginClosing(ms: number): void {
    if (this.draining.aborted) return void this.drain(ms)
    this.#limit = { at: this.time.dateNow() + ms, ms }
    this.#closing.abort(drainingError('not-applied', refusalText))
  }

  /**
   * All calls share one drain. The earliest deadline applies; only the first call has a default. If
   * there are jobs to wait for, `announce` is called when the drain begins and when it ends.
   */
  drain(timeoutMs: number | undefined, announce?: (isDraining: boolean) => void): Promise<Drained> {
    const closing = this.draining.aborted ? undefined : this.#limit
    if (closing !== undefined) this.#after(this.leftMs, () => this.#onDeadline(closing.ms))
    const ms = this.closing.aborted ? timeoutMs : (timeoutMs ?? defaultDrainMs)
    if (ms !== undefined && !this.#isDrained) this.#after(ms, () => this.#onDeadline(ms))
    const isEarlier = this.#limit === undefined || (ms ?? 0) < this.leftMs
    if (ms !== undefined && isEarlier && !this.drainDeadline.aborted) {
      this.#limit = { at: this.time.dateNow() + ms, ms }
    }
    if (!this.closing.aborted && !this.#isStopped && this.#running.size > 0) {
      this.#announce = announce
      announce?.(true)
    }
    const reason = this.closing.reason ?? drainingError('not-applied', refusalText)
    this.#draining.abort(reason)
    if (this.#isStopped) this.#finish()
    else this.#finishIfIdle()
    return this.#drained.promise
  }

  /**
   * Begins a stop: if a function still holds something, the drain's deadline is now. The result resolves
   * when the jobs have ended, or a drain has given up on them. Undefined means nothing to wait for.
   */
  interrupt(): Promise<void> | undefined {
    const hasWaited = this.#isDrained && this.drainDeadline.aborted
    const isHolding = this.#holders.values().some(({ holds }) => holds.length > 0)
    if (this.#isStopped || hasWaited || !isHolding) return undefined
    this.#awaited = Promise.withResolvers()
    this.#limit = undefined
    this.#interrupted ??= this.#descriptions()
    const reason = stoppedError()
    this.#draining.abort(reason)
    this.#deadline.abort(reason)
    this.#finishIfIdle()
    return this.#awaited.promise
  }

  /** Ends a drain, because the peer's stop takes the locks from the jobs. */
  stop(): void {
    this.#isStopped = true
    this.#awaited?.resolve()
    if (!this.draining.aborted || this.#isDrained) return
    if (this.#running.size > 0) this.#limit = undefined
    const advice = 'await peer.drain() first, and make each job end when its signal aborts'
    this.#warnOfJobs('the peer stopped, and cut off', advice)
    this.#finish()
  }

  #onDeadline(ms: number): void {
    if (this.drainDeadline.aborted) return
    this.#interrupted = this.#descriptions()
    const text = `the drain reached its deadline of ${ms} ms`
    this.#warnOfJobs(`${text}, and aborts`, 'allow more time, or shorten the jobs')
    this.#after(graceMs, () => {
      const late = `${graceMs} ms after its deadline, the drain stops waiting for`
      this.#warnOfJobs(late, 'make each job end when its signal aborts')
      this.#finish()
    })
    const cause = this.draining.reason
    this.#deadline.abort(drainingError('unknown', text, { cause }))
  }

  #finishIfIdle(): void {
    if (this.#running.size > 0) return
    // A recipe may end one registration and begin the next in the same step.
    queueMicrotask(() => {
      if (this.#running.size === 0) this.#finish()
    })
  }

  #finish(): void {
    this.#isDrained = true
    this.#awaited?.resolve()
    if (!this.#isStopped && this.#otherWork === undefined) this.#announce?.(false)
    this.#announce = undefined
    for (const timer of this.#timers.splice(0)) this.time.clearTimeout(timer)
    const unfinished = this.#descriptions()
    this.#drained.resolve({ interrupted: this.#interrupted ?? unfinished, unfinished })
  }

  #after(ms: number, callback: () => void): void {
    this.#timers.push(this.time.setTimeout(callback, ms))
  }

  #descriptions(): string[] {
    return [...this.#running].flatMap(({ description }) => description || [])
  }

  #warnOfJobs(text: string, advice: string): void {
    const all = this.#descriptions()
    const more = all.length > maxJobsNamed ? ` and ${all.length - maxJobsNamed} more` : ''
    if (all.length > 0)
      this.#warn(`${text} ${all.slice(0, maxJobsNamed).join(', ')}${more}; ${advice}`)
  }
}
