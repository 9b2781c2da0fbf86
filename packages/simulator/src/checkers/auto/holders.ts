/**
 * A1: outside the stated limits, peers of two clusters never hold a lease or a session at the same
 * time. Either begins only in a step of its holder, so checking after each step is enough.
 */
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { Limits } from './limits.ts'

export class Holders implements Observer {
  readonly #simulation: Simulation
  readonly #limits: Limits | undefined

  constructor(simulation: Simulation, limits?: Limits) {
    this.#simulation = simulation
    this.#limits = limits
  }

  readonly onStep = (run: ProcessRun): void => {
    if (!holds(run)) return
    const { clusterId } = run.host.cluster
    for (const other of this.#simulation.runs()) {
      const otherId = other.host.cluster.clusterId
      if (otherId === clusterId || !holds(other) || this.#limits?.excuses(clusterId, otherId))
        continue
      const text = `${run.name} and ${other.name} both hold something, in ${clusterId} and ${otherId}`
      return this.#simulation.report('A1', text)
    }
  }
}

export function holds({ process, host }: ProcessRun): boolean {
  return process.isAlive && (host.isSessionHeld || host.isLeader)
}
