/**
 * Runs one row in a separate process, because mutated code stays loaded. Given a name, a count and
 * seeds, it tries the seeds in order until that many show the violation. Given `--clean` and
 * `name=seed` pairs, it only runs each seed. It prints one line of JSON per seed.
 */
import process from 'node:process'
import type { Invariant } from '../../src/checkers/invariants.ts'
import { runSeed } from '../../src/run-seed.ts'
import type { Mutation } from './mutation.ts'
import { mutations } from './tables/all.ts'
import { isShown, type Seen, type Verdict } from './verdict.ts'

const [first = '', ...rest] = process.argv.slice(2)
if (first === '--clean') for (const world of rest) runClean(world)
else trySeeds(rowOf(first), Number(rest[0]), rest.slice(1).map(Number))

function trySeeds(row: Mutation, wanted: number, seeds: readonly number[]): void {
  let shown = 0
  for (const seed of seeds) {
    const seen = run(row, seed)
    const otherwise = seen?.invariant === row.invariant ? seenByOthers(row, seed) : []
    const verdict: Verdict = { seed, seen, otherwise }
    console.log(JSON.stringify(verdict))
    if (isShown(row, verdict) && ++shown === wanted) return
  }
}

/** Disables checkers in turn until none reports, or one that the row does not name does. */
function seenByOthers(row: Mutation, seed: number): Seen[] {
  const without: Invariant[] = [row.invariant]
  const others: Seen[] = []
  for (;;) {
    const seen = run(row, seed, without)
    if (seen === null) return others
    others.push(seen)
    const known = row.alsoSeenBy?.find((invariant) => invariant === seen.invariant)
    if (known === undefined) return others
    without.push(known)
  }
}

function runClean(world: string): void {
  const [name = '', number] = world.split('=')
  const seed = Number(number)
  const verdict: Verdict = { seed, seen: run(rowOf(name), seed), otherwise: [] }
  console.log(JSON.stringify(verdict))
}

function run(
  { plan = {} }: Mutation,
  seed: number,
  without: readonly Invariant[] = [],
): Seen | null {
  try {
    // Most checkers are off during the scale-up, so only a row that asks for it gets one.
    const { broken } = runSeed(seed, {
      plan: { scalesUpDuringStall: false, slowSyncMs: undefined, ...plan },
      without,
    })
    return broken === undefined ? null : { invariant: broken.law, text: broken.text }
  } catch (error) {
    // Some mutations make requests that the simulated world rejects by throwing.
    return { invariant: 'thrown', text: String(error) }
  }
}

function rowOf(name: string): Mutation {
  const row = mutations.find((mutation) => mutation.name === name)
  if (row === undefined) throw new Error(`no mutation is called ${JSON.stringify(name)}`)
  return row
}
