import type { RealTime } from '../async/real-time.ts'
import type { Logger } from '../reporting/logger.ts'
import type { DueClock } from './due-clock.ts'
import type { JobHazards } from './job-hazards.ts'
import type { QueuePort } from './queue-port.ts'

/**
 * What code that runs the application's jobs needs from its peer. The recipes use it, and so can a
 * recipe of your own.
 */
export interface Jobs {
  /** Aborts when a drain begins. Start no job after that, and end those that run until told to. */
  readonly draining: AbortSignal
  /** Aborts at the deadline of a drain, or when a stop waits for a function. Abort the signals of the jobs that still run. */
  readonly drainDeadline: AbortSignal
  /**
   * Registers a job, which a drain awaits. Call the result when the job has ended and cleaned up. A
   * drain reports the job by its `description`, such as `lock "report"`, unless that is empty.
   */
  readonly begin: (description?: string) => () => void
  /**
   * Calls a job's function. Until it settles, the code that it starts counts as part of the job, and
   * may therefore run locks during a drain. `holds` names what the function holds, and makes a stop
   * wait up to 5 s for the registered jobs.
   */
  readonly call: <Result>(fn: () => Result, holds?: readonly string[]) => Promise<Awaited<Result>>
  /** Lists the running functions of `call`, on any peer, that the calling code is part of. */
  readonly enclosing: () => readonly JobCall[]
  /** The peer's logger, guarded against its own errors. Undefined in a test cluster without one. */
  readonly logger: Logger | undefined
  /** The clocks and timers for schedules, delays, backoffs and rates. A test cluster can skip them. */
  readonly time: RealTime
  /** Whether the peer came from `sharedPeer`, so that a job replaces an earlier one of its name. */
  readonly isShared?: boolean
  /**
   * @internal Aborts when a shutdown begins: with the drain, or before it while `stopOnSignal.close`
   * runs. Workers then fetch no more work.
   */
  readonly closing: AbortSignal
  /** @internal Each service adds its withdrawal at `closing`, and `stopOnSignal.close` waits for them briefly. */
  readonly withdrawals: Set<Promise<void>>
  /** @internal A graceful stop calls these, and sends messages until their promises settle, for up to 30 s. */
  readonly beforeStop: Set<() => Promise<void> | undefined>
  /** @internal */
  readonly hazards: JobHazards | undefined
  /** @internal */
  dueClock?: DueClock
  /** @internal */
  queues?: QueuePort
}

/** One call of a job's function. */
export interface JobCall {
  readonly holds: readonly string[]
  readonly isRunning: boolean
}
