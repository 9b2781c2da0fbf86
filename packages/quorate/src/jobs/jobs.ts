import type { Logger } from '../logger.ts'
import type { RealTime } from '../real-time.ts'

/**
 * What code that runs the application's jobs needs from its peer. The recipes use it, and so can a
 * recipe of your own.
 */
export interface Jobs {
  /** Aborts when a drain begins. Start no job after that, and end those that run until told to. */
  readonly draining: AbortSignal
  /** Aborts at the deadline of a drain. Abort the signals of the jobs that still run. */
  readonly drainDeadline: AbortSignal
  /** Registers a job, which a drain awaits. Call the result when the job has ended and cleaned up. */
  readonly begin: () => () => void
  /** The `logger` option, guarded against its own errors. Undefined if the peer has none. */
  readonly logger: Logger | undefined
  /** The wall clock and timers for schedules, delays and backoffs. A test cluster can skip them. */
  readonly time: RealTime
}

/** Counts the jobs of one peer, and ends them in a drain. */
export class RunningJobs implements Jobs {
  readonly logger: Logger | undefined
  readonly time: RealTime
  readonly #draining = new AbortController()
  readonly #deadline = new AbortController()
  readonly #running = new Set<Promise<void>>()

  constructor(logger: Logger | undefined, time: RealTime) {
    this.logger = logger
    this.time = time
  }

  get draining(): AbortSignal {
    return this.#draining.signal
  }

  get drainDeadline(): AbortSignal {
    return this.#deadline.signal
  }

  readonly begin = (): (() => void) => {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.#running.add(promise)
    return () => {
      this.#running.delete(promise)
      resolve()
    }
  }

  async drain(timeoutMs: number, reason: unknown): Promise<void> {
    this.#draining.abort(reason)
    const timer = this.time.setTimeout(() => this.#deadline.abort(reason), timeoutMs)
    while (this.#running.size > 0) await Promise.all(this.#running)
    this.time.clearTimeout(timer)
  }
}
