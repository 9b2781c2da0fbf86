/**
 * Runs a job on a schedule, on the elected leader among the peers that have the same scheduler.
 *
 * By default, each occurrence runs at most once. The leader records it with a compare-and-set before
 * running it, so of two peers that believe they lead, only one runs it. If a leader dies during a
 * run, another peer repeats the run only if `attempts` allows. A resource that a paused leader must
 * not touch has to compare fencing tokens.
 */

import {
  type AbortOptions,
  type Jobs,
  OperationAbandonedError,
  onAbort,
  type QuorateError,
} from '@quorate/peer'
import { detached } from '@quorate/peer/stateless'
import { checkName, checkOptions, checkPeer } from '../arguments.ts'
import type { Held } from '../ephemeral/held.ts'
import { releasedError } from '../errors.ts'
import { registerJob } from '../jobs/names.ts'
import { titleOf } from '../jobs/policy.ts'
import { capacityRetryMs, isCapacityError, isRefusal } from '../keys/outcomes.ts'
import { type DueTime, dueClockOf, uncorrected } from '../peer/due-clock.ts'
import type { KeyPeer } from '../peer/key-peer.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import { eitherDayWarning } from '../queue/schedules/cron-dialect.ts'
import { nextOfRule } from '../queue/schedules/rule.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { eitherSignal } from '../waiting/either-signal.ts'
import { pauseOn } from '../waiting/pause.ts'
import { untilSlice } from '../waiting/time-slices.ts'
import { textOf } from '../warning.ts'
import { electionOf } from './candidates.ts'
import type { ScheduleContext, SchedulerClock } from './context.ts'
import type { ScheduleRun } from './history.ts'
import { checkKeys, keysOf } from './keys.ts'
import { ScheduleLeader } from './leader.ts'
import { type SchedulerOptions, settleOptions } from './options.ts'
import { readRecord } from './record.ts'
import { ScheduleReporter } from './runs/reporter.ts'
import { scheduleStatus } from './status.ts'
import { requestRun } from './trigger.ts'
import { standAside } from './wrong-clock.ts'

export type { Occurrence, SchedulerOptions } from './options.ts'

export interface Scheduler extends AsyncDisposable {
  /**
   * Aborts when the scheduler is stopped or replaced, or its `Date` is past (ERR_QUORATE_RELEASED), when it has
   * left the schedule in a drain (ERR_QUORATE_DRAINING), or when its peer stops (ERR_QUORATE_STOPPED).
   */
  readonly signal: AbortSignal
  /** The next time at which the schedule is due, on whichever peer. Undefined after its `Date`. */
  readonly next: Date | undefined
  /**
   * Asks the peer that leads the schedule for one extra run, after any run in progress. Resolves
   * when the request is stored. Requests that are made before that run starts share it.
   *
   * @throws QuorateError ERR_QUORATE_NO_SCHEDULER: no peer has the schedule, or its leader is too old
   */
  trigger: (options?: AbortOptions) => Promise<void>
  /** Lists the latest runs of all peers, newest first: at most 30, as up to date as `state.get`. */
  history: (options?: AbortOptions) => Promise<ScheduleRun[]>
  /**
   * Aborts the signal of the current run. Resolves when that has finished and another peer can take
   * over. Without a majority this takes long. `signal` cancels only the wait; the scheduler still stops.
   */
  stop: (options?: AbortOptions) => Promise<void>
}

/**
 * Starts the scheduler with this name. Use the same options on every peer. On a peer from
 * `sharedPeer`, it replaces an earlier scheduler of that name, whose current run finishes first.
 *
 * @throws QuorateError ERR_QUORATE_OPTION; ERR_QUORATE_PATH: the name needs a higher `limits.pathBytes`
 */
export function scheduler(peer: KeyPeer, name: string, options: SchedulerOptions): Scheduler {
  checkPeer(peer)
  const { time } = peer.jobs
  const dueClock = dueClockOf(peer)
  const clock: SchedulerClock = {
    now: dueClock.now,
    wait: (ms, signal) => pauseOn(time, ms, signal),
  }
  return startScheduler(peer, name, { ...options, clock }, dueClock)
}

export function startScheduler(
  peer: KeyPeer,
  name: string,
  { clock, ...options }: SchedulerOptions & { readonly clock: SchedulerClock },
  dueClock: DueTime = uncorrected(clock.now),
): Scheduler {
  checkPeer(peer)
  checkName(name)
  const settled = settleOptions(options)
  const keys = keysOf(name)
  // Validate the scheduler's paths now, rather than in the background.
  checkKeys(peer.state.local, keys)
  const reporter = new ScheduleReporter(peer, name, clock.now)
  const ambiguity = typeof options.schedule === 'string' && eitherDayWarning(options.schedule)
  if (ambiguity) {
    warnedOfDays.get(peer.state, name + ambiguity, () => {
      reporter.warn(ambiguity)
      return true
    })
  }
  const { jobs } = peer
  const times = { clock, dueClock, startedAt: dueClock.stamp() }
  return new RunningScheduler({ ...settled, ...times, peer, jobs, name, keys, reporter })
}

const warnedOfDays = new PeerCache<true>('cron-warnings')

const duplicateText =
  ' already has a scheduler on this peer, which keeps running; stop that one first, or get the peer ' +
  'from sharedPeer() so that a reloaded module replaces its jobs'

type LifecycleField = 'stopped' | 'leaving' | 'earlierSince' | 'replaced' | 'beginJob'

class RunningScheduler implements Scheduler {
  readonly #context: ScheduleContext
  readonly #end = new AbortController()
  readonly #ended: Promise<void>
  /** Whether a warning has said that the scheduler cannot run, and it still cannot. */
  #isBlocked = false

  constructor(context: Omit<ScheduleContext, LifecycleField>) {
    const { peer, jobs, name, reporter } = context
    const title = titleOf('schedule', name)
    const registration = registerJob(peer, title, this.#end.signal)
    if (registration.isDuplicate) reporter.warn(duplicateText)
    const ending = eitherSignal(registration.replaced, this.#end.signal)
    const leaving = eitherSignal(ending.signal, jobs.closing)
    this.#context = {
      ...context,
      stopped: this.#end.signal,
      leaving: leaving.signal,
      earlierSince: registration.earlierSince,
      replaced: registration.replaced,
      beginJob: sharedJob(jobs, title),
    }
    this.#ended = detached(() => this.#keep()).finally(() => {
      for (const { release } of [leaving, ending, registration]) release()
    })
  }

  get signal(): AbortSignal {
    return this.#end.signal
  }

  get next(): Date | undefined {
    const { rule, clock } = this.#context
    const now = clock.now()
    const next = nextOfRule(rule, Math.max(now, readRecord(this.#context).last ?? now))
    return next === undefined ? undefined : new Date(next)
  }

  async trigger(options: AbortOptions = {}): Promise<void> {
    const { peer, name, leaving } = this.#context
    await requestRun(peer, name, options, !leaving.aborted)
  }

  async history(options: AbortOptions = {}): Promise<ScheduleRun[]> {
    checkOptions(options)
    const { peer, name } = this.#context
    await peer.state.sync(options)
    return scheduleStatus(peer, name).history
  }

  async stop(options: AbortOptions = {}): Promise<void> {
    checkOptions(options)
    this.#end.abort(releasedError(this.#context.keys.record))
    await unlessAborted(this.#ended, options.signal)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // A drain ends the scheduler by itself, and lets the current run finish.
    if (this.#context.jobs.closing.aborted) await this.#ended
    await this.stop()
  }

  async #keep(): Promise<void> {
    const { peer, jobs, keys, leaving } = this.#context
    const election = electionOf(peer, keys)
    while (!leaving.aborted) {
      try {
        await untilSlice(jobs.time)
        await this.#lead(await election.acquire('candidate', { signal: leaving }))
      } catch (error) {
        await this.#onError(error)
      }
      await standAside(this.#context)
    }
    this.#end.abort(leaving.reason)
  }

  async #lead(held: Held): Promise<void> {
    const { jobs, keys, beginJob } = this.#context
    // A drain waits until the next peer can lead, not only for the run.
    let endJob = () => {}
    const unsubscribe = onAbort(jobs.closing, () => {
      endJob = beginJob()
    })
    try {
      await using _ = held
      const end = await new ScheduleLeader(this.#context, held).lead(() => {
        this.#isBlocked = false
      })
      if (end === 'finished') this.#end.abort(releasedError(keys.record))
    } finally {
      unsubscribe()
      endJob()
    }
  }

  /** Losing leadership does not stop the scheduler. It campaigns again, behind the others. */
  async #onError(error: unknown): Promise<void> {
    const { leaving, reporter, clock } = this.#context
    if (leaving.aborted || error instanceof OperationAbandonedError) return
    const passing = [
      'ERR_QUORATE_FORCE_RELEASED',
      'ERR_QUORATE_KEY_MISSING',
      'ERR_QUORATE_RELEASED',
      'ERR_QUORATE_SESSION_OVER',
      'ERR_QUORATE_VERSION_MISMATCH',
    ] as const satisfies readonly QuorateError['code'][]
    if (isRefusal(error, ...passing)) return
    if (!isCapacityError(error)) {
      if (!isRefusal(error, 'ERR_QUORATE_STOPPED')) reporter.warn(' has stopped', { err: error })
      return this.#end.abort(error)
    }
    if (!this.#isBlocked) reporter.warn(` cannot run, and keeps trying: ${textOf(error)}`)
    this.#isBlocked = true
    await clock.wait(capacityRetryMs, leaving)
  }
}

/** Like `jobs.begin`, but calls that overlap count as one job, so that a drain names it once. */
function sharedJob(jobs: Jobs, description: string): () => () => void {
  let users = 0
  let end = () => {}
  return () => {
    if (users++ === 0) end = jobs.begin(description)
    return () => {
      if (--users === 0) end()
    }
  }
}
