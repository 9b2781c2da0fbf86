/**
 * Times a crash so that it tears a write. A crash at a random time rarely does, because a disk is
 * mostly idle and most writes are a single record.
 */
import type { StorageRecord } from '@quorate/kernel'
import type { Observer } from '../observe/observer.ts'
import type { SimulatedPeer } from '../peer.ts'
import type { ProcessRun } from '../process-run.ts'
import type { Simulation } from '../simulation.ts'

export class Tearing implements Observer {
  readonly #simulation: Simulation
  readonly #crash: (peer: SimulatedPeer) => void
  #awaited: 'any' | 'more-than-entries' | undefined

  constructor(simulation: Simulation, crash: (peer: SimulatedPeer) => void) {
    this.#simulation = simulation
    this.#crash = crash
  }

  /**
   * Targets the next multi-record write on any peer, usually one with a vote, snapshot or
   * compaction.
   */
  arm(): void {
    this.#awaited = this.#simulation.world.chance(0.3) ? 'any' : 'more-than-entries'
  }

  readonly onRecords = (run: ProcessRun, records: readonly StorageRecord[], isDurable: boolean) => {
    if (this.#awaited === undefined || isDurable || records.length < 2) return
    if (this.#awaited !== 'any' && records.every(({ type }) => type === 'entry')) return
    this.#awaited = undefined
    const { world, peers } = this.#simulation
    // Crash before even the fastest disk finishes.
    world.after(0.04, () => {
      const peer = peers.find((one) => one.run === run)
      if (peer !== undefined) this.#crash(peer)
    })
  }
}
