/** Polls a DNS name, a file or a function for addresses, and reports on the first lookup. */
import type { Clock } from '@quorate/kernel'
import { repeat } from '../time/repeat.ts'

/** Early lookups are frequent because other peers may be starting too. Later ones are 10 s apart. */
export const lookupPausesMs = [0, 1_000, 3_000, 10_000]

export interface PollerOptions {
  readonly clock: Clock
  /** Called with false before the first lookup, and with true after it or on `close`. */
  readonly lookingUp?: (isOver: boolean) => void
}

export class Poller {
  readonly #options: PollerOptions
  #firstLookup: 'due' | 'running' | 'over' = 'due'
  #end: (() => void) | undefined

  constructor(options: PollerOptions) {
    this.#options = options
  }

  /** False after `close`, when the result of a running lookup must be dropped. */
  get isOpen(): boolean {
    return this.#end !== undefined
  }

  /** `lookUp` must not reject. */
  open(pausesMs: readonly number[], lookUp: () => Promise<void>): void {
    this.#end = repeat(this.#options.clock, pausesMs, async () => {
      this.reportStart()
      await lookUp()
      this.#reportEnd()
    })
  }

  close(): void {
    this.#end?.()
    this.#end = undefined
    this.#reportEnd()
  }

  /** Reports the start of the first lookup, unless it has been reported. */
  reportStart(): void {
    if (this.#firstLookup !== 'due') return
    this.#firstLookup = 'running'
    this.#options.lookingUp?.(false)
  }

  #reportEnd(): void {
    if (this.#firstLookup !== 'running') return
    this.#firstLookup = 'over'
    this.#options.lookingUp?.(true)
  }
}

/**
 * Reports whether any name or file is still being read for the first time. Bootstrapping waits
 * until all of them are done, because a running cluster may be behind any one of them.
 */
export class FirstLookups {
  readonly #report: (isOver: boolean) => void
  #pending = 0

  constructor(report: (isOver: boolean) => void) {
    this.#report = report
  }

  /** Each source calls this with false when its first lookup starts, and with true when it ends. */
  readonly track = (isOver: boolean): void => {
    this.#pending += isOver ? -1 : 1
    // Lookups queue behind each other, so each one that ends renews the time limit for the rest.
    if (isOver || this.#pending === 1) this.#report(this.#pending === 0)
  }
}
