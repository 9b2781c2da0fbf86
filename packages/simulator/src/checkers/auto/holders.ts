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
  readonly #bootstrapped = new Set<string | undefined>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStep = (run: ProcessRun): void => {
    const { clusterId, state } = run.host.cluster
    if (state.log.last.index <= 3 && state.configuration !== undefined)
      this.#bootstrapped.add(clusterId)
    if (!this.isAssumed || !holds(run)) return
    const other = this.#simulation.runs().find((one) => this.#areRivals(run, one))
    if (other === undefined) return
    const clusters = `${clusterId} and ${other.host.cluster.clusterId}`
    this.#simulation.report(
      'A1',
      `${run.name} and ${other.name} both hold something, in ${clusters}`,
    )
  }

  #areRivals(a: ProcessRun, b: ProcessRun): boolean {
    if (a.host.cluster.clusterId === b.host.cluster.clusterId || !holds(b)) return false
    // A replica that bootstraps cannot wait for an observer of a cluster that left no trace.
    const isExempt = (observer: ProcessRun, other: ProcessRun) =>
      !observer.hasBootstrap && this.#bootstrapped.has(other.host.cluster.clusterId)
    return !isExempt(a, b) && !isExempt(b, a)
  }
}

export function holds({ process, host }: ProcessRun): boolean {
  return process.isAlive && (host.isSessionHeld || host.isLeader)
}
