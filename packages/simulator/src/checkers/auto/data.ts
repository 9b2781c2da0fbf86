/**
 * A6: a replica gives up a log with lasting keys only for a cluster that descends from the same
 * bootstrap or an earlier one, unless an operator has chosen. No run is long enough for a younger
 * cluster to have a history of its own.
 */
import { type ClusterNotice, firstEpochOf } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

export class DataWins implements Observer {
  /** The clusters that an operator has chosen to keep. */
  readonly kept = new Set<string>()
  readonly #simulation: Simulation
  /** The first epoch of each replica's cluster, if it has had a write acknowledged there. */
  readonly #written = new Map<ProcessRun, number>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    const { configuration } = run.host.cluster.state
    if (!run.hasBootstrap || configuration === undefined) return
    // The orchestrator's own operations have negative ids, and create only ephemeral keys.
    if (notice.type === 'result' && notice.id > 0 && notice.result.ok && !this.#written.has(run)) {
      this.#written.set(run, firstEpochOf(configuration.settings))
    }
    const before = notice.type === 'configuration' ? this.#written.get(run) : undefined
    if (before === undefined || firstEpochOf(configuration.settings) === before) return
    this.#written.delete(run)
    const isYounger = firstEpochOf(configuration.settings) > before
    if (isYounger && this.kept.size === 0) {
      this.#simulation.report('A6', `${run.name} gives up its data for a younger cluster`)
    }
  }
}
