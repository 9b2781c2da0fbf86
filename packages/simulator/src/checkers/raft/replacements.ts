/**
 * V5: an operator who replaces one machine at a time, and waits for each `ready()`, keeps the majority.
 * After a scale-down, only the voters that the list has dropped lose their votes.
 */

import { majority, type PeerId, safetyPeriodOf } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { chronySlew } from '../../world/clock.ts'
import { maxTurnMs } from '../../world/process.ts'

/** How long `ready()` may take with a small store, unless three safety periods are longer. */
const readyMs = 15_000

/** A replica that copies keys without end must still break V5. */
const maxDeletionMs = 300_000

/** Whether the peer's `ready()` would resolve. */
export function isReady({ run }: SimulatedPeer): boolean {
  return run?.host.cluster.isReady === true
}

export class Replacements {
  readonly #simulation: Simulation
  /** The size of each run's tree at the last look, and the sum of its increases. */
  readonly #copies = new WeakMap<ProcessRun, { size: number; keys: number }>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  /** The voters in the most recent log of a running peer. */
  get voters(): readonly PeerId[] {
    const states = this.#simulation.runs().map(({ host }) => host.cluster.state)
    states.sort(
      ({ log: a }, { log: b }) => b.last.term - a.last.term || b.last.index - a.last.index,
    )
    return states[0]?.configuration?.voters ?? []
  }

  get periodMs(): number {
    const timings = this.#simulation.runs().map(({ host }) => host.cluster.settings.timing)
    return Math.max(...timings.map(safetyPeriodOf))
  }

  /** How many more voters may stop. It is negative without a majority. */
  get tolerance(): number {
    const { voters } = this
    const running = this.#simulation.runs().filter(({ id }) => voters.includes(id))
    return running.length - majority(voters.length)
  }

  /** Called when the operator has stopped a machine. */
  checkMajority({ name }: SimulatedPeer): void {
    if (this.tolerance >= 0) return
    this.#simulation.report(
      'V5',
      `every new replica was ready, but ${name} took the majority with it`,
    )
  }

  /**
   * Records the size of the run's tree, and returns the time to find and delete all keys that it has
   * copied. V5 counts from catching up, which is slow if a plan deletes one key per iteration.
   * Call this repeatedly while the run joins.
   */
  sampleDeletionMs(run: ProcessRun | undefined): number {
    if (run === undefined) return 0
    const { size } = run.host.cluster.state.tree
    const last = this.#copies.get(run) ?? { size: 0, keys: 0 }
    const keys = last.keys + Math.max(size - last.size, 0)
    this.#copies.set(run, { size, keys })
    return Math.min(
      (2 * keys * maxTurnMs) / this.#simulation.plan.deletedKeysPerTurn,
      maxDeletionMs,
    )
  }

  awaitReady(peer: SimulatedPeer): void {
    const { world } = this.#simulation
    const since = world.now
    const usualMs = Math.max(readyMs, 3 * this.periodMs)
    let joinedAfterMs = Number.POSITIVE_INFINITY
    const boundMs = () => usualMs + Math.min(joinedAfterMs, this.sampleDeletionMs(peer.run))
    const isOver = () => {
      if (peer.run?.host.isSessionHeld) joinedAfterMs = Math.min(joinedAfterMs, world.now - since)
      return isReady(peer) || world.now >= since + boundMs()
    }
    this.#simulation.until(isOver, Number.POSITIVE_INFINITY, 5)
    if (isReady(peer)) return
    const reason = peer.run?.host.cluster.voteWaitReason
    const text = `${peer.name} is not ready after ${boundMs().toFixed(0)} ms: ${reason}`
    this.#simulation.report('V5', text)
  }

  /** Whatever the disks do, `ready()` resolves within five safety periods of the last change of the voters. */
  awaitEndOfWait(peer: SimulatedPeer): void {
    const boundMs = 5 * this.periodMs
    for (let changes = 0; changes < this.#simulation.peers.length * 2; changes++) {
      const before = this.voters.join()
      const isOver = () => isReady(peer) || this.voters.join() !== before
      if (!this.#simulation.until(isOver, boundMs, 20) || isReady(peer)) break
    }
    const reason = peer.run?.host.cluster.voteWaitReason
    if (!isReady(peer)) this.#simulation.report('V5', `${peer.name} waits without end: ${reason}`)
  }

  /** Follows a scale-down to three or more replicas, in which `off` were switched off, and `delisted` of them delisted. */
  awaitScaleDown(off: readonly PeerId[], delisted: readonly PeerId[], lagMs: number): void {
    const simulation = this.#simulation
    const { periodMs } = this
    const lacks = (kept: readonly PeerId[]) => kept.some((id) => !this.voters.includes(id))
    // The leader measures this time, and its clock may be fast.
    const keptMs = (6 * periodMs) / (1 + chronySlew)
    if (simulation.until(() => lacks(off), keptMs))
      simulation.report('V5', 'a voter has lost its vote within six safety periods')
    // Membership must notice the deaths, and a slow reading must show the removal.
    const listed = off.filter((id) => !delisted.includes(id))
    if (simulation.until(() => lacks(listed), 2 * lagMs + readyMs))
      simulation.report('V5', 'a voter that is still listed has lost its vote')
    if (delisted.some((id) => this.voters.includes(id)))
      simulation.report('V5', 'a voter that is off and delisted keeps its vote')
  }
}
