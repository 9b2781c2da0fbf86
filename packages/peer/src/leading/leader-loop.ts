/** One `whileLeading`: calls the application's function whenever this peer may work as the leader. */
import { inspect } from 'node:util'
import { maxLeaderWorkWaitMs } from '@quorate/cluster'
import type { Clock, Instant } from '@quorate/kernel'
import { onAbort } from '../async/on-abort.ts'
import type { RealTimer } from '../async/real-time.ts'
import type { JobCall, Jobs } from '../jobs/jobs.ts'
import type { Leadership } from '../status/leadership.ts'

export type LeaderFunction = (leadership: Leadership) => unknown

export interface LoopPorts {
  readonly clock: Clock
  readonly jobs: Jobs
  readonly warn: (text: string, fields?: object) => void
  /** Undefined unless a call may start now. */
  readonly leadership: () => Leadership | undefined
}

interface Call {
  readonly controller: AbortController
  readonly ended: Promise<void>
  readonly unsubscribe: () => void
  isRunning: boolean
  job?: JobCall | undefined
  abortedAt?: Instant
  cancelWarning?: () => void
}

/** The delay after a failure doubles from the first value to the second. */
const firstBackoffMs = 250
const maxBackoffMs = 30_000

export class LeaderLoop {
  /** The latest call. If it returns, its signal lasts, because it may have set up a listener. */
  call: Call | undefined
  readonly #fn: LeaderFunction
  readonly #ports: LoopPorts
  readonly #ending = new AbortController()
  /** The signal of the leadership in which the function has returned by itself. */
  #finished: AbortSignal | undefined
  /** The failures in a row, and the signal of the leadership in which they happened. */
  #failures: { readonly count: number; readonly signal: AbortSignal } | undefined
  #backoff: RealTimer | undefined
  #woken = Promise.withResolvers<void>()

  constructor(fn: LeaderFunction, ports: LoopPorts) {
    this.#fn = fn
    this.#ports = ports
  }

  /** Rejects with the reason of `end`, once the running call has returned. */
  async run(): Promise<never> {
    const { signal } = this.#ending
    // The function never starts inside the caller's statement, or inside a step of the host.
    await undefined
    while (!signal.aborted) {
      const leadership = this.#ports.leadership()
      if (leadership !== undefined && this.#isDue(leadership)) await this.#callWith(leadership)
      else {
        this.#woken = Promise.withResolvers()
        await this.#woken.promise
      }
    }
    this.#clearBackoff()
    throw signal.reason
  }

  get isEnding(): boolean {
    return this.#ending.signal.aborted
  }

  wake(): void {
    this.#woken.resolve()
  }

  /** Aborts the signal of the latest call. */
  interrupt(reason: unknown): void {
    const { call } = this
    if (call === undefined || call.abortedAt !== undefined) return
    const { clock, warn } = this.#ports
    call.abortedAt = clock.now()
    const text =
      `the function of whileLeading still runs ${maxLeaderWorkWaitMs} ms after its signal aborted, ` +
      'so the next leader may work beside it; make the function end when its signal aborts'
    const lateAt = call.abortedAt + maxLeaderWorkWaitMs
    if (call.isRunning) call.cancelWarning = clock.setTimer(lateAt, () => warn(text))
    call.unsubscribe()
    call.controller.abort(reason)
  }

  end(reason: unknown): void {
    this.#ending.abort(reason)
    this.interrupt(reason)
    this.wake()
  }

  #isDue({ signal }: Leadership): boolean {
    if (signal !== this.#failures?.signal) this.#clearBackoff()
    return signal !== this.#finished && this.#backoff === undefined
  }

  async #callWith(leadership: Leadership): Promise<void> {
    const { clock, jobs } = this.#ports
    const { promise: ended, resolve } = Promise.withResolvers<void>()
    const unsubscribe = onAbort(leadership.signal, () => this.interrupt(leadership.signal.reason))
    const call: Call = { controller: new AbortController(), ended, unsubscribe, isRunning: true }
    const { signal } = call.controller
    const endJob = jobs.begin('whileLeading')
    const startedAt = clock.now()
    this.call = call
    try {
      await jobs.call(() => {
        call.job = jobs.enclosing().at(-1)
        return this.#fn(handleOf(leadership, signal))
      })
      if (!signal.aborted) this.#finished = leadership.signal
    } catch (error) {
      if (!signal.aborted) this.#backOff(error, leadership, clock.now() - startedAt)
      else if (!isAbort(error, signal)) this.#warn(error, 'after its signal aborted')
      // Anything that the function has left running must not go on beside its next call.
      this.interrupt(undefined)
    }
    call.isRunning = false
    call.cancelWarning?.()
    endJob()
    resolve()
  }

  #backOff(error: unknown, { signal }: Leadership, ranMs: number): void {
    const isInRow = signal === this.#failures?.signal && ranMs < maxBackoffMs
    const count = isInRow ? (this.#failures?.count ?? 0) + 1 : 1
    const delayMs = Math.min(firstBackoffMs * 2 ** (count - 1), maxBackoffMs)
    this.#failures = { count, signal }
    this.#backoff = this.#ports.jobs.time.setTimeout(() => {
      this.#backoff = undefined
      this.wake()
    }, delayMs)
    this.#warn(error, `and is called again in ${delayMs} ms`)
  }

  #clearBackoff(): void {
    this.#ports.jobs.time.clearTimeout(this.#backoff)
    this.#backoff = undefined
  }

  #warn(error: unknown, when: string): void {
    const cause = error instanceof Error ? error.message : inspect(error)
    this.#ports.warn(`the function of whileLeading failed ${when}: ${cause}`, { err: error })
  }
}

/** The leadership as one call sees it: it ends when the call is told to end. */
function handleOf(leadership: Leadership, signal: AbortSignal): Leadership {
  return {
    term: leadership.term,
    fencingToken: leadership.fencingToken,
    signal,
    get isHeld() {
      return !signal.aborted && leadership.isHeld
    },
  }
}

function isAbort(error: unknown, { reason }: AbortSignal): boolean {
  return error === reason || (error instanceof Error && error.name === 'AbortError')
}
