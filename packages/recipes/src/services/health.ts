/**
 * A health check that an instance runs on itself, repeatedly and one at a time. Each healthy phase
 * has a signal that aborts at the first failed check.
 */

import { realTime } from '@quorate/peer'
import { detached, maxTimerMs, requireFields, requireRule } from '@quorate/peer/stateless'
import { unlessAborted } from '../waiting/abort.ts'
import { pause } from '../waiting/pause.ts'
import { type LoggingPeer, warn } from '../warning.ts'

export interface HealthOptions {
  /**
   * The instance is healthy if this returns true in time. `signal` aborts on timeout or when the
   * result is no longer needed. If a check ignores it, the next check waits for it. The first error
   * (a throw, a timeout or a non-boolean result) is logged as a warning.
   */
  readonly check: (signal: AbortSignal) => boolean | Promise<boolean>
  /** From the end of one check to the next, in milliseconds. @default 5000 */
  readonly intervalMs?: number | undefined
  /** A check that takes longer than this many milliseconds fails. @default 1000 */
  readonly timeoutMs?: number | undefined
}

const ignore = () => {}

export class Health {
  readonly #peer: LoggingPeer | undefined
  readonly #service: string
  readonly #options: Pick<HealthOptions, 'check'> & Record<'intervalMs' | 'timeoutMs', number>
  readonly #end: AbortSignal
  /** Resolves when the last check has finished, even if its result was ignored. */
  #asked = Promise.resolve()
  #hasWarned = false

  /** Checks until `end` aborts. */
  constructor(service: string, options: HealthOptions, end: AbortSignal, peer?: LoggingPeer) {
    requireFields('health', options, ['check', 'intervalMs', 'timeoutMs'])
    const { check, intervalMs = 5_000, timeoutMs = 1_000 } = options
    requireRule('health.check', check, typeof check === 'function', 'a function')
    for (const [name, value] of Object.entries({ intervalMs, timeoutMs })) {
      const isDuration = Number.isInteger(value) && value >= 1 && value <= maxTimerMs
      requireRule(`health.${name}`, value, isDuration, 'a whole number of milliseconds from 1')
    }
    this.#peer = peer
    this.#service = service
    this.#options = { check, intervalMs, timeoutMs }
    this.#end = end
  }

  /** Resolves after the next successful check, with a signal that aborts at the next failure. */
  async healthy(): Promise<AbortSignal> {
    while (!(await this.#isHealthy())) await this.#pause()
    const phase = new AbortController()
    void this.#follow(phase)
    return AbortSignal.any([phase.signal, this.#end])
  }

  async #follow(phase: AbortController): Promise<void> {
    do await this.#pause()
    while ((await this.#isHealthy()) && !this.#end.aborted)
    phase.abort()
  }

  /** Returns true once `end` has aborted, so that the callers stop waiting. */
  async #isHealthy(): Promise<boolean> {
    // Wait for a check that ignores its signal, so that checks do not pile up.
    await unlessAborted(this.#asked, this.#end).catch(() => {})
    if (this.#end.aborted) return true
    const controller = new AbortController()
    const { timeoutMs } = this.#options
    const late = () => controller.abort(new Error(`no answer within ${timeoutMs} ms`))
    const timer = realTime.setTimeout(late, timeoutMs)
    const giveUp = () => controller.abort(this.#end.reason)
    this.#end.addEventListener('abort', giveUp, { once: true })
    const answer = this.#ask(controller.signal)
    this.#asked = answer.then(ignore, ignore)
    try {
      return await unlessAborted(answer, controller.signal)
    } catch (error) {
      if (!this.#end.aborted) this.#warn(error)
      return this.#end.aborted
    } finally {
      realTime.clearTimeout(timer)
      this.#end.removeEventListener('abort', giveUp)
    }
  }

  async #ask(signal: AbortSignal): Promise<boolean> {
    const answer = await detached(() => this.#options.check(signal))
    requireRule('the result of health.check', answer, typeof answer === 'boolean', 'true or false')
    return answer
  }

  /** Warns only once, because every check may fail during an outage. */
  #warn(cause: unknown): void {
    if (this.#hasWarned) return
    this.#hasWarned = true
    const text = `service ${this.#service} is not listed until its health.check succeeds`
    warn(this.#peer, text, { err: cause })
  }

  async #pause(): Promise<void> {
    await pause(this.#options.intervalMs, this.#end)
  }
}
