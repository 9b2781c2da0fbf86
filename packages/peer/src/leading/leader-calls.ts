/** All `whileLeading` loops of one peer. It ends their calls before the leadership moves. */
import { maxLeaderWorkWaitMs } from '@quorate/cluster'
import { QuorateError } from '@quorate/kernel'
import { type AbortOptions, checkOptions } from '../arguments/operation-arguments.ts'
import { requireRule } from '../arguments/rules.ts'
import { detached } from '../async/async-context.ts'
import { onAbort } from '../async/on-abort.ts'
import { unlessAborted } from '../async/unless-aborted.ts'
import { within } from '../async/within.ts'
import type { PeerHost } from '../contract/peer-host.ts'
import type { JobHazards } from '../jobs/job-hazards.ts'
import type { JobCall } from '../jobs/jobs.ts'
import { stoppedError } from '../model/errors.ts'
import type { PeerStatus } from '../status/peer-status.ts'
import { type LeaderFunction, LeaderLoop, type LoopPorts } from './leader-loop.ts'
import { LeaderRequests } from './leader-requests.ts'

export interface LeaderCallsPorts extends Pick<LoopPorts, 'jobs' | 'warn'> {
  readonly host: Pick<PeerHost, 'clock' | 'dispatch'>
  readonly status: PeerStatus
  /** @internal */
  readonly noteJob?: JobHazards['noteJob']
}

type Options = AbortOptions & { readonly name?: string | undefined }

/** How often a leader that has no fencing token yet checks again. */
const recheckMs = 50

export class LeaderCalls {
  readonly requests: LeaderRequests
  readonly #ports: LeaderCallsPorts
  readonly #loops = new Set<LeaderLoop>()
  /** The names of the loops that a reloaded module would start again, the oldest first. */
  readonly #reloadable = new Map<LeaderLoop, string | undefined>()
  readonly #replaced = new WeakSet<LeaderLoop>()
  readonly #stopped = Promise.withResolvers<void>()
  /** The jobs that have called `stop()`, and may await it. */
  readonly #stoppers: JobCall[] = []
  #hasWarned = false
  #hasHandlers = false
  #hasLeaderRole = false
  #isPaused = false
  #cancelPause: (() => void) | undefined
  #cancelRecheck: (() => void) | undefined

  constructor(ports: LeaderCallsPorts) {
    this.#ports = ports
    this.requests = new LeaderRequests(ports.host.clock)
    const { draining, drainDeadline } = ports.jobs
    onAbort(drainDeadline, () => this.requests.abort(drainDeadline.reason))
    onAbort(draining, () => {
      // Without a loop the leadership stays, so the handlers keep the whole time of the drain.
      if (this.#loops.size === 0) return
      this.#announce()
      this.requests.finish(draining.reason, () => {
        for (const loop of this.#loops) loop.interrupt(draining.reason)
      })
    })
  }

  /** Whether a transfer has begun. */
  get isPaused(): boolean {
    return this.#isPaused
  }

  /** Makes all later transfers wait for the handlers of requests. */
  onHandler(): void {
    if (this.#hasHandlers) return
    this.#hasHandlers = true
    this.#announce()
  }

  run(fn: LeaderFunction, options: Options): Promise<never> {
    const running: Promise<never> = this.#run(fn, options).catch((error) => {
      // Applications start this in the background, and an orderly shutdown must not crash them.
      const isAborted = options?.signal?.aborted === true && error === options.signal.reason
      if (isAborted || error?.code === 'ERR_QUORATE_STOPPED') running.catch(() => {})
      throw error
    })
    return running
  }

  onRole(isLeader: boolean): void {
    this.#hasLeaderRole = isLeader
    this.review()
  }

  /** Ends the calls for the transfer with this number. Without a number, that transfer is over. */
  onPause(number: number | undefined): void {
    const { host, status } = this.#ports
    this.#cancelPause?.()
    this.#isPaused = number !== undefined
    if (number === undefined) return this.review()
    const text = 'this peer is transferring its leadership'
    const reason = new QuorateError('ERR_QUORATE_LEADERSHIP_LOST', text)
    this.#cancelPause = this.requests.finish(reason, () => {
      for (const loop of this.#loops) if (loop.call?.isRunning) loop.interrupt(reason)
      void Promise.resolve(this.#callsEnded()).then(() => {
        if (!status.hasEnded) host.dispatch({ type: 'leader-work-paused', number })
      })
    })
  }

  /** Ends all loops. Returns what a leader must wait for before it hands over, besides the stop's `callers`. */
  stop(callers: readonly JobCall[] = []): Promise<unknown> | undefined {
    this.#stoppers.push(...callers)
    this.#cancelRecheck?.()
    for (const loop of [...this.#loops]) loop.end(stoppedError())
    this.requests.abort(stoppedError())
    this.#stopped.resolve()
    return this.#hasLeaderRole ? this.#callsEnded() : undefined
  }

  async #run(fn: LeaderFunction, options: Options): Promise<never> {
    requireRule(
      'fn',
      fn,
      typeof fn === 'function',
      'a function, as in whileLeading(fn, { signal })',
    )
    checkOptions(options, 'name')
    const { host, status, jobs, warn } = this.#ports
    const { signal, name } = options
    const isName = name === undefined || (typeof name === 'string' && name !== '')
    requireRule('name', name, isName, 'a string that is not empty')
    signal?.throwIfAborted()
    if (status.isStopping) throw stoppedError()
    const loop: LeaderLoop = new LeaderLoop(fn, {
      clock: host.clock,
      jobs,
      warn,
      leadership: () => (this.#mayCall && this.#isNext(loop) ? status.leadership : undefined),
    })
    const unsubscribe = signal && onAbort(signal, () => loop.end(signal.reason))
    this.#loops.add(loop)
    const endNote = this.#ports.noteJob?.()
    // A loop that a job starts belongs to that job, and each shard may start one of the same name.
    if (jobs.isShared && jobs.enclosing().length === 0) this.#replaceWith(loop, name)
    this.#announce()
    const ended = detached(() => loop.run())
    this.review()
    try {
      return await ended
    } catch (error) {
      if (!this.#replaced.has(loop)) throw error
    } finally {
      unsubscribe?.()
      endNote?.()
      this.#loops.delete(loop)
      if (this.#reloadable.delete(loop)) this.review()
      if (!status.isStopping) this.#announce()
    }
    // A module may await the replaced call at its top level, where a rejection would end the process.
    await unlessAborted(this.#stopped.promise, signal)
    throw stoppedError()
  }

  #replaceWith(loop: LeaderLoop, name: string | undefined): void {
    const [earlier] =
      [...this.#reloadable].find(([one, its]) => its === name && !one.isEnding) ?? []
    this.#reloadable.set(loop, name)
    if (earlier !== undefined && name !== undefined) {
      const text = `whileLeading ${JSON.stringify(name)} was called again, which replaces this function`
      this.#replaced.add(earlier)
      earlier.end(new QuorateError('ERR_QUORATE_RELEASED', text))
    } else if (earlier !== undefined && !this.#hasWarned) {
      this.#hasWarned = true
      const text = 'this shared peer has a second whileLeading without a name, and runs both'
      this.#ports.warn(`${text}; pass { name }, so that a reload replaces the earlier one`)
    }
  }

  /** Whether the loops that this one replaces have ended. */
  #isNext(loop: LeaderLoop): boolean {
    const name = this.#reloadable.get(loop)
    return name === undefined || [...this.#reloadable].find(([, its]) => its === name)?.[0] === loop
  }

  get #mayCall(): boolean {
    const { status, jobs } = this.#ports
    return this.#hasLeaderRole && !this.#isPaused && !jobs.draining.aborted && !status.isStopping
  }

  #announce(): void {
    const { host, jobs } = this.#ports
    const status = jobs.draining.aborted ? 'draining' : 'active'
    const idle = this.#hasHandlers ? 'handlers' : 'none'
    host.dispatch({ type: 'leader-work', status: this.#loops.size > 0 ? status : idle })
  }

  /** Starts the calls that are due. No notice says when an `advance` has settled the token. */
  review(): void {
    const { host, status } = this.#ports
    this.#cancelRecheck?.()
    if (this.#loops.size === 0 || !this.#mayCall) return
    if (status.leadership !== undefined) for (const loop of this.#loops) loop.wake()
    else
      this.#cancelRecheck = host.clock.setTimer(host.clock.now() + recheckMs, () => this.review())
  }

  /** Resolves when each aborted call has returned or has had its time. Undefined if none runs. */
  #callsEnded(): Promise<unknown> | undefined {
    const { clock } = this.#ports.host
    const waits = [...this.#loops].flatMap(({ call }) => {
      if (!call?.isRunning || call.abortedAt === undefined) return []
      if (this.#stoppers.some((job) => job === call.job)) return []
      return within(clock, call.abortedAt + maxLeaderWorkWaitMs - clock.now(), call.ended)
    })
    return waits.length > 0 ? Promise.all(waits) : undefined
  }
}
