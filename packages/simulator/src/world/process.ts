/**
 * One process run as the operating system sees it: a process with a clock and an inbox. While it is
 * paused (SIGSTOP, or a blocked event loop), nothing runs and input queues up. On resuming, the
 * event loop follows Node's order: timers, sockets, then `soon` callbacks. While the machine is
 * suspended, the monotonic clock stops as well. Input also queues up while the process waits for
 * the world's processor.
 */
import type { Address, Boot, PeerId } from '@quorate/kernel'
import { SimulatedClock } from './clock.ts'
import type { World } from './world.ts'

/** The capacity of a socket's receive buffer while the process does not read. */
const maxWaitingDatagrams = 500

/** The number of datagrams that libuv delivers per event-loop iteration. */
const datagramsPerTurn = 32

const turnMs = 0.05

/** A replica does the next slice of work after 1 ms, on a timer that fires up to 1.2 ms late. */
export const maxTurnMs = 2.2

export type Arrival = 'datagram' | 'stream' | 'disk'

interface QueuedInput {
  readonly kind: Arrival
  readonly run: () => void
}

export interface ProcessOptions {
  readonly world: World
  readonly id: PeerId
  readonly boot: Boot
  readonly address: Address
  /** The machine it runs on: cuts and delays are between machines. */
  readonly machine: number
  readonly cluster: string
  readonly clockStart: number
  readonly clockRate: number
  readonly wallOffset: number
  /** Called after the process has handled an input. */
  readonly stepped: (process: SimulatedProcess) => void
}

export class SimulatedProcess {
  readonly id: PeerId
  readonly boot: Boot
  address: Address
  readonly machine: number
  readonly cluster: string
  readonly clock: SimulatedClock
  /** How many connections have reached this process, each with a handshake. */
  accepted = 0
  /** How many addresses it has probed with a connection. */
  probed = 0
  readonly #world: World
  readonly #stepped: (process: SimulatedProcess) => void
  #inbox: QueuedInput[] = []
  /** The handshakes that can continue, the oldest first. */
  #handshakes: { readonly startedAt: number; readonly run: () => void }[] = []
  #due: (() => void)[] = []
  #soons: (() => void)[] = []
  #isAlive = true
  #isPaused = false
  /** Until the loop has caught up, new input queues behind the backlog. */
  #isCatchingUp = false
  /** The processor time for what this event-loop iteration has done. */
  #owedMs = 0

  constructor(options: ProcessOptions) {
    this.id = options.id
    this.boot = options.boot
    this.address = options.address
    this.machine = options.machine
    this.cluster = options.cluster
    this.#world = options.world
    this.#stepped = options.stepped
    this.clock = new SimulatedClock({
      world: options.world,
      start: options.clockStart,
      rate: options.clockRate,
      wallOffset: options.wallOffset,
      due: (callback) => this.#onDue(callback),
      soon: (callback) => this.#onSoon(callback),
    })
  }

  get isAlive(): boolean {
    return this.#isAlive
  }

  get isPaused(): boolean {
    return this.#isPaused
  }

  /** Whether the process is alive and not paused. */
  get isRunning(): boolean {
    return this.#isAlive && !this.#isPaused
  }

  /** Whether it would handle an input at once. */
  get isIdle(): boolean {
    return this.isRunning && !this.#isCatchingUp
  }

  /** Handles an input now, or queues it until the process resumes. */
  arrive(kind: Arrival, run: () => void): void {
    if (!this.#isAlive) return
    if (!this.#isPaused && !this.#isCatchingUp) {
      this.#runAlone(run)
      return
    }
    if (kind === 'datagram') {
      const waiting = this.#inbox.reduce((n, item) => n + (item.kind === 'datagram' ? 1 : 0), 0)
      if (waiting >= maxWaitingDatagrams) return
    }
    this.#inbox.push({ kind, run })
  }

  /** Continues a handshake. Like the runtime, each event-loop iteration takes only the oldest one. */
  shake(startedAt: number, run: () => void): void {
    if (this.isIdle) return this.#runAlone(run)
    this.#handshakes.push({ startedAt, run })
    this.#handshakes.sort((a, b) => a.startedAt - b.startedAt)
  }

  /** Adds processor time to the input that is being handled. */
  spend(ms: number): void {
    this.#owedMs += ms
  }

  pause(): void {
    this.#isPaused = true
  }

  /** Pauses the process and stops its monotonic clock. */
  suspend(): void {
    this.pause()
    this.clock.freeze()
  }

  /** Ends a pause or a suspension. */
  resume(): void {
    if (!this.#isAlive || !this.#isPaused) return
    this.clock.thaw()
    this.#isPaused = false
    if (this.#isCatchingUp) return
    this.#isCatchingUp = true
    // A loop that was stopped while polling resumes with sockets; any other resumes with timers.
    this.#turn(this.#world.chance(0.5))
  }

  /** Kills the process at once. None of its callbacks run afterwards. */
  kill(): void {
    this.#isAlive = false
    this.#inbox = []
    this.#due = []
    this.#soons = []
    this.clock.stop()
  }

  #run(run: () => void): void {
    if (!this.#isAlive) return
    run()
    this.#stepped(this)
    this.spend(this.#world.processor?.plan.stepMs ?? 0)
  }

  /** Runs an event-loop iteration with a single callback. */
  #runAlone(run: () => void): void {
    this.#run(run)
    this.#staysBusy()
  }

  /** Returns whether the next iteration has to wait for the processor, and schedules it if so. */
  #staysBusy(): boolean {
    if (this.#owedMs === 0) return false
    this.#isCatchingUp = true
    this.#world.processor?.use(this.#owedMs, () => this.#turn(false))
    this.#owedMs = 0
    return true
  }

  #onDue(callback: () => void): void {
    if (this.#isPaused || this.#isCatchingUp) this.#due.push(callback)
    else this.#runAlone(callback)
  }

  #onSoon(callback: () => void): void {
    if (this.#isPaused || this.#isCatchingUp) this.#soons.push(callback)
    else this.#world.after(turnMs, () => this.#onSoonTurn(callback))
  }

  #onSoonTurn(callback: () => void): void {
    if (this.#isPaused || this.#isCatchingUp) this.#soons.push(callback)
    else this.#runAlone(callback)
  }

  #turn(startsAtSockets: boolean): void {
    if (!this.#isAlive) return
    if (this.#isPaused) {
      this.#isCatchingUp = false
      return
    }
    if (!startsAtSockets) for (const callback of this.#due.splice(0)) this.#run(callback)
    for (const { run } of this.#takeTurnOfInbox()) this.#run(run)
    for (const callback of this.#soons.splice(0)) this.#run(callback)
    for (const { run } of this.#handshakes.splice(0, 1)) this.#run(run)
    if (this.#staysBusy()) return
    if (this.#inbox.length + this.#due.length + this.#soons.length === 0) {
      this.#isCatchingUp = false
      return
    }
    this.#world.after(turnMs, () => this.#turn(false))
  }

  #takeTurnOfInbox(): QueuedInput[] {
    const taken: QueuedInput[] = []
    const left: QueuedInput[] = []
    let datagrams = 0
    for (const item of this.#inbox) {
      if (item.kind === 'datagram' && ++datagrams > datagramsPerTurn) left.push(item)
      else taken.push(item)
    }
    this.#inbox = left
    return taken
  }
}
