/**
 * A4: within the bound of `AutoRun.expectHealing`, plus the time to copy and delete the keys, every
 * replica writes again, all in one cluster with one state. This checker is also the run's workload:
 * each peer writes its own key.
 */

import { isDeepStrictEqual } from 'node:util'
import type { ClusterNotice } from '@quorate/cluster'
import { never } from '@quorate/kernel'
import type { Observer } from '../../observe/observer.ts'
import type { SimulatedPeer } from '../../peer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { maxTurnMs } from '../../world/process.ts'

const writeEveryMs = 400

export class Healing implements Observer {
  operations = 0
  /** When a replica last declared one dead that the list has dropped. */
  declaredDeadAt = Number.NEGATIVE_INFINITY
  /** When a replica that was writing last stopped for another cluster. */
  gaveWayAt = Number.NEGATIVE_INFINITY
  /** Whether a process creates only ephemeral keys, as an application with nothing but locks does. */
  hasOnlyLocks: (run: ProcessRun) => boolean = () => false
  readonly #simulation: Simulation
  readonly #wroteAt = new Map<ProcessRun, number>()
  /** A peer whose own key does not fit a small store overwrites the key that was written last. */
  readonly #sharedPaths = new Map<ProcessRun, string>()
  #lastPath: string | undefined

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  readonly onStart = (run: ProcessRun): void => this.#writeSoon(run)

  readonly onNotice = (run: ProcessRun, notice: ClusterNotice): void => {
    if (notice.type === 'member' && notice.change === 'dead' && run.hasBootstrap) {
      const { list, world } = this.#simulation
      if (list?.droppedAt.has(notice.member.address)) this.declaredDeadAt = world.now
    }
    const isGivingUp = notice.type === 'mark' && notice.mark === 'auto-gave-up' && run.hasBootstrap
    const { now } = this.#simulation.world
    if (isGivingUp && now - (this.#wroteAt.get(run) ?? never) < 1_000) this.gaveWayAt = now
    // The orchestrator's own operations have negative ids.
    if (notice.type !== 'result' || notice.id < 0) return
    const { result } = notice
    const isFull = 'error' in result && result.error.code === 'store-full'
    if (result.ok) {
      this.#wroteAt.set(run, this.#simulation.world.now)
      this.#lastPath = this.#pathOf(run)
    } else if (isFull && this.#lastPath !== undefined) {
      this.#sharedPaths.set(run, this.#lastPath)
    }
    this.#writeSoon(run)
  }

  /**
   * Reports unless these replicas work as one cluster within `timeoutsMs` plus the time for their
   * keys. Returns how long they took. If they fail, `choose` may act as an operator, once.
   * `waitsEndAt` may give a later time, to which the time for the keys is added too.
   */
  expectWithin(
    timeoutsMs: number,
    replicas: Iterable<SimulatedPeer>,
    { choose, waitsEndAt = () => 0 }: { choose?: () => boolean; waitsEndAt?: () => number } = {},
  ): number {
    const { world } = this.#simulation
    const since = world.now
    const started = [...replicas].flatMap((peer) => (peer.run ? { peer, run: peer.run } : []))
    // A replica of an earlier release restarts if the cluster refuses it. One that only stops still counts.
    const currentRuns = () => started.map(({ peer, run }) => peer.run ?? run)
    const problem = () => {
      const runs = currentRuns()
      const idle = runs.find(
        (run) => (this.#wroteAt.get(run) ?? 0) < Math.max(since, world.now - 1_000),
      )
      if (idle !== undefined) return `${idle.name} does not write (${idle.host.cluster.waitReason})`
      const clusters = new Set(runs.map(({ host }) => host.cluster.clusterId))
      return clusters.size > 1 ? `the replicas are in ${clusters.size} clusters` : undefined
    }
    let keys = 0
    const boundMs = () => {
      // A replica that was paused may still add keys, and the count falls as they are deleted.
      keys = Math.max(keys, ...currentRuns().map(({ host }) => host.cluster.state.tree.size))
      return Math.max(timeoutsMs, waitsEndAt() - since) + this.#keysMs(keys)
    }
    const isOver = () => world.now >= since + boundMs() || problem() === undefined
    this.#simulation.until(isOver, Number.POSITIVE_INFINITY)
    if (problem() !== undefined && choose?.() === true)
      return this.expectWithin(timeoutsMs, replicas, { waitsEndAt })
    const text = problem() ?? this.#difference(currentRuns())
    if (text !== undefined)
      this.#simulation.report('A4', `after ${boundMs().toFixed(0)} ms, ${text}`)
    return world.now - since
  }

  /**
   * Four steps follow each other. The recovering replica deletes the keys of the old sessions, and
   * writes a snapshot that may still contain them. Then the others read it, and delete them too.
   */
  #keysMs(keys: number): number {
    const { keysPerTurn, deletedKeysPerTurn } = this.#simulation.plan
    return 2 * (keys / deletedKeysPerTurn + keys / keysPerTurn) * maxTurnMs
  }

  #difference(runs: readonly ProcessRun[]): string | undefined {
    const digests = new Map<number, Uint8Array>()
    for (const { name, host } of runs) {
      const { state } = host.cluster
      const digest = state.digest()
      if (!isDeepStrictEqual(digests.get(state.appliedIndex) ?? digest, digest))
        return `${name} has another state`
      digests.set(state.appliedIndex, digest)
    }
    return undefined
  }

  #pathOf(run: ProcessRun): string {
    return this.#sharedPaths.get(run) ?? `/${run.name}`
  }

  #writeSoon(run: ProcessRun): void {
    const { process, host } = run
    const { world } = this.#simulation
    const write = () => {
      const id = ++this.operations
      const path = this.#pathOf(run)
      const value = Uint8Array.of(id % 256)
      const operation = this.hasOnlyLocks(run)
        ? ({ type: 'create', path: `/locks/${id}`, value, ephemeral: true } as const)
        : ({ type: 'set', path, value } as const)
      host.dispatch({ type: 'operate', operations: [{ id, operation }] })
    }
    world.after(world.between(1, writeEveryMs), () => process.arrive('stream', write))
  }
}
