/**
 * A6: a replica gives up a log with lasting keys only for a working cluster that descends from the same
 * bootstrap, unless an operator has chosen.
 */
import { type ClusterNotice, firstEpochOf } from '@quorate/cluster'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

/** A leader may have ended since the answer that showed it. No datagram takes this long. */
const answerMs = 5_000

interface Cluster {
  readonly firstEpoch: number
  ledAt: number
}

export class DataWins implements Observer {
  /** The clusters that an operator has chosen to keep. */
  readonly kept = new Set<string>()
  readonly #simulation: Simulation
  readonly #clusters = new Map<string | undefined, Cluster>()
  /** The cluster in which each process last applied a lasting key. */
  readonly #dataOf = new Map<ProcessRun, Cluster>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStep = ({ host: { cluster } }: ProcessRun): void => {
    const known = cluster.election.leader && this.#clusters.get(cluster.clusterId)
    if (known) known.ledAt = this.#simulation.world.now
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'configuration') {
      const { foundingId, settings } = notice.configuration
      if (this.#clusters.has(foundingId)) return
      this.#clusters.set(foundingId, { firstEpoch: firstEpochOf(settings), ledAt: 0 })
    } else if (notice.type === 'applied') {
      // Only the keys at the top level are lasting ones.
      const cluster = this.#clusters.get(run.host.cluster.clusterId)
      const isLasting = notice.batch.changes.some(({ path }) => path.lastIndexOf('/') === 0)
      if (cluster === undefined || !isLasting) return
      this.#dataOf.set(run, cluster)
    } else if (notice.type === 'abandoned') this.#onAbandoned(run)
  }

  #onAbandoned(run: ProcessRun): void {
    const own = this.#dataOf.get(run)
    this.#dataOf.delete(run)
    if (own === undefined || !run.hasBootstrap || this.kept.size > 0) return
    const oldest = this.#simulation.world.now - answerMs
    const mayWin = (other: Cluster) =>
      other !== own && other.ledAt > oldest && other.firstEpoch === own.firstEpoch
    if ([...this.#clusters.values()].some(mayWin)) return
    this.#simulation.report(
      'A6',
      `${run.name} gives up its data for a cluster with another history`,
    )
  }
}
