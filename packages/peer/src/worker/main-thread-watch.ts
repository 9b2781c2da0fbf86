/**
 * Runs in the worker thread, and notices a main thread that hangs. The worker keeps that
 * application's locks, and a hung thread cannot log, so the other peers have to report it.
 */
import type { Clock } from '@quorate/kernel'

/** Shorter blocks are what a worker thread is for. Each report is also gossiped to every member. */
const reportEverySeconds = 10

export interface MainThreadWatchOptions {
  readonly clock: Pick<Clock, 'now' | 'setTimer'>
  /** Sends the main thread a message, which it answers at once. */
  readonly ping: () => void
  /** Called with the length of the block so far, and with 0 when a reported block ends. */
  readonly report: (seconds: number) => void
}

export class MainThreadWatch {
  readonly #options: MainThreadWatchOptions
  /** Counts timers and reads no clock, so that a pause of the whole process adds one second. */
  #unansweredSeconds: number | undefined
  #cancel: (() => void) | undefined

  constructor(options: MainThreadWatchOptions) {
    this.#options = options
  }

  start(): void {
    const { clock } = this.#options
    this.#cancel = clock.setTimer(clock.now() + 1_000, () => {
      this.start()
      this.#onSecond()
    })
  }

  onAnswer(): void {
    if ((this.#unansweredSeconds ?? 0) >= reportEverySeconds) this.#options.report(0)
    this.#unansweredSeconds = undefined
  }

  stop(): void {
    this.#cancel?.()
    this.#unansweredSeconds = undefined
  }

  #onSecond(): void {
    if (this.#unansweredSeconds === undefined) {
      this.#unansweredSeconds = 0
      this.#options.ping()
    } else if (++this.#unansweredSeconds % reportEverySeconds === 0) {
      this.#options.report(this.#unansweredSeconds)
    }
  }
}
