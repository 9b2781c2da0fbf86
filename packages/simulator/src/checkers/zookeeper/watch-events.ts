/**
 * Z2: a watch fires once, after the reply that set it and before any reply that shows the change. That
 * holds for a whole session, also when it moves to another peer.
 */
import type { Simulation } from '../../simulation.ts'

export class WatchEvents {
  readonly #simulation: Simulation
  /** The version that each watched node had when its watch was set. */
  readonly #watched = new Map<string, number>()

  constructor(simulation: Simulation) {
    this.#simulation = simulation
  }

  get paths(): string[] {
    return [...this.#watched.keys()]
  }

  onEvent(path: string): void {
    if (!this.#watched.delete(path))
      this.#simulation.report('Z2', `${path}: an event without a watch`)
  }

  onRead(path: string, version: number, setsWatch: boolean): void {
    const watched = this.#watched.get(path) ?? version
    if (version > watched) {
      this.#simulation.report(
        'Z2',
        `${path}: version ${version} came before the event that ends ${watched}`,
      )
    }
    if (setsWatch) this.#watched.set(path, watched)
  }
}
