import type { RealTime, RealTimer } from '@quorate/peer'

/** A timer for one cause at a time. It reads no clock, so a change of the wall clock does not move it. */
export class Alarm {
  readonly #time: RealTime
  readonly #wake: () => void
  #cause: unknown
  #timer: RealTimer | undefined
  #hasRung = false

  constructor(time: RealTime, wake: () => void) {
    this.#time = time
    this.#wake = wake
  }

  hasRung(cause: unknown): boolean {
    return this.#hasRung && cause === this.#cause
  }

  /** Starts it, unless it has been set for this cause. */
  set(cause: string | number, ms: number): void {
    if (cause === this.#cause) return
    this.clear()
    this.#cause = cause
    this.#timer = this.#time.setTimeout(() => {
      this.#hasRung = true
      this.#wake()
    }, ms)
  }

  clear(): void {
    if (this.#cause === undefined) return
    this.#time.clearTimeout(this.#timer)
    this.#cause = undefined
    this.#hasRung = false
  }
}
