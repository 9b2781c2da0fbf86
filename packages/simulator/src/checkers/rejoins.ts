/**
 * R1: a voter never returns without its votes, and a peer sets data aside only in the stated cases, and
 * only for a leader with a majority. It judges by what has happened in the world, not by what a peer
 * has heard.
 */
import type { ClusterNotice } from '@quorate/cluster'
import type { PeerId, Position, Term } from '@quorate/kernel'
import { epochOf } from '@quorate/replicated-state'
import type { Observer } from '../observe/observer.ts'
import type { SimulatedPeer } from '../peer.ts'
import { isLeading, type ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'

type Rejoining = Extract<ClusterNotice, { type: 'rejoining' }>

/** The log from which a cluster was recovered. */
interface Recovery {
  readonly from: string
  /** The last compacted entry. */
  readonly base: Position
  readonly terms: ReadonlyMap<number, Term>
}

export class Rejoins implements Observer {
  readonly #simulation: Simulation
  readonly #setAside = new Set<PeerId>()
  /** When each cluster last had a leader with a lease. */
  readonly #ledAt = new Map<string, number>()
  readonly #clusterOf = new Map<PeerId, string>()
  readonly #recoveries = new Map<string, Recovery>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStart = ({ name, host: { cluster } }: ProcessRun): void => {
    if (!this.#setAside.has(cluster.id) || cluster.state.log.last.index > 0) return
    this.#simulation.report('R1', `${name} returns as ${cluster.id} without its votes`)
  }

  readonly onStep = (run: ProcessRun): void => {
    const { clusterId } = run.host.cluster
    if (clusterId === undefined || !isLeading(run)) return
    this.#ledAt.set(clusterId, this.#simulation.world.now)
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'rejoining') return this.#check(run, notice)
    if (notice.type !== 'configuration') return
    const { foundingId } = notice.configuration
    const from = this.#clusterOf.get(run.id) ?? foundingId
    this.#clusterOf.set(run.id, foundingId)
    if (from === foundingId || epochOf(notice.configuration) === 1) return
    if (!this.#recoveries.has(foundingId)) this.#recoveries.set(foundingId, recoveryAt(run, from))
  }

  #check(run: ProcessRun, notice: Rejoining): void {
    const { world, plan, peers } = this.#simulation
    const { cause, request } = notice
    const peer = peers.find((one) => one.run === run) as SimulatedPeer
    const times = [...this.#ledAt].filter(([id]) => id === (request.joins ?? id))
    const isLed = times.some(([, at]) => world.now - at < plan.timing.sessionTimeoutMs)
    const text = `${run.name} sets its data aside as ${cause}`
    this.#setAside.add(run.id)
    if (!isLed) this.#simulation.report('R1', `${text}, but no leader has a majority`)
    if (!this.#isJustified(peer, notice)) this.#simulation.report('R1', `${text}, which is untrue`)
  }

  #isJustified(
    peer: SimulatedPeer,
    { cause, request: { leaves, joins = '' } }: Rejoining,
  ): boolean {
    const recovery = this.#recoveryOf(joins, leaves)
    switch (cause) {
      case 'damaged':
        return peer.isDamaged
      case 'recovered':
        return recovery !== undefined && contains(recovery, peer.restoredState().log.last)
      case 'kept':
        return recovery !== undefined && this.#simulation.keptClusters.has(joins)
      case 'old-image':
        return peer.isOldImage
      case 'diverged':
        // `Outvoted` checks the majority.
        return this.#simulation.peers.some((one) => one.hasUnsoundDisk)
      default:
        // `Yields` judges a mistaken first start.
        return true
    }
  }

  /** The recovery with which the history of `cluster` parted from that of `ancestor`, if it did. */
  #recoveryOf(cluster: string, ancestor: string | undefined): Recovery | undefined {
    const recovery = this.#recoveries.get(cluster)
    if (recovery === undefined || recovery.from === ancestor) return recovery
    return this.#recoveryOf(recovery.from, ancestor)
  }
}

function recoveryAt(run: ProcessRun, from: string): Recovery {
  const { log } = run.host.cluster.state
  const terms = new Map<number, Term>()
  // The last entry is the recovery itself.
  for (let index = log.first; index < log.last.index; index++)
    terms.set(index, log.term(index) ?? 0)
  return { from, base: { index: log.first - 1, term: log.term(log.first - 1) ?? 0 }, terms }
}

function contains({ base, terms }: Recovery, { term, index }: Position): boolean {
  return index <= base.index ? term <= base.term : terms.get(index) === term
}
