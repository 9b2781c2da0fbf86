/**
 * Hosts one machine on a `TestNetwork`, with its own clock, one timer and a disk. It can pause,
 * crash and restart. A subclass creates the machine and performs its effects.
 */
import type { Instant, Machine } from '../src/index.ts'
import type { TestNetwork } from './network.ts'

/** More ticks in one millisecond mean that a deadline stays in the past and would spin a timer. */
const maxTicksPerMs = 50

export abstract class TestProcess<Input, Effect> {
  readonly id: string
  /** How often the process has started. */
  boots = 0
  isUp = false
  isPaused = false
  /** The clock shows `offset + rate · true time`. */
  rate = 1
  offset = 0
  readonly #network: TestNetwork<{ isUp: boolean }>
  readonly #tick: Input
  #machine: Machine<Input, Effect> | undefined
  /** What arrived during the pause. */
  #backlog: (() => void)[] = []
  #cancelResume: (() => void) | undefined
  /** The unfinished writes, oldest first. */
  #writes: (() => void)[] = []
  #diskFreeAt = 0
  #timer: { readonly deadline: Instant; readonly cancel: () => void } | undefined
  #lastDeadline: Instant = 0
  #ticks = { since: 0, count: 0 }

  constructor(network: TestNetwork<{ isUp: boolean }>, id: string, tick: Input) {
    this.#network = network
    this.id = id
    this.#tick = tick
  }

  get now(): Instant {
    // Rounding must not let a tick read a time just before its own deadline.
    return Math.max(this.offset + this.rate * this.#network.now, this.#lastDeadline)
  }

  /** Steps the machine at once, even during a pause. */
  input(input: Input): void {
    if (!this.isUp || this.#machine === undefined) return
    const effects = this.#machine.step(input, this.now)
    this.perform(effects)
    this.#arm()
  }

  /** Steps the machine at once, or after the pause. */
  deliver(input: Input): void {
    this.whenAwake(() => this.input(input))
  }

  /** Runs at once, or after the pause. Never runs if the process is down or crashes first. */
  whenAwake(run: () => void): void {
    if (!this.isUp) return
    if (this.isPaused) this.#backlog.push(run)
    else run()
  }

  /** Runs after a delay in true time, unless the process crashes first. */
  after(delayMs: number, run: () => void): () => void {
    const { boots } = this
    return this.#network.after(delayMs, () => {
      if (this.isUp && this.boots === boots) run()
    })
  }

  /** Pauses the process for a time, or until `resume`. */
  pause(forMs?: number): void {
    this.isPaused = true
    this.#cancelResume?.()
    if (forMs !== undefined) this.#cancelResume = this.after(forMs, () => this.resume())
  }

  /** Like the driver, a resumed process handles what has arrived before its timer fires. */
  resume(): void {
    this.isPaused = false
    for (const run of this.#backlog.splice(0)) this.whenAwake(run)
    this.#arm()
  }

  /** Ends the process at once. The disk keeps a prefix of the unfinished writes. */
  crash(): void {
    this.isUp = false
    if (this.#writes.length === 0) return
    const kept = Math.floor(this.#network.between([0, this.#writes.length + 1]))
    for (const store of this.#writes.splice(0).slice(0, kept)) store()
  }

  /** Begins a new process run. */
  protected boot(machine: Machine<Input, Effect>): void {
    this.boots++
    this.isUp = true
    this.isPaused = false
    this.#machine = machine
    this.#backlog = []
    this.#writes = []
    this.#diskFreeAt = 0
    this.#timer = undefined
    this.#arm()
  }

  /** Performs the effects of one step. */
  protected abstract perform(effects: readonly Effect[]): void

  /** Calls `store` once the disk has finished all earlier writes and this one, then delivers `done`. */
  protected write(store: () => void, done: Input): void {
    const network = this.#network
    const { now, faults } = network
    this.#writes.push(store)
    this.#diskFreeAt = Math.max(this.#diskFreeAt, now) + network.between(faults.diskMs ?? [0, 0])
    this.after(this.#diskFreeAt - now, () => {
      this.#writes.shift()?.()
      this.deliver(done)
    })
  }

  #arm(): void {
    const deadline = this.#machine?.deadline()
    if (deadline === this.#timer?.deadline) return
    this.#timer?.cancel()
    this.#timer = undefined
    if (deadline === undefined) return
    const cancel = this.after((deadline - this.now) / this.rate, () => this.#onTimer(deadline))
    this.#timer = { deadline, cancel }
  }

  #onTimer(deadline: Instant): void {
    this.#timer = undefined
    if (this.isPaused) return
    const { now, peers } = this.#network
    if (now > this.#ticks.since + 1) this.#ticks = { since: now, count: 0 }
    // A leader has a deadline for each peer, and they may all be close together.
    if (++this.#ticks.count > Math.max(maxTicksPerMs, peers.size)) {
      throw new Error(`${this.id} spins: deadline ${deadline}`)
    }
    this.#lastDeadline = Math.max(this.#lastDeadline, deadline)
    this.input(this.#tick)
  }
}
