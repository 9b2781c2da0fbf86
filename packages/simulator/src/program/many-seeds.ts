/** Runs many seeds, optionally on several threads, and summarizes the results. */
import process from 'node:process'
import type { Invariant } from '../checkers/invariants.ts'
import type { Recovery } from '../checkers/raft/liveness.ts'
import { bounds } from '../faults/plan.ts'
import { Coverage, requiredMarks, seedsForCoverage } from '../observe/coverage.ts'
import { type Outcome, type Thrown, trySeed } from '../run-seed.ts'
import { failedSeedsFile, keepIfFailed } from './failed-seeds.ts'
import { runOnThreads } from './threads.ts'

type Report = Outcome | Thrown

export interface ManySeeds {
  readonly start: number
  readonly seeds: number
  readonly jobs: number
  /** Disables the checkers of these invariants. */
  readonly without?: readonly Invariant[] | undefined
}

/** Keeps the seeds that fail. Returns true if every invariant held and every required counter was hit. */
export async function runMany(request: ManySeeds): Promise<boolean> {
  const { start, seeds, jobs, without } = request
  console.log(
    `Seeds ${start} to ${start + seeds - 1}, ${jobs} at a time${without === undefined ? '' : `, without ${without.join(' ')}`}.`,
  )
  const summary = new Summary(seeds)
  await runSeeds(request, (report) => {
    summary.add(report)
    keepIfFailed(report)
  })
  return summary.conclude()
}

/** Runs the seeds and passes each report to `add` as soon as it is ready, in any order. */
export async function runSeeds(request: ManySeeds, add: (report: Report) => void): Promise<void> {
  const { jobs, without } = request
  const program = new URL('./seed-thread.ts', import.meta.url)
  if (jobs > 1)
    return runOnThreads({ program, jobs, workerData: { without } }, seedsOf(request), add)
  for (const seed of seedsOf(request)) add(trySeed(seed, { without }))
}

function* seedsOf({ start, seeds }: ManySeeds): Generator<number> {
  for (let i = 0; i < seeds; i++) yield start + i
}

class Summary {
  readonly #seeds: number
  readonly #coverage = new Coverage()
  readonly #failures: { readonly seed: number; readonly invariant: string }[] = []
  readonly #worst = new Map<keyof Recovery, { readonly ms: number; readonly seed: number }>()
  #done = 0
  #operations = 0
  #simulatedMs = 0

  constructor(seeds: number) {
    this.#seeds = seeds
  }

  add(report: Report): void {
    this.#done++
    if ('thrown' in report) this.#fail(report.seed, 'thrown', report.thrown)
    else this.#addOutcome(report)
    const isTime = this.#done % 50 === 0 || this.#done === this.#seeds
    if (process.stdout.isTTY) process.stdout.write(`\r${this.#progress()}`)
    else if (isTime) console.log(this.#progress())
  }

  conclude(): boolean {
    if (process.stdout.isTTY) console.log()
    console.log(`\nFaults and counters:\n${this.#coverage.table()}\n`)
    const hours = (this.#simulatedMs / 3_600_000).toFixed(2)
    console.log(`${this.#seeds} seeds, ${this.#operations} operations, ${hours} simulated hours.`)
    console.log(this.#recovery())
    const missing = this.#seeds >= seedsForCoverage ? this.#coverage.missing() : []
    if (missing.length > 0) {
      console.log(`Never hit, of ${requiredMarks.length} required counters: ${missing.join(', ')}.`)
    }
    if (this.#failures.length === 0) {
      console.log('Every invariant held.')
      return missing.length === 0
    }
    for (const [invariant, failures] of Map.groupBy(this.#failures, (one) => one.invariant)) {
      const seeds = failures.map(({ seed }) => seed).sort((a, b) => a - b)
      console.log(`Broken: ${invariant} in seeds ${seeds.join(', ')}.`)
    }
    console.log(`These seeds are now in ${failedSeedsFile}. Make each a scenario.`)
    return false
  }

  #addOutcome({ seed, broken, operations, simulatedMs, marks, recovery }: Outcome): void {
    this.#operations += operations
    this.#simulatedMs += simulatedMs
    this.#coverage.add(marks)
    if (broken !== undefined) {
      return this.#fail(seed, broken.invariant, `at ${broken.at.toFixed(1)} ms: ${broken.text}`)
    }
    for (const what of ['leaderlessMs', 'operationMs'] as const) {
      const ms = recovery[what]
      if (ms > (this.#worst.get(what)?.ms ?? -1)) this.#worst.set(what, { ms, seed })
    }
  }

  #fail(seed: number, invariant: string, text: string): void {
    this.#failures.push({ seed, invariant })
    console.log(`seed ${seed}: ${invariant} ${text}`)
  }

  /** V1: describes the slowest recovery of any seed. */
  #recovery(): string {
    const worst = (what: keyof Recovery) => {
      const { ms, seed } = this.#worst.get(what) ?? {}
      return ms === undefined ? 'unknown' : `${ms.toFixed(0)} ms (seed ${seed})`
    }
    const operation = `the slowest operation took ${worst('operationMs')}, and the usual bound is ${bounds.operationMs} ms`
    return `After the faults there was no leader for at most ${worst('leaderlessMs')}; ${operation}.`
  }

  #progress(): string {
    return `${this.#done} of ${this.#seeds} seeds, ${this.#failures.length} failed`
  }
}
