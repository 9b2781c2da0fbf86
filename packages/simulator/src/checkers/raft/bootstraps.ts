/**
 * B1: no cluster is bootstrapped while a voter of another cluster of that name is alive and reachable,
 * however long that voter is stalled. Nor is one while such voters have half of the entries in the
 * list of each initial voter, whether they are reachable or not.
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
    const rivals = this.#simulation.runs().filter((other) => isRival(other, foundingId))
    const { topology, peers } = this.#simulation
    const seeds = peers.find((peer) => peer.run === run)?.seeds?.addresses ?? []
    const listed = rivals.filter(({ process }) => seeds.includes(process.address))
    const voter =
      rivals.find(({ machine }) => topology.isOpenBothWays(machine, run.machine)) ??
      (2 * listed.length >= seeds.length ? listed[0] : undefined)
    if (voter === undefined) return
    const state = voter.process.isPaused ? 'stalled' : 'running'
    const text = `${run.name} bootstraps cluster ${foundingId} while ${voter.name} is ${state}`
    this.#simulation.report('B1', `${text} and votes in ${voter.host.cluster.clusterId}`)
  }
}

function isRival({ id, host }: ProcessRun, foundingId: string): boolean {
  const { configuration } = host.cluster.state
  return configuration?.voters.includes(id) === true && configuration.foundingId !== foundingId
}
