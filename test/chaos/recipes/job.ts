/** Helpers shared by the jobs of a process: pacing, reported calls and reported holds. */
import { randomInt } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { OperationAbandonedError, type Peer, QuorateError } from 'quorate'
import type { ProcessContext } from '../process.ts'
import type { Call, Recipe, Report } from './fact.ts'
import { sabotaged } from './sabotage.ts'

/** The part that all held resources share. */
interface Holding {
  readonly isHeld: boolean
}

export class Job {
  readonly peer: Peer
  readonly #recipe: Recipe
  readonly #processContext: ProcessContext<Report>
  #count = 0

  constructor(processContext: ProcessContext<Report>, recipe: Recipe) {
    this.#processContext = processContext
    this.#recipe = recipe
    this.peer =
      processContext.made.sabotage === undefined
        ? processContext.peer
        : sabotaged(processContext.peer, recipe)
  }

  get worker(): string {
    return this.#processContext.made.name
  }

  /** Aborts when no new work should begin. */
  get rest(): AbortSignal {
    return this.#processContext.phases.rest
  }

  /** Returns an id that is unique across all processes and restarts. */
  nextId(): string {
    const { name, run } = this.#processContext.made
    return `${name}.${run}.${this.#recipe}.${++this.#count}`
  }

  report(reported: Report): void {
    this.#processContext.report(reported)
  }

  /** Repeats `turn` until the `rest` phase. `turn` may reject with that signal's reason. */
  async repeat(turn: () => Promise<void>): Promise<void> {
    while (!this.rest.aborted) {
      await turn().catch((error) => {
        if (error !== this.rest.reason && !isOfSessions(error)) throw error
      })
      await pause(50, 300)
    }
  }

  /** Holds for a short time, or for as long as possible after a `stay` command. */
  async hold(holding: Holding, what: string, token = 0n): Promise<void> {
    const id = this.nextId()
    const { worker } = this
    const held = { type: 'hold', recipe: this.#recipe, id, worker, what, token } as const
    let firstAt: number | undefined
    for (let looks = randomInt(2, 12); looks > 0 || this.#processContext.isToStay(); looks--) {
      const lastAt = monotonicMs()
      if (!holding.isHeld) return
      firstAt ??= monotonicMs()
      // Report from the second check on: the process may be stopped before it reads `firstAt`.
      if (lastAt > firstAt) this.report({ ...held, firstAt, lastAt })
      await pause(5, 25)
    }
  }

  /** Reports a call before and after. Returns undefined if it failed or its outcome is unknown. */
  async call<T>(
    what: Call['what'],
    make: () => Promise<T>,
    resultOf: (done: T) => string,
    value = '',
  ): Promise<T | undefined> {
    const id = this.nextId()
    const { worker } = this
    const begun = { type: 'call', recipe: this.#recipe, id, worker, what, value } as const
    const from = monotonicMs()
    // If the process is killed during the call, the checker must still know that it began.
    const pending = { ...begun, from, to: Number.POSITIVE_INFINITY, outcome: 'unknown' } as const
    await this.#processContext.reportAndWait(pending)
    try {
      const done = await make()
      this.report({ ...begun, from, to: monotonicMs(), outcome: 'done', value: resultOf(done) })
      return done
    } catch (error) {
      if (!(error instanceof OperationAbandonedError && error.outcome !== 'not-applied')) {
        this.report({ ...begun, from, to: monotonicMs(), outcome: 'none' })
      }
      if (error !== this.rest.reason && !isOfSessions(error) && !isTimeout(error)) throw error
      return undefined
    }
  }
}

export async function pause(from: number, to: number): Promise<void> {
  await delay(randomInt(from, to))
}

/** Whether the error is expected when a session ends, and so not a bug in a recipe. */
function isOfSessions(error: unknown): boolean {
  if (error instanceof OperationAbandonedError) return true
  const codes = ['ERR_QUORATE_SESSION_OVER', 'ERR_QUORATE_ITEM_LOST', 'ERR_QUORATE_CONTENDED']
  return error instanceof QuorateError && codes.includes(error.code)
}

/** Whether the error is the reason of an `AbortSignal.timeout()`. */
function isTimeout(error: unknown): boolean {
  return error instanceof DOMException && error.name === 'TimeoutError'
}
