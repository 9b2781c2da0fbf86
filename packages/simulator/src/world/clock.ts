/**
 * A peer's two clocks. The monotonic clock starts at any value, runs slightly fast or slow, and
 * sometimes changes its rate within the drift bound. It stops while the machine is suspended.
 * Timers fire on time or slightly late, never early. The wall clock shows true time plus an offset,
 * which changes when the clock is set. A time service slews both clocks alike.
 */
import type { Clock, Instant } from '@quorate/kernel'
import type { World } from './world.ts'

/** A timer of a real event loop fires up to this much late, even when nothing is wrong. */
const latenessMs = 1.2

/** The speed at which chrony corrects a large offset by default. */
export const chronySlew = 1 / 12

interface Timer {
  readonly at: Instant
  readonly callback: () => void
  cancel: () => void
}

export interface ClockOptions {
  readonly world: World
  /** The clock's initial reading. */
  readonly start: Instant
  /** Clock milliseconds per millisecond of true time. */
  readonly rate: number
  /** How far the wall clock is ahead of true time. */
  readonly wallOffset: number
  /** Called when a timer is due. The process decides when the callback runs. */
  readonly due: (callback: () => void) => void
  readonly soon: (callback: () => void) => void
}

export class SimulatedClock implements Clock {
  readonly #options: ClockOptions
  readonly #timers = new Set<Timer>()
  #base: Instant
  #since: number
  #rate: number
  #isFrozen = false
  #wallOffset: number
  /** How much faster than true time the wall clock runs, while the monotonic clock does. */
  #slew = 0
  #floor: Instant

  constructor(options: ClockOptions) {
    this.#options = options
    this.#base = options.start
    this.#floor = options.start
    this.#since = options.world.now
    this.#rate = options.rate
    this.#wallOffset = options.wallOffset
  }

  get rate(): number {
    return this.#rate
  }

  now(): Instant {
    const shown = this.#base + this.#passedMs * this.#rate
    // Rounding must not let a timer read a time just before its own deadline.
    return Math.max(shown, this.#floor)
  }

  wall(): number {
    return this.#options.world.now + this.#wallOffset + this.#passedMs * this.#slew
  }

  /** When, in true time, this clock will show `instant` if its rate stays as it is. */
  trueTimeOf(instant: Instant): number {
    return this.#since + (instant - this.#base) / this.#rate
  }

  setTimer(at: Instant, callback: () => void): () => void {
    const timer: Timer = { at, callback, cancel: () => {} }
    this.#timers.add(timer)
    this.#plan(timer)
    return () => {
      timer.cancel()
      this.#timers.delete(timer)
    }
  }

  soon(callback: () => void): void {
    this.#options.soon(callback)
  }

  /** Changes the monotonic clock's rate and reschedules its timers. It ends a slew. */
  setRate(rate: number): void {
    this.#rebase()
    this.#rate = rate
    this.#slew = 0
    this.#reschedule()
  }

  /** Lets both clocks run at `1 + share` of true speed, as chrony does to correct an offset. */
  slew(share: number): void {
    this.setRate(1 + share)
    this.#slew = share
  }

  /** Stops the monotonic clock, as suspending the machine does. */
  freeze(): void {
    this.#rebase()
    this.#isFrozen = true
    this.#reschedule()
  }

  thaw(): void {
    this.#rebase()
    this.#isFrozen = false
    this.#reschedule()
  }

  /** Sets the wall clock forward, or back. */
  stepWall(byMs: number): void {
    this.#wallOffset += byMs
  }

  /** Cancels all timers. */
  stop(): void {
    for (const timer of this.#timers) timer.cancel()
    this.#timers.clear()
  }

  get #passedMs(): number {
    return this.#isFrozen ? 0 : this.#options.world.now - this.#since
  }

  #rebase(): void {
    this.#wallOffset += this.#passedMs * this.#slew
    this.#base = this.now()
    this.#since = this.#options.world.now
  }

  #reschedule(): void {
    for (const timer of this.#timers) {
      timer.cancel()
      this.#plan(timer)
    }
  }

  /** Schedules a timer, unless the clock is frozen. */
  #plan(timer: Timer): void {
    if (this.#isFrozen) return
    const { world } = this.#options
    const at = this.trueTimeOf(timer.at) + world.between(0, latenessMs)
    let isCancelled = false
    const unplan = world.at(at, () => {
      this.#floor = Math.max(this.#floor, timer.at)
      // A paused process runs the timer later, so it can still be cancelled until then.
      this.#options.due(() => {
        if (isCancelled) return
        this.#timers.delete(timer)
        timer.callback()
      })
    })
    timer.cancel = () => {
      isCancelled = true
      unplan()
    }
  }
}
