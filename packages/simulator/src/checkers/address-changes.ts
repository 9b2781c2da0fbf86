/**
 * N1: when a peer's old sockets close, it holds neither the session nor the lease that it had at the
 * old address. No peer has crash evidence against a process that has moved, and at the end every
 * peer knows its address.
 */

import type { Holding } from '@quorate/cluster'
import type { Observer } from '../observe/observer.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'

export class AddressChanges implements Observer {
  readonly #simulation: Simulation
  readonly #moved = new Set<ProcessRun>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onMoved = (run: ProcessRun, held: Holding): void => {
    this.#moved.add(run)
    const { term, session } = run.host.holding
    if (term !== 0 && term === held.term) {
      this.#simulation.report('N1', `${run.name} closes its sockets while it leads term ${term}`)
    }
    if (session !== 0 && session === held.session) {
      this.#simulation.report('N1', `${run.name} closes its sockets in session ${session}`)
    }
  }

  readonly onEnd = (run: ProcessRun): void => {
    this.#moved.delete(run)
  }

  readonly onStep = (run: ProcessRun): void => {
    for (const { id, name } of this.#moved) {
      if (!run.host.cluster.hasCrashed(id)) continue
      this.#simulation.report('N1', `${run.name} has evidence that ${name} crashed, but it moved`)
    }
  }

  readonly onVerdict = (): void => {
    for (const run of this.#simulation.runs()) {
      for (const { id, name, process } of this.#moved) {
        const known = run.host.cluster.membership.get(id)?.address
        if (known === process.address) continue
        this.#simulation.report(
          'N1',
          `${run.name} sees ${name} at ${known}, not ${process.address}`,
        )
      }
    }
  }
}
