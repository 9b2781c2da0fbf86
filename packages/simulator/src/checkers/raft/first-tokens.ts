/**
 * B2: a cluster that `expect` starts in memory has higher tokens than every earlier one that was not
 * recovered by force. That needs clocks that are right to within the age of the earlier cluster.
 */
import type { ClusterNotice } from '@quorate/cluster'
import { epochOf } from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { wallBaseMs } from '../../world/replica-list.ts'

interface Earlier {
  readonly startedAt: number
  /** The largest error of a running peer's wall clock at that time. */
  readonly errorMs: number
  revision: number
}

/** A proposal may be this much older than its cluster. */
const proposalMs = 500

export class FirstTokens implements Observer {
  readonly #simulation: Simulation
  readonly #clusters = new Map<string | undefined, Earlier>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'applied') {
      const own = this.#clusters.get(run.host.cluster.clusterId)
      if (own !== undefined) own.revision = Math.max(own.revision, notice.batch.revision)
    }
    const { world, plan } = this.#simulation
    if (notice.type !== 'configuration' || plan.store !== 'memory') return
    const { configuration } = notice
    if (this.#clusters.has(configuration.foundingId) || epochOf(configuration) > 1) return
    const errors = this.#simulation.runs().map(({ process }) => process.clock.wall() - world.now)
    const errorMs = Math.max(...errors.map((offsetMs) => Math.abs(offsetMs - wallBaseMs)))
    const revision = configuration.floor?.revision ?? 0
    for (const earlier of this.#clusters.values()) {
      const areClocksRight = errorMs + earlier.errorMs + proposalMs < world.now - earlier.startedAt
      if (areClocksRight && revision < earlier.revision)
        this.#simulation.report(
          'B2',
          `${run.name} starts at ${revision}, after ${earlier.revision}`,
        )
    }
    this.#clusters.set(configuration.foundingId, { startedAt: world.now, errorMs, revision })
  }
}
