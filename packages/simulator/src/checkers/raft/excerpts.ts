/** L3 for excerpts: all copies at one revision have the same keys in the folder that an excerpt shows. */
import type { Observer } from '../../observe/observer.ts'
import type { ProcessRun } from '../../process-run.ts'
import type { Simulation } from '../../simulation.ts'
import { textOf } from '../../workload/history.ts'

export class Excerpts implements Observer {
  /** How many revisions were seen both in an excerpt and in a whole copy. */
  compared = 0
  readonly #simulation: Simulation
  readonly #folder: string
  readonly #seen = { whole: new Map<number, string>(), excerpt: new Map<number, string>() }

  constructor(simulation: Simulation, folder: string) {
    this.#simulation = simulation
    this.#folder = folder
  }

  readonly onStep = (run: ProcessRun): void => {
    const { tree, isExcerpt } = run.host.cluster.state.replica
    const { whole, excerpt } = this.#seen
    const [own, other] = isExcerpt ? [excerpt, whole] : [whole, excerpt]
    if (own.has(tree.revision)) return
    const keys = [...tree.childPaths(this.#folder)].flatMap((path) => tree.get(path) ?? [])
    const shown = keys
      .map(({ path, revision, owner, value }) => [path, revision, owner, textOf(value)].join(' '))
      .sort()
      .join(', ')
    own.set(tree.revision, shown)
    const known = other.get(tree.revision)
    if (known === undefined) return
    this.compared++
    if (known === shown) return
    const text = `${run.name} shows [${shown}] at revision ${tree.revision}, and another copy [${known}]`
    this.#simulation.report('L3', text)
  }
}
