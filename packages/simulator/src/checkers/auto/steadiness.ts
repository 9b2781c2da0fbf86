/**
 * A5: replicas that all reach each other lose no session and go on writing, whatever the list does,
 * unless it first drops every voter and then fails. Their replacement may be running then.
 */
import type { ClusterNotice } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

export class Steadiness implements Observer {
  /** Set while nothing but the list is at fault. */
  isDue = false
  readonly #simulation: Simulation

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (!this.isDue || !run.hasBootstrap) return
    if (notice.type === 'session' && notice.status === 'expired') {
      this.#simulation.report('A5', `${run.name} loses its session, although all replicas answer`)
    } else if (notice.type === 'mark' && notice.mark === 'step-down-resign') {
      this.#simulation.report('A5', `${run.name} stops leading, although all replicas answer`)
    }
  }
}
