/**
 * A2: a cluster's fencing tokens exceed all tokens of the clusters that began before it.
 *
 * A3: a cluster is replaced only if it is in memory and a majority of its voters is dead or was
 * delisted, and then from the best log among the listed replicas.
 */
import type { ClusterNotice } from '@quorate/cluster'
import { comparePositions } from '@quorate/election'
import { majority, tokenOf } from '@quorate/kernel'
import { type Configuration, type Entry, epochOf } from '@quorate/replicated-state'
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import type { SimulatedList } from '../../world/replica-list.ts'

/** A replica counts as listed if it has been for longer than any wait for the list. */
const listedMs = 30_000

export class Epochs implements Observer {
  /** False while the list is wrong. */
  isAssumed = true
  readonly #simulation: Simulation
  readonly #list: SimulatedList
  readonly #clusters = new Set<string>()
  /** The last configuration that each process had. */
  readonly #configurations = new Map<ProcessRun, Configuration>()
  #maxToken = -1n

  constructor(simulation: Simulation, list: SimulatedList) {
    this.#simulation = simulation
    this.#list = list
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'abandoned') this.#configurations.delete(run)
    if (notice.type === 'applied') {
      const token = tokenOf(run.host.cluster.watches.cursor.epoch, notice.batch.revision)
      if (token > this.#maxToken) this.#maxToken = token
    }
    if (notice.type !== 'configuration') return
    const { configuration } = notice
    const before = this.#configurations.get(run)
    this.#configurations.set(run, configuration)
    if (this.#clusters.has(configuration.foundingId)) return
    const isOfLatest = before?.foundingId === [...this.#clusters].at(-1)
    this.#clusters.add(configuration.foundingId)
    if (!this.isAssumed) return
    this.#checkTokens(run, configuration)
    if (before !== undefined && isOfLatest) this.#checkRecovery(run, before)
  }

  #checkTokens(run: ProcessRun, configuration: Configuration): void {
    const first = tokenOf(epochOf(configuration), run.host.cluster.state.tree.revision + 1)
    if (first > this.#maxToken) return
    this.#simulation.report('A2', `${run.name} starts with token ${first}, after ${this.#maxToken}`)
  }

  #checkRecovery(run: ProcessRun, { foundingId, voters }: Configuration): void {
    const { world, plan } = this.#simulation
    const report = (text: string) => this.#simulation.report('A3', `${run.name} recovers ${text}`)
    if (plan.store === 'durable') return report('a cluster with disks')
    const listed = this.#simulation.runs().filter(({ process, host, startedAt, hasBootstrap }) => {
      const since = Math.max(startedAt, world.now - listedMs)
      const isStaying = !host.cluster.localStatus.isRetiring
      return hasBootstrap && isStaying && this.#list.hasListed(process.address, since)
    })
    const left = listed.filter(({ id }) => voters.includes(id))
    if (left.length >= majority(voters.length))
      return report('while a majority is alive and listed')
    const { log } = run.host.cluster.state
    // The last entry of the old cluster precedes the one that starts the new cluster.
    let index = log.last.index
    while (!startsCluster(log.entry(index), foundingId)) index--
    const kept = { index: index - 1, term: log.term(index - 1) ?? 0 }
    const better = listed.find(({ host: { cluster } }) => {
      const isOld = cluster.state.configuration?.foundingId === foundingId
      return isOld && comparePositions(cluster.state.log.last, kept) > 0
    })
    if (better !== undefined) report(`although ${better.name} has a better log`)
  }
}

function startsCluster(entry: Entry | undefined, formerId: string): boolean {
  return (
    entry === undefined ||
    (entry.type === 'configuration' && entry.configuration.foundingId !== formerId)
  )
}
