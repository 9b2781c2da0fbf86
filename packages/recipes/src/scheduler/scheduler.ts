/**
 * Runs a job on a schedule, on the elected leader among the peers that have the same scheduler.
 *
 * Each occurrence runs at most once. The leader records it with a compare-and-set before running
 * it, so of two peers that believe they lead, only one runs it. If a leader dies during a run, no
 * other peer repeats the run. A resource that a paused leader must not touch has to compare fencing
 * tokens.
 *
 * Due times follow the leader's wall clock and never precede the last recorded run. A clock that
 * was set back waits until it reaches the record. A clock that was once far ahead would therefore
 * stall the schedule for all peers. The leader then emits a warning, and resumes once the record is
 * deleted.
 */
import {
  type AbortOptions,
  type Json,
  OperationAbandonedError,
  type QuorateError,
  realTime,
} from 'quorate'
import { checkName, checkOptions, checkPeer, requireFields } from '../arguments.ts'
import { releasedError, requireRule } from '../errors.ts'
import { leaderElection } from '../locks/leader-election.ts'
import type { Leadership } from '../locks/leadership.ts'
import { longestKey, recipePath } from '../names/recipe-keys.ts'
import { setIfSame } from '../values/compare-and-set.ts'
import { encodeJson, isSameJson, recordIn } from '../values/json.ts'
import type { KeyPeer } from '../values/key-peer.ts'
import {
  capacityRetryMs,
  isCapacityError,
  isRefusal,
  retryWhileDiskFull,
} from '../values/outcomes.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { type Pause, pause } from '../waiting/pause.ts'
import { textOf, warnOf } from '../warning.ts'
import { overdue } from './catch-up.ts'
import type { CatchUp, Schedule } from './occurrences.ts'
import { latest, nextOfRule, type Rule, ruleOf, storedRule } from './rule.ts'

/** One run of the scheduled job. */
export interface Occurrence {
  /** When it was due. */
  readonly at: Date
  /** The fencing token of the leader that runs it, higher than that of every earlier leader. */
  readonly fencingToken: bigint
  /** Aborts when this peer loses leadership or the scheduler is stopped. */
  readonly signal: AbortSignal
}

export interface SchedulerOptions {
  /**
   * Cron text (five fields, six with seconds first, or a name such as `@daily`), an interval, a
   * calendar, or a `Date` for a single run.
   */
  readonly schedule: Schedule | string | Date
  /**
   * The IANA time zone of cron text or a calendar. At a daylight-saving change, a fixed time of day
   * runs once: right after a skipped hour, or in the first pass of a repeated one. A time with `*`
   * or a step follows real time: not in a skipped hour, and in both passes. @default 'UTC'
   */
  readonly timeZone?: string | undefined
  /**
   * The job. Runs do not overlap, and occurrences that fall due during a run are missed. An error
   * becomes a process warning and the run is not retried. Do not await `stop` here, because `stop`
   * waits for the run; use `void scheduler.stop()`.
   */
  readonly run: (occurrence: Occurrence) => unknown
  /** Which occurrences to run of those missed without a leader or during a run. @default 'none' */
  readonly catchUp?: CatchUp | undefined
}

export interface Scheduler extends AsyncDisposable {
  /**
   * Aborts when the scheduler is stopped or its `Date` is past (ERR_QUORATE_RELEASED), or when its
   * peer stops (ERR_QUORATE_STOPPED).
   */
  readonly signal: AbortSignal
  /**
   * Resolves when the current run has finished and another peer can take over. Without a majority
   * this takes long. `signal` cancels only the wait; the scheduler still stops.
   */
  stop: (options?: AbortOptions) => Promise<void>
}

/** The wall clock, and waiting for it. */
export interface SchedulerClock {
  readonly now: () => number
  readonly wait: Pause
}

/** The last recorded occurrence and its revision. */
interface Recorded {
  /** Undefined if the record is missing or unreadable. */
  readonly last: number | undefined
  /** The rule since then, if it is known: this scheduler's own object if it is the same. */
  readonly inForce: Rule | undefined
  /** Whether the record itself names a rule. */
  readonly hasRule: boolean
  /** The record's revision, or 0 if there is none. */
  readonly revision: number
}

/** How often to recheck the clock, which may be adjusted, and the record, which may be fixed. */
const maxWaitMs = 60_000

const systemClock: SchedulerClock = { now: realTime.dateNow, wait: pause }

/**
 * Starts the scheduler with this name. Use the same options on every peer.
 *
 * @throws QuorateError ERR_QUORATE_OPTION; ERR_QUORATE_PATH: the name needs a higher `limits.pathBytes`
 */
export function scheduler(peer: KeyPeer, name: string, options: SchedulerOptions): Scheduler {
  return startScheduler(peer, name, { ...options, clock: systemClock })
}

export function startScheduler(
  peer: KeyPeer,
  name: string,
  options: SchedulerOptions & { readonly clock: SchedulerClock },
): Scheduler {
  checkPeer(peer)
  checkName(name)
  const { clock, ...others } = options
  requireFields(undefined, others, ['schedule', 'timeZone', 'run', 'catchUp'])
  const { schedule, timeZone, run, catchUp = 'none' } = others
  const rule = ruleOf(schedule, timeZone)
  requireRule('run', run, typeof run === 'function', 'a function')
  const isPolicy = catchUp === 'none' || catchUp === 'last' || catchUp === 'all'
  requireRule('catchUp', catchUp, isPolicy, `'none', 'last' or 'all'`)
  // Validate the scheduler's paths now, rather than in the background.
  peer.state.local.get(longestKey('elections', recipePath('elections', `schedules/${name}`)))
  peer.state.local.get(recipePath('schedules', name))
  return new RunningScheduler(peer, name, { rule, run, catchUp, clock })
}

type Settled = Pick<SchedulerOptions, 'run'> & {
  readonly rule: Rule
  readonly catchUp: CatchUp
  readonly clock: SchedulerClock
}

class RunningScheduler implements Scheduler {
  readonly #peer: KeyPeer
  readonly #name: string
  readonly #path: string
  readonly #options: Settled
  readonly #end = new AbortController()
  readonly #startedAt: number
  readonly #ended: Promise<void>
  /** Whether a warning has said that the scheduler cannot run, and it still cannot. */
  #isBlocked = false

  constructor(peer: KeyPeer, name: string, options: Settled) {
    this.#peer = peer
    this.#name = name
    this.#path = recipePath('schedules', name)
    this.#options = options
    this.#startedAt = options.clock.now()
    this.#ended = this.#keep()
  }

  get signal(): AbortSignal {
    return this.#end.signal
  }

  async stop(options: AbortOptions = {}): Promise<void> {
    checkOptions(options)
    this.#end.abort(releasedError(this.#path))
    await unlessAborted(this.#ended, options.signal)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop()
  }

  async #keep(): Promise<void> {
    const { signal } = this.#end
    const election = leaderElection(this.#peer, `schedules/${this.#name}`)
    while (!signal.aborted) {
      try {
        await using leadership = await election.campaign({ signal })
        await this.#lead(leadership)
      } catch (error) {
        await this.#onError(error)
      }
    }
  }

  async #lead(leadership: Leadership): Promise<void> {
    const { rule, catchUp, clock } = this.#options
    const signal = AbortSignal.any([leadership.signal, this.#end.signal])
    await this.#peer.state.sync({ signal })
    while (!signal.aborted) {
      let record = this.#read()
      const now = clock.now()
      // A new schedule has missed nothing, but its date may have passed during the election.
      const { last = 'once' in rule ? Math.min(now, rule.once - 1) : now, inForce } = record
      const gap = { last, now, catchUp, inForce, startedAt: this.#startedAt }
      const due = await overdue(rule, gap, () => clock.wait(0, signal))
      for (const at of due) {
        if (signal.aborted) return
        record = await this.#once(at, { ...record, last: record.last ?? last }, leadership, signal)
      }
      // More occurrences may have been missed during those runs.
      if (due.length > 0) continue
      const next = nextOfRule(rule, Math.max(last, now))
      if (next === undefined) return this.#finish(last)
      if (inForce !== rule || !record.hasRule) {
        record = await this.#record({ last: Math.max(last, now), inForce: rule }, record, signal)
      }
      this.#isBlocked = false
      if (last - now > maxWaitMs) this.#warnAhead(last)
      if (!(await this.#isDue(next, record, signal))) continue
      record = await this.#once(next, record, leadership, signal)
    }
  }

  /** Stops a scheduler whose date is past. */
  #finish(last: number): void {
    const { rule } = this.#options
    if ('once' in rule && last !== rule.once) {
      const date = new Date(rule.once).toISOString()
      process.emitWarning(
        `schedule ${this.#name} does not run, because its date ${date} has passed`,
      )
    }
    this.#end.abort(releasedError(this.#path))
  }

  /** Waits until `at`. Returns false on abort, or if the record changes, as when it is fixed. */
  async #isDue(at: number, { revision }: Recorded, signal: AbortSignal): Promise<boolean> {
    const { clock } = this.#options
    while (!signal.aborted && this.#read().revision === revision) {
      const ms = at - clock.now()
      if (ms <= 0) return true
      await clock.wait(Math.min(ms, maxWaitMs), signal)
    }
    return false
  }

  #warnAhead(last: number): void {
    const until = `schedule ${this.#name} does not run before ${new Date(last).toISOString()}`
    const why = 'its last run is recorded for then, which is ahead of this clock'
    const repair = `if the clock of that leader was wrong, delete the key ${this.#path}`
    process.emitWarning(`${until}: ${why}; ${repair}, and it restarts within a minute`)
  }

  /**
   * Records the occurrence, then runs it. If the scheduler was stopped in between, it restores the
   * previous record so that the next leader can catch up.
   */
  async #once(
    at: number,
    read: Recorded,
    leadership: Leadership,
    signal: AbortSignal,
  ): Promise<Recorded> {
    const { rule } = this.#options
    const { last, inForce } = read
    // A changed rule is recorded only after the catch-up, which still needs the previous one.
    const recorded = { last: at, inForce: 'once' in rule ? rule : inForce }
    const record = await this.#record(recorded, read, leadership.signal)
    if (this.#end.signal.aborted && last !== undefined) {
      return await this.#record({ last, inForce }, record, leadership.signal)
    }
    await this.#run(at, leadership, signal)
    return record
  }

  async #run(at: number, { fencingToken }: Leadership, signal: AbortSignal): Promise<void> {
    const due = new Date(at)
    try {
      // Pass a separate Date, so that the job cannot change the one in the warning.
      await this.#options.run({ at: new Date(at), fencingToken, signal })
    } catch (error) {
      warnOf(`schedule ${this.#name}, the run that was due at ${due.toISOString()} failed`, error)
    }
  }

  /** Rejects if the record changed since it was read, which means that another peer leads. */
  async #record(
    { last, inForce }: Pick<Recorded, 'inForce'> & { readonly last: number },
    read: Recorded,
    signal: AbortSignal,
  ): Promise<Recorded> {
    signal.throwIfAborted()
    const transaction = this.#peer.state.transaction()
    const value = encodeJson({ last, schedule: inForce } as Json)
    setIfSame(transaction, { path: this.#path, value, read })
    const { revision } = await retryWhileDiskFull(() => transaction.commit({ signal }), signal)
    return { last, inForce, hasRule: inForce !== undefined, revision }
  }

  #read(): Recorded {
    const key = this.#peer.state.local.get(this.#path)
    const { last, schedule } = recordIn(key?.value) ?? {}
    const revision = key?.revision ?? 0
    const isInstant = typeof last === 'number' && Math.abs(last) <= latest
    if (!isInstant) return { last: undefined, inForce: undefined, hasRule: false, revision }
    return { last, inForce: this.#ruleOf(schedule), hasRule: schedule !== undefined, revision }
  }

  /** Version 0.1.0 stores no rule. It is assumed to have had this one, if it could have. */
  #ruleOf(stored: Json | undefined): Rule | undefined {
    const { rule } = this.#options
    if (stored === undefined) return 'cron' in rule || 'once' in rule ? undefined : rule
    return isSameJson(stored, rule as Json) ? rule : storedRule(stored)
  }

  /** Losing leadership does not stop the scheduler. It campaigns again, behind the others. */
  async #onError(error: unknown): Promise<void> {
    const { signal } = this.#end
    if (signal.aborted || error instanceof OperationAbandonedError) return
    const passing = [
      'ERR_QUORATE_FORCE_RELEASED',
      'ERR_QUORATE_RELEASED',
      'ERR_QUORATE_SESSION_OVER',
      'ERR_QUORATE_VERSION_MISMATCH',
    ] as const satisfies readonly QuorateError['code'][]
    if (isRefusal(error, ...passing)) return
    if (!isCapacityError(error)) {
      if (!isRefusal(error, 'ERR_QUORATE_STOPPED'))
        warnOf(`schedule ${this.#name} has stopped`, error)
      return this.#end.abort(error)
    }
    const text = `schedule ${this.#name} cannot run, and keeps trying: ${textOf(error)}`
    if (!this.#isBlocked) process.emitWarning(text)
    this.#isBlocked = true
    await this.#options.clock.wait(capacityRetryMs, signal)
  }
}
