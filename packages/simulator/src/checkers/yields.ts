/**
 * R2: a cluster yields only if it has never had a second device and has run for less than ten minutes,
 * and only to a cluster that has had several devices. A device counts once it has had a session.
 * With a lasting key, it yields only by an operator's choice.
 * R3: only a peer that has started from an old image holds back as one.
 */

import type { ClusterNotice } from '@quorate/cluster'
import type { Observer } from '../observe/observer.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'
import { chronySlew } from '../world/clock.ts'

const youngMs = 600_000

/** A peer counts its running time in intervals of this length, and a crash loses the current one. */
const intervalMs = 10_000

interface History {
  readonly devices: Set<string>
  /** For how long its devices had a session, at least as far as they can have stored it. */
  ranMs: number
}

export class Yields implements Observer {
  readonly #simulation: Simulation
  readonly #clusters = new Map<string | undefined, History>()
  readonly #withData = new Set<string | undefined>()
  readonly #sessions = new Map<ProcessRun, { readonly history: History; readonly at: number }>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStart = (run: ProcessRun): void => {
    if (run.host.isSessionHeld) this.#onSession(run)
  }

  readonly onEnd = (run: ProcessRun): void => {
    const { world } = this.#simulation
    const session = this.#sessions.get(run)
    this.#sessions.delete(run)
    if (session === undefined) return
    const ms = (world.now - session.at) * (1 - chronySlew)
    session.history.ranMs += Math.max(0, ms - intervalMs)
  }

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'applied') {
      // Only the keys at the top level are lasting ones here.
      if (notice.batch.changes.some(({ path }) => path.lastIndexOf('/') === 0))
        this.#withData.add(run.host.cluster.clusterId)
    } else if (notice.type === 'session') {
      this.onEnd(run)
      if (notice.status === 'opened') this.#onSession(run)
    } else if (notice.type === 'mark' && notice.mark === 'old-image-found') {
      if (this.#simulation.peers.some((peer) => peer.run === run && peer.isOldImage)) return
      this.#simulation.report('R3', `${run.name} holds back, but its disk is no old image`)
    } else if (notice.type === 'rejoining' && notice.cause === 'mistaken-first') {
      this.onEnd(run)
      const { leaves, joins } = notice.request
      const isChosen = this.#simulation.keptClusters.has(joins ?? '')
      const fault =
        this.#withData.has(leaves) && !isChosen
          ? 'its cluster has lasting keys'
          : faultOf(this.#historyOf(leaves), this.#historyOf(joins))
      if (fault !== undefined) this.#simulation.report('R2', `${run.name} yields, but ${fault}`)
    }
  }

  #onSession(run: ProcessRun): void {
    const history = this.#historyOf(run.host.cluster.clusterId)
    history.devices.add(run.name)
    this.#sessions.set(run, { history, at: this.#simulation.world.now })
  }

  #historyOf(cluster: string | undefined): History {
    const history = this.#clusters.get(cluster) ?? { devices: new Set(), ranMs: 0 }
    this.#clusters.set(cluster, history)
    return history
  }
}

function faultOf(own: History, other: History): string | undefined {
  if (own.devices.size > 1) return `its cluster has had ${[...own.devices].join(' and ')}`
  if (own.ranMs >= youngMs) return `its cluster has run for ${own.ranMs.toFixed(0)} ms`
  return other.devices.size > 1 ? undefined : 'the other cluster has had only one device'
}
