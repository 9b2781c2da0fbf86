/** Looks for a run in which the checkers report a mutation as its row expects. */
import type { Invariant } from '../../src/checkers/invariants.ts'
import { runSeed } from '../../src/run-seed.ts'
import type { Scenario } from '../../src/scenarios/scenario.ts'
import { Script, ScriptError } from '../../src/scenarios/script.ts'
import { type Mutation, voters } from './mutation.ts'

/** A bug that shows in one run of five escapes this many runs about once in 650,000 searches. */
const budget = 60

export interface Failure {
  /** An invariant, `fatal` for a peer's assertion, `script` for a scenario's, or `thrown`. */
  readonly by: string
  readonly text: string
}

export interface Search {
  /** The first seed that shows the bug. */
  readonly seed: number | undefined
  /** What each earlier seed showed instead. */
  readonly misses: readonly string[]
}

export function search(row: Mutation): Search {
  const misses: string[] = []
  for (let seed = 1; seed <= budget; seed++) {
    const miss = tryRun(row, seed)
    if (miss === undefined) return { seed, misses }
    misses.push(miss)
  }
  return { seed: undefined, misses }
}

/**
 * Repeats one run, each time without the checkers that have reported so far. Returns undefined if
 * the row's checker reports first, and then exactly those of `alsoSeenBy`. Otherwise it returns the
 * checkers that reported.
 */
function tryRun(row: Mutation, seed: number): string | undefined {
  const { invariant, alsoSeenBy = [] } = row
  const reported: Invariant[] = []
  for (;;) {
    const failure = run(row, seed, reported)
    // A scenario's own assertions are not checkers, and the bug may well break them too.
    if (failure === undefined || failure.by === 'script') break
    const next = (reported.length === 0 ? [invariant] : alsoSeenBy).find((it) => it === failure.by)
    if (next === undefined) return [...reported, failure.by].join('+')
    reported.push(next)
  }
  return reported.length === 1 + alsoSeenBy.length ? undefined : reported.join('+') || 'none'
}

/** Runs the row's scenario or plan until the first failure. */
export function run(
  row: Mutation,
  seed: number,
  without: readonly Invariant[],
): Failure | undefined {
  try {
    if (row.scenario !== undefined) return runScript(row.scenario, seed, without)
    // Most checkers are off during the closing phases, so only a row that asks for one gets it.
    // The rows' fault rates are chosen for the times of `lan`.
    const usual = {
      scalesUpDuringStall: false,
      slowSyncMs: undefined,
      restoresDisks: false,
      replacesMachines: false,
      presets: 'lan',
    } as const
    const plan = {
      ...voters(3),
      ...usual,
      hasExits: false,
      hasLifelines: false,
      isOnLan: false,
      queueShare: 0,
      ...row.plan,
    }
    const kind = plan.auto ? 'auto' : plan.zookeeper ? 'zookeeper' : 'classic'
    const { broken } = runSeed(seed, { kind, plan, without })
    return broken && { by: broken.invariant, text: broken.text }
  } catch (error) {
    // Some mutations make requests that the simulated world rejects by throwing.
    return { by: 'thrown', text: String(error) }
  }
}

function runScript(
  scenario: Scenario,
  seed: number,
  without: readonly Invariant[],
): Failure | undefined {
  let script: Script | undefined
  try {
    scenario.run((setting) => {
      script = new Script({ ...setting, seed, without: [...without, ...(setting?.without ?? [])] })
      return script
    })
    const broken = script?.simulation.broken
    return broken && { by: broken.invariant, text: broken.text }
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error
    return { by: script?.simulation.broken?.invariant ?? 'script', text: error.message }
  }
}
