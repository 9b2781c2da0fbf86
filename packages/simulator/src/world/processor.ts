/**
 * The processor cores that all processes of a run share. A process that has handled input stays
 * busy for as long as that work takes, and its timers and further input wait meanwhile. While more
 * processes are busy than there are cores, each gets an equal share.
 */
import type { EventQueue } from '@quorate/kernel/testing'

export interface ProcessorPlan {
  readonly cores: number
  /** The processor time for one input or timer. */
  readonly stepMs: number
  /** The processor time for one handshake, at each of its two ends. */
  readonly handshakeMs: number
  /** The processor time for code that first runs when a leader crashes. @default 0 */
  readonly failoverMs?: number
}

/** As measured for new processes on two cores, whose code has not been compiled yet. */
export const coldStart: ProcessorPlan = { cores: 2, stepMs: 0.3, handshakeMs: 20 }

/** As measured among thirty processes in their first failover, with the compiler's threads. */
export const coldFailover: ProcessorPlan = {
  cores: 2,
  stepMs: 0.5,
  handshakeMs: 20,
  failoverMs: 30,
}

/**
 * In two seeds of seven, the peers share one or two cores, with code that has been compiled. This
 * draws nothing, so the rest of the plan stays.
 */
export function processorOf(seed: number): ProcessorPlan | undefined {
  return seed % 7 < 2 ? { cores: 1 + (seed % 7), stepMs: 0.05, handshakeMs: 8 } : undefined
}

/** The share of a process is drawn again after this much work, because others come and go. */
const sliceMs = 4

export class Processor {
  readonly plan: ProcessorPlan
  /** The processor time that all processes have used. */
  usedMs = 0
  readonly #queue: Pick<EventQueue, 'after'>
  #busy = 0

  constructor(queue: Pick<EventQueue, 'after'>, plan: ProcessorPlan) {
    this.#queue = queue
    this.plan = plan
  }

  /** Calls `done` when the caller has had `workMs` of processor time. */
  use(workMs: number, done: () => void): void {
    const ms = Math.min(workMs, sliceMs)
    this.usedMs += ms
    this.#busy++
    this.#queue.after(ms * Math.max(1, this.#busy / this.plan.cores), () => {
      this.#busy--
      if (workMs > ms) this.use(workMs - ms, done)
      else done()
    })
  }
}
