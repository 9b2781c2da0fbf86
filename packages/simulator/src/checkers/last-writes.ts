/**
 * X1: a process that exits with a file write pending may write until it has ended. No other peer gets
 * its keys or the lease meanwhile, unless the deadline that it had at its exit has passed. S2 and E3
 * cannot see this, because the process itself has given up both.
 */

import type { Instant } from '@quorate/kernel'
import type { Observer } from '../observe/observer.ts'
import { isLeading, type ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import { chronySlew } from '../world/clock.ts'
import type { Ending, OracleSession } from './oracle.ts'

/** In true time. */
interface Deadlines {
  readonly session: number | undefined
  readonly sessionUntil: number
  readonly leaseUntil: number
}

export class LastWrites implements Observer {
  readonly #simulation: Simulation
  readonly #writing = new Map<ProcessRun, Deadlines>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onExitWhileWriting = (run: ProcessRun): void => {
    const { world } = this.#simulation
    const { host, process } = run
    const soonest = (until: Instant = Number.NEGATIVE_INFINITY) =>
      world.now + (until - process.clock.now()) / (1 + chronySlew)
    this.#writing.set(run, {
      session: host.cluster.state.session?.id.number,
      sessionUntil: soonest(host.sessionDeadline),
      leaseUntil: soonest(host.leaseUntil),
    })
  }

  /** Called by the oracle. */
  onEnded({ peer, nonce, number }: OracleSession, ending: Ending): void {
    if (ending === 'closed') return
    for (const [{ id, name, process }, { session, sessionUntil }] of this.#writing) {
      const isOwn = id === peer && process.boot.nonce === nonce && session === number
      if (!isOwn || this.#simulation.world.now >= sessionUntil) continue
      this.#simulation.report('X1', `the keys of ${name} are free while it is still writing`)
    }
  }

  readonly onStep = (run: ProcessRun): void => {
    for (const [writer, { leaseUntil }] of this.#writing) {
      if (writer === run || this.#simulation.world.now >= leaseUntil || !isLeading(run)) continue
      this.#simulation.report('X1', `${run.name} leads while ${writer.name} is still writing`)
    }
  }

  readonly onEnd = (run: ProcessRun): void => {
    this.#writing.delete(run)
  }
}
