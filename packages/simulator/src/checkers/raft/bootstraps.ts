/**
 * B1: no cluster is bootstrapped while a voter of another cluster of that name is alive and reachable,
 * however long that voter is stalled.
 */

import type { ClusterNotice } from '@quorate/cluster'
import { epochOf } from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'

export class Bootstraps implements Observer {
  readonly #simulation: Simulation
  readonly #clusterIds = new Set<string>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
    for (const { host } of simulation.runs()) {
      const { clusterId } = host.cluster
      if (clusterId !== undefined) this.#clusterIds.add(clusterId)
    }
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type !== 'configuration') return
    const { foundingId } = notice.configuration
    if (this.#clusterIds.has(foundingId)) return
    this.#clusterIds.add(foundingId)
    // A later epoch is a forced recovery, which an operator asked for.
    if (epochOf(notice.configuration) > 1) return
    const voter = this.#simulation.runs().find((other) => this.#isRival(other, run, foundingId))
    if (voter === undefined) return
    const state = voter.process.isPaused ? 'stalled' : 'running'
    const text = `${run.name} bootstraps cluster ${foundingId} while ${voter.name} is ${state}`
    this.#simulation.report('B1', `${text} and votes in ${voter.host.cluster.clusterId}`)
  }

  #isRival(other: ProcessRun, initialVoter: ProcessRun, foundingId: string): boolean {
    const { configuration } = other.host.cluster.state
    if (configuration === undefined || configuration.foundingId === foundingId) return false
    const isReachable = this.#simulation.topology.isOpenBothWays(
      other.machine,
      initialVoter.machine,
    )
    return isReachable && configuration.voters.includes(other.id)
  }
}
