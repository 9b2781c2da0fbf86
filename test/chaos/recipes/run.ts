/**
 * Five processes use all recipes at once while they, usually the election's leader, are stopped,
 * killed, blocked and cut off. `checker.ts` checks their reports.
 */

import { until } from '@quorate/test-support/until'
import type { Actor } from '../actor.ts'
import { FaultInjector, type FaultKind } from '../faults.ts'
import { Fleet } from '../fleet.ts'
import { problemsOf } from './checker.ts'
import { type Fact, type Log, type Recipe, type Report, recipes, type View } from './fact.ts'

const program = new URL('worker.ts', import.meta.url)
const withinMs = 60_000
/** How often to check whether every sabotage has been detected. */
const lookEveryMs = 250

export interface RunOptions {
  readonly seconds: number
  /** Which faults come first, one after the other. @default each kind once */
  readonly first?: readonly FaultKind[]
  /** The maximum length of a stop. @default 30000 */
  readonly maxStopMs?: number
  /** Sabotages every recipe, and ends once all of that is detected. @default false */
  readonly isSabotaged?: boolean
}

export async function runRecipeChaos(options: RunOptions): Promise<Log> {
  const run = new Run(options)
  await using fleet = await Fleet.gather({
    name: 'recipe-chaos',
    program,
    sabotage: options.isSabotaged ? 'all' : undefined,
    report: (worker: Actor<Report>, reported: Report) => run.onReported(worker, reported),
  })
  return await run.toEnd(fleet)
}

class Run {
  readonly #options: RunOptions
  readonly #facts = new Map<string, Fact>()
  readonly #rested = new Set<string>()
  readonly #views = new Map<string, View>()
  /** Which recipes have served which process since the last fault. */
  readonly #served = new Set<string>()
  #leader: Actor<Report> | undefined
  #lookedAt = 0
  #hasNoticed = false

  constructor(options: RunOptions) {
    this.#options = options
  }

  async toEnd(fleet: Fleet<Report>): Promise<Log> {
    const { hindrance: unsupported, actors } = fleet
    if (unsupported !== undefined) console.log(`        without network partitions: ${unsupported}`)
    const { isSabotaged = false, seconds } = this.#options
    const injector = new FaultInjector(fleet, {
      ...this.#options,
      holder: () => this.#leader,
      isEnough: () => isSabotaged && this.#allNoticed,
    })
    await this.#until(
      () => 'all are listed',
      () => this.#sees(actors),
    )
    await injector.run(this.#options.first ?? injector.kinds, seconds)
    if (isSabotaged) {
      const what = () => `noticed, all but ${this.#unnoticed().join(', ')}`
      await this.#until(what, () => this.#allNoticed)
    } else {
      await this.#comesToRest(actors)
      await fleet.stop()
    }
    return { facts: [...this.#facts.values()], faults: injector.met, hindrance: unsupported }
  }

  onReported(worker: Actor<Report>, reported: Report): void {
    if (reported.type === 'rested') {
      this.#rested.add(worker.name)
      return
    }
    this.#facts.set(reported.id, reported)
    if (reported.type === 'view') this.#views.set(worker.name, reported)
    if (reported.type === 'hold' && reported.recipe === 'election') this.#leader = worker
    const isServed =
      reported.type === 'call' ? reported.outcome === 'done' : reported.type === 'hold'
    if (isServed) this.#served.add(`${worker.name} ${(reported as { recipe: Recipe }).recipe}`)
    // The scheduler runs on only one process.
    if (reported.type === 'ran') this.#served.add(reported.recipe)
  }

  /**
   * Waits until every recipe serves every process again, then ends the work and collects totals.
   */
  async #comesToRest(actors: readonly Actor<Report>[]): Promise<void> {
    this.#served.clear()
    const missing = () => this.#unserved(actors)
    await this.#until(
      () => `served again: all but ${missing().join(', ')}`,
      () => missing().length === 0,
    )
    await this.#until(
      () =>
        `listed: ${actors.map((it) => it.run)}; seen: ${JSON.stringify([...this.#views.values()])}`,
      () => this.#sees(actors),
    )
    for (const actor of actors) actor.order({ type: 'rest' })
    await this.#until(
      () => `at rest: ${[...this.#rested]}`,
      () => this.#rested.size === actors.length,
    )
    for (const actor of actors) actor.order({ type: 'sum' })
    const sums = () => actors.filter(({ name }) => this.#facts.has(`${name}.sum`))
    await this.#until(
      () => `told: ${sums().map(({ name }) => name)}`,
      () => sums().length === actors.length,
    )
  }

  #unserved(actors: readonly Actor<Report>[]): string[] {
    const each = recipes.filter((recipe) => recipe !== 'services' && recipe !== 'scheduler')
    const pairs = actors.flatMap(({ name }) => each.map((recipe) => `${name} ${recipe}`))
    return [...pairs, 'scheduler'].filter((one) => !this.#served.has(one))
  }

  /** Whether every process lists exactly the latest run of every process. */
  #sees(actors: readonly Actor<Report>[]): boolean {
    const wanted = actors.map(({ name, run: processRun }) => `${name}.${processRun}`).join()
    return actors.every(({ name }) => this.#views.get(name)?.instances.toSorted().join() === wanted)
  }

  #unnoticed(): string[] {
    const problems = problemsOf([...this.#facts.values()])
    return recipes.filter((recipe) => problems[recipe].length === 0)
  }

  get #allNoticed(): boolean {
    if (!this.#hasNoticed && performance.now() - this.#lookedAt > lookEveryMs) {
      this.#hasNoticed = this.#unnoticed().length === 0
      this.#lookedAt = performance.now()
    }
    return this.#hasNoticed
  }

  async #until(what: () => string, holds: () => boolean): Promise<void> {
    try {
      await until('', holds, withinMs)
    } catch {
      throw new Error(`not within ${withinMs} ms: ${what()}`)
    }
  }
}
