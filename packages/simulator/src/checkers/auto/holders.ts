/**
 * A1: while the list is right within its lag, peers of two clusters never hold a lease or a session at
 * the same time. Either begins only in a step of its holder, so checking after each step is enough.
 */
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

export class Holders implements Observer {
  /** False while the list is wrong. */
  isAssumed = true
  readonly #simulation: Simulation

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStep = (run: ProcessRun): void => {
    if (!this.isAssumed || !holds(run)) return
    const { clusterId } = run.host.cluster
    const isRival = (one: ProcessRun) => one.host.cluster.clusterId !== clusterId && holds(one)
    const other = this.#simulation.runs().find(isRival)
    if (other === undefined) return
    const clusters = `${clusterId} and ${other.host.cluster.clusterId}`
    this.#simulation.report(
      'A1',
      `${run.name} and ${other.name} both hold something, in ${clusters}`,
    )
  }
}

export function holds({ process, host }: ProcessRun): boolean {
  return process.isAlive && (host.isSessionHeld || host.isLeader)
}
