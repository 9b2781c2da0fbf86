/** Tells when the processor has time for another job on real time. */
import { loadMeter } from './load.ts'

/** Another job starts only while work of normal priority takes less than this share of all cores. */
const maxLoad = 0.6
const sampleMs = 500

/** Samples the load all the time, so that a free lane on an idle machine need not wait for a sample. */
export class IdleGate {
  readonly #load: () => number
  #timer: NodeJS.Timeout | undefined
  #idle = Promise.withResolvers<void>()
  #isIdle = false

  constructor(load: () => number = loadMeter()) {
    this.#load = load
  }

  /** Resolves once the latest sample is low, and began after the latest start of a job. */
  untilIdle(): Promise<void> {
    return this.#idle.promise
  }

  onStart(): void {
    this.close()
    this.#load()
    this.#set(false)
    // The timer must not keep a finished run alive.
    this.#timer = setInterval(() => this.#set(this.#load() <= maxLoad), sampleMs).unref()
  }

  close(): void {
    clearInterval(this.#timer)
  }

  #set(isIdle: boolean): void {
    if (isIdle) this.#idle.resolve()
    else if (this.#isIdle) this.#idle = Promise.withResolvers()
    this.#isIdle = isIdle
  }
}
