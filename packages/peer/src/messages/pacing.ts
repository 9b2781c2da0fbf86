/**
 * Decides when the broadcasts of one topic start their handler.
 *
 * - Below the limit of running calls, a broadcast starts at once.
 * - At the limit, it stays in its sender's stream. That slows the sender, and holds up its later messages.
 * - If no call ends for a second, the topic is stuck. Its broadcasts then move to a bounded backlog.
 *
 * The running calls may need a reply that is behind such a broadcast. So a higher limit applies to a
 * sender that owes this peer a reply. Peers can also wait for each other in a circle, which none of them
 * can see. So it applies to all senders if the topic gets stuck while replies are due.
 */
import type { Clock, Instant, PeerId } from '@quorate/kernel'
import { Queue } from '@quorate/replicated-state'
import { detached } from '../async/async-context.ts'
import { TimeSlice } from '../operations/time-slice.ts'
import type { Calls } from './calls.ts'

export interface PacingOptions {
  readonly clock: Pick<Clock, 'now' | 'setTimer' | 'soon'>
  readonly calls: Pick<Calls, 'awaits' | 'awaitsAny'>
  /** Reads the senders' streams again. */
  readonly resume: () => void
  readonly start: (from: PeerId, value: Uint8Array) => void
  readonly onLoss: (from: PeerId) => void
  readonly onStuck: (running: number) => void
}

/** The limit of running calls. A call weighs the size of its value, and at least 16 KiB. */
const busyLoad = 16 * 2 ** 20
const minWeight = 16_384
/** The higher limit, which also bounds a topic's requests. */
export const maxRunning = 65_536
export const maxRunningBytes = 128 * 2 ** 20

const maxBacklog = 16_384
const maxBacklogBytes = 32 * 2 ** 20
const stuckMs = 1_000

export class Pacing {
  readonly #options: PacingOptions
  readonly #timeSlice: TimeSlice
  /** A set holds the senders whose broadcasts were lost at its place. */
  readonly #backlog = new Queue<{ from: PeerId; value: Uint8Array } | Set<PeerId>>()
  #backlogBytes = 0
  /** One broadcast may join a moving backlog for two that leave, so that it shrinks while streams flow. */
  #credit = 0
  #load = 0
  #running = 0
  #runningBytes = 0
  /** When the topic reached its limit, or a call last ended there. */
  #movedAt: Instant = 0
  #isStuck = false
  #mayBeCircle = false
  #isStopped = false
  #cancelCheck: (() => void) | undefined

  constructor(options: PacingOptions) {
    this.#options = options
    this.#timeSlice = new TimeSlice(options.clock, () => this.#drain())
  }

  get #isBusy(): boolean {
    return this.#load >= busyLoad || this.#backlog.length > 0
  }

  /** Returns false if the broadcast must stay in its sender's stream. */
  offer(from: PeerId, value: Uint8Array): boolean {
    if (!this.#isBusy || this.#mayExceed(from)) this.#options.start(from, value)
    else if (this.#backlog.length >= maxBacklog || this.#backlogBytes >= maxBacklogBytes) {
      if (this.#isStuck && this.noteLoss(from)) this.#options.onLoss(from)
      return this.#isStuck
    } else if (this.#isStuck || this.#credit >= 1 || this.#options.calls.awaits(from)) {
      this.#credit = Math.max(0, this.#credit - 1)
      this.#backlogBytes += value.length
      // The value would retain its whole batch.
      this.#backlog.push({ from, value: value.slice() })
    } else return false
    return true
  }

  /** Has a loss reported again after the older broadcasts. Returns whether it is new at that place. */
  noteLoss(from: PeerId): boolean {
    const last = this.#backlog.at(this.#backlog.length - 1)
    if (last instanceof Set) return last.size < last.add(from).size
    if (last !== undefined) this.#backlog.push(new Set([from]))
    return true
  }

  /** Counts a call that outlasts its turn. */
  onBegin(bytes: number): void {
    const wasBelow = this.#load < busyLoad
    this.#count(1, bytes)
    if (wasBelow) this.#watch()
  }

  onEnd(bytes: number): void {
    const wasBusy = this.#isBusy
    this.#count(-1, bytes)
    if (!wasBusy) return
    this.#isStuck = false
    this.#mayBeCircle &&= this.#isBusy
    this.#watch()
    this.#drain()
  }

  stop(): void {
    const { clock, resume } = this.#options
    if (this.#isBusy) detached(() => clock.soon(resume))
    this.#isStopped = true
    this.#cancelCheck?.()
    this.#backlog.clear()
  }

  #count(sign: 1 | -1, bytes: number): void {
    this.#running += sign
    this.#runningBytes += sign * bytes
    this.#load += sign * Math.max(bytes, minWeight)
  }

  #mayExceed(from: PeerId): boolean {
    const { calls } = this.#options
    const isFull = this.#running >= maxRunning || this.#runningBytes >= maxRunningBytes
    if (isFull || this.#backlog.length > 0) return false
    this.#mayBeCircle &&= calls.awaitsAny
    return this.#mayBeCircle || (!this.#isStuck && calls.awaits(from))
  }

  #drain(): void {
    const { start, onLoss, resume } = this.#options
    for (let item = this.#backlog.first; item !== undefined; item = this.#backlog.first) {
      if (this.#load >= busyLoad || this.#timeSlice.isOver()) break
      this.#backlog.shift()
      this.#credit = Math.min(this.#credit + 0.5, this.#backlog.length)
      if (item instanceof Set) for (const from of item) onLoss(from)
      else {
        this.#backlogBytes -= item.value.length
        start(item.from, item.value)
      }
    }
    resume()
  }

  #watch(): void {
    if (this.#load < busyLoad || this.#isStopped) return
    this.#movedAt = this.#options.clock.now()
    if (this.#cancelCheck === undefined) this.#check()
  }

  readonly #check = (): void => {
    const { clock, calls, onStuck, resume } = this.#options
    const stuckAt = this.#movedAt + stuckMs
    this.#cancelCheck = undefined
    if (this.#load < busyLoad) return
    if (clock.now() < stuckAt)
      this.#cancelCheck = detached(() => clock.setTimer(stuckAt, this.#check))
    else {
      this.#isStuck = true
      this.#mayBeCircle = calls.awaitsAny
      onStuck(this.#running)
      resume()
    }
  }
}
