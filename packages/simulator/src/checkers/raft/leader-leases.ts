/**
 * E3: no two peers ever hold a valid lease at the same time, each by its own clocks. A lease starts
 * or is renewed only in a step of its holder. If two leases overlap, the later one starts while the
 * other is valid, so checking after each step of a leader is enough.
 */

import type { Observer } from '../../observe/observer.ts'
import { isLeading, type ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

export class LeaderLeases implements Observer {
  readonly #simulation: Simulation

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStep = (run: ProcessRun): void => {
    const { election } = run.host.cluster
    if (election.role !== 'leader' || !isLeading(run)) return
    for (const other of this.#simulation.runs()) {
      if (other === run || !isLeading(other)) continue
      if (other.host.cluster.clusterId !== run.host.cluster.clusterId) continue
      const terms = `${election.term} and ${other.host.cluster.election.term}`
      this.#simulation.report(
        'E3',
        `${run.name} and ${other.name} both hold a valid lease, in terms ${terms}`,
      )
    }
  }
}
