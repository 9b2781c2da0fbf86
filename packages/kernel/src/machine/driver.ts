/**
 * Hosts one machine: delivers inputs one by one, performs the effects in order and keeps a single
 * timer armed. When the timer is late, the driver first delivers the packets waiting in the
 * sockets. Otherwise a stalled peer would suspect all the others.
 *
 * After a system suspension, the driver informs the machine before it delivers any other input.
 */

import type { Clock } from '../ports/clock.ts'
import type { Instant, Machine } from './machine.ts'
import { type Baseline, Suspension } from './suspension.ts'

/**
 * A timer that fires later than this was delayed by the previous event-loop iteration. Packets that
 * arrived during that iteration are still in the sockets, so the driver polls them once.
 */
const promptMs = 2

/** A timer that fires later than this means that the event loop or the host was stalled. */
const stallMs = 15

/**
 * After a stall, the driver yields to the event loop until an iteration brings no input. These
 * limits bound the wait: under load every iteration brings input, and the tick would never come.
 */
const maxDrainTurns = 64
const maxDrainMs = 50

export interface DriverOptions<Input, Effect> {
  readonly machine: Machine<Input, Effect>
  readonly clock: Clock
  /** The input that the machine receives when its deadline has passed. */
  readonly tick: Input
  /** Builds the input that reports the time lost in a suspension; see `Suspension`. */
  readonly resumed: (lostMs: number) => Input
  /** The clock advances at a rate between 1 − driftBound and 1 + driftBound of true time. */
  readonly driftBound: number
  /** Performs one effect. Inputs that it dispatches are delivered after the current step. */
  readonly perform: (effect: Effect) => void
  /** Called when the machine or `perform` threw, which is a bug. The driver has stopped. */
  readonly fatal: (error: unknown) => void
}

export class Driver<Input, Effect> {
  readonly #options: DriverOptions<Input, Effect>
  readonly #suspension: Suspension
  readonly #waiting: Input[] = []
  #isRunning = false
  #isStopped = false
  #armedFor: Instant | undefined
  #disarm: (() => void) | undefined
  #inputs = 0

  constructor(options: DriverOptions<Input, Effect>) {
    this.#options = options
    this.#suspension = new Suspension(options.clock, options.driftBound)
  }

  /**
   * Milliseconds lost in a suspension that the machine has not been told about, measured now. Add
   * this to the clock when checking a lease or a session.
   */
  get unseenMs(): number {
    return this.#suspension.unseenMs
  }

  /** The baseline against which `unseenMs` is measured. */
  get baseline(): Baseline {
    return this.#suspension.baseline
  }

  /** Lowers the drift bound against which suspensions are measured. */
  limitDrift(driftBound: number): void {
    this.#suspension.limitDrift(driftBound)
  }

  /** Delivers one input to the machine. A call from `perform` waits for the current step to end. */
  dispatch(input: Input): void {
    if (this.#isStopped) return
    this.#inputs++
    this.#waiting.push(input)
    if (this.#isRunning) return
    this.#isRunning = true
    try {
      this.#run()
      this.#arm()
    } catch (error) {
      this.stop()
      this.#options.fatal(error)
    } finally {
      this.#isRunning = false
    }
  }

  /** Stops delivering inputs and cancels the timer. */
  stop(): void {
    this.#isStopped = true
    this.#waiting.length = 0
    this.#disarm?.()
    this.#disarm = undefined
    this.#armedFor = undefined
  }

  #run(): void {
    const { resumed } = this.#options
    for (let input = this.#waiting.shift(); input !== undefined; input = this.#waiting.shift()) {
      const lostMs = this.#suspension.observe()
      if (lostMs > 0) this.#step(resumed(lostMs))
      this.#step(input)
    }
  }

  #step(input: Input): void {
    if (this.#isStopped) return
    const { machine, clock, perform } = this.#options
    for (const effect of machine.step(input, clock.now())) {
      if (this.#isStopped) return
      perform(effect)
    }
  }

  #arm(): void {
    if (this.#isStopped) return
    const deadline = this.#options.machine.deadline()
    if (deadline === this.#armedFor) return
    this.#disarm?.()
    this.#armedFor = deadline
    this.#disarm =
      deadline === undefined
        ? undefined
        : this.#options.clock.setTimer(deadline, () => this.#onTimer(deadline))
  }

  #onTimer(deadline: Instant): void {
    const { clock, tick } = this.#options
    const now = clock.now()
    const lateMs = now - deadline
    if (lateMs <= promptMs) {
      this.#armedFor = undefined
      this.#disarm = undefined
      this.dispatch(tick)
      return
    }
    this.#drain(lateMs <= stallMs ? 0 : maxDrainTurns, now + maxDrainMs)
  }

  /** Yields to the event loop as long as each iteration brings inputs, then ticks. */
  #drain(turns: number, until: Instant): void {
    const before = this.#inputs
    const { clock, tick } = this.#options
    // Yield twice: first to end the timer's iteration, then to poll the sockets.
    clock.soon(() =>
      clock.soon(() => {
        if (this.#isStopped) return
        if (this.#inputs !== before && turns > 0) {
          // Past the limit, poll once more: packets may have queued up during this iteration.
          this.#drain(clock.now() < until ? turns - 1 : 0, until)
          return
        }
        this.#disarm?.()
        this.#armedFor = undefined
        this.#disarm = undefined
        this.dispatch(tick)
      }),
    )
  }
}
