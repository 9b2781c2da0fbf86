/** Parses the command line, and explains invalid arguments. */
import { parseArgs } from 'node:util'
import type { Algorithm } from '@quorate/election'
import { type Invariant, invariants, isInvariant } from '../checkers/invariants.ts'

export type Request =
  | {
      readonly type: 'many'
      readonly start: number
      readonly seeds: number
      readonly jobs: number
      readonly without?: readonly Invariant[]
    }
  | { readonly type: 'one'; readonly seed: number; readonly without?: readonly Invariant[] }
  | {
      readonly type: 'scenario'
      readonly name: string
      readonly algorithm?: Algorithm
      readonly seed?: number
    }
  | {
      readonly type: 'scenarios'
      readonly name: string
      readonly algorithm?: Algorithm
      readonly start: number
      readonly seeds: number
      readonly jobs: number
    }
  | { readonly type: 'help' }
  | { readonly type: 'mistake'; readonly text: string }

type Seeds = Extract<Request, { type: 'one' | 'many' }>
type Mistake = Extract<Request, { type: 'mistake' }>

export const usage = `Runs Quorate in a simulated world; a seed decides everything that happens.

  --seeds N [--start S] [--jobs J]   runs N seeds from S (default 1) in J threads
  --seed N                           runs one seed and prints its trace
  --without INVARIANT                disables the checkers of an invariant; may be repeated
  --scenario NAME                    runs a scripted scenario and prints its trace; "list" lists them
  --scenario NAME --seed N           runs it on that seed instead of seed 1
  --scenario NAME --seeds N          runs every scenario whose name starts with NAME, or "all", on N
                                     seeds, and only lists a script that misses its timing
  --algorithm bully|ring             the scenario's election algorithm (default bully; with --seeds,
                                     ring on even seeds)
  --help                             prints this help

A seed that fails outside a scenario is added to packages/simulator/failed-seeds.json.
Exit code 0: every invariant held. 1: an invariant was violated. 2: invalid arguments.`

const maxSeed = 4_294_967_295
const maxJobs = 64

export function parseRequest(args: readonly string[]): Request {
  let values: Partial<Record<string, string | boolean>>
  let without: readonly string[]
  try {
    const parsed = parseArgs({
      args: [...args],
      options: {
        seeds: { type: 'string' },
        start: { type: 'string' },
        jobs: { type: 'string' },
        seed: { type: 'string' },
        without: { type: 'string', multiple: true },
        scenario: { type: 'string' },
        algorithm: { type: 'string' },
        help: { type: 'boolean' },
      },
    })
    ;({ without = [], ...values } = parsed.values)
  } catch (error) {
    return mistake(error instanceof Error ? error.message : String(error))
  }
  if (values.help === true) return { type: 'help' }
  if (values.seeds !== undefined && values.seed !== undefined) {
    return mistake('--seeds and --seed exclude each other')
  }
  const single = ['seed', 'scenario'].find((name) => values[name] !== undefined)
  const stray = ['start', 'jobs'].find((name) => values[name] !== undefined)
  if (values.seeds === undefined && single !== undefined && stray !== undefined) {
    return mistake(`--${stray} goes with --seeds, not with --${single}`)
  }
  if (values.scenario !== undefined) {
    if (without.length > 0) return mistake('--without goes with seeds, not with --scenario')
    return scenario(values)
  }
  if (values.algorithm !== undefined) {
    return mistake('--algorithm goes with --scenario: a seed picks its own algorithm')
  }
  const request = numbers(values)
  if (without.length === 0 || request.type === 'mistake') return request
  const unknownName = without.find((name) => !isInvariant(name))
  if (unknownName === undefined) return { ...request, without: without.filter(isInvariant) }
  return mistake(
    `--without must be one of ${invariants.join(' ')}, got ${JSON.stringify(unknownName)}`,
  )
}

function scenario(values: Partial<Record<string, string | boolean>>): Request {
  const { algorithm } = values
  if (algorithm !== undefined && algorithm !== 'bully' && algorithm !== 'ring') {
    return mistake(`--algorithm must be bully or ring, got ${JSON.stringify(algorithm)}`)
  }
  const name = String(values.scenario)
  const chosen = algorithm === undefined ? { name } : ({ name, algorithm } as const)
  const seeds = numbers(values)
  if (seeds.type === 'mistake') return seeds
  if (seeds.type === 'one') return { ...chosen, type: 'scenario', seed: seeds.seed }
  if (values.seeds === undefined) return { ...chosen, type: 'scenario' }
  return { ...seeds, ...chosen, type: 'scenarios' }
}

function numbers(values: Partial<Record<string, string | boolean>>): Seeds | Mistake {
  const read = (name: string, least: number, most: number, usual: number): number | string => {
    const given = values[name]
    if (given === undefined) return usual
    const number = /^\d+$/.test(String(given)) ? Number(given) : Number.NaN
    if (number >= least && number <= most) return number
    return `--${name} must be a whole number from ${least} to ${most}, got ${JSON.stringify(given)}`
  }
  const seed = read('seed', 0, maxSeed, -1)
  const seeds = read('seeds', 1, 10_000_000, 100)
  const start = read('start', 0, maxSeed, 1)
  const jobs = read('jobs', 1, maxJobs, 1)
  for (const value of [seed, seeds, start, jobs]) {
    if (typeof value === 'string') return mistake(value)
  }
  if (seed !== -1) return { type: 'one', seed: seed as number }
  return {
    type: 'many',
    seeds: seeds as number,
    start: start as number,
    jobs: jobs as number,
  }
}

function mistake(text: string): Mistake {
  return { type: 'mistake', text }
}
