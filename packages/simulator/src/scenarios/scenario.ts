/** A scripted scenario, and how to run one. */
import { Script, ScriptError, type Setting } from './script.ts'

export interface Scenario {
  /** The title of its test. With hyphens for spaces, it is also the argument of `--scenario`. */
  readonly name: string
  readonly run: (begin: (setting?: Setting) => Script) => void
}

/** Returns the name in the form that `--scenario` takes. */
export function slugOf({ name }: Scenario): string {
  return name.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-')
}

export interface Failure {
  /** `broken`: a checker reported. `missed`: only a wait or a check of the script failed. */
  readonly kind: 'broken' | 'missed'
  readonly text: string
}

type Options = Pick<Setting, 'write' | 'algorithm' | 'seed'>

/** Runs a scenario and returns why it failed, or undefined. The default algorithm is bully. */
export function runScenario(scenario: Scenario, options: Options = {}): string | undefined {
  return judgeScenario(scenario, options)?.text
}

/**
 * Runs a scenario and returns how it failed, or undefined. The seeds that a script names move with
 * `seed`: a script's seed 3 is 3 by default, and 52 with seed 50.
 */
export function judgeScenario(
  scenario: Scenario,
  { write, algorithm = 'bully', seed = 1 }: Options = {},
): Failure | undefined {
  const scripts: Script[] = []
  const begin = (setting: Setting = {}) => {
    const moved = ((setting.seed ?? 1) + seed - 1) >>> 0
    const script = new Script({ write, algorithm, ...setting, seed: moved })
    scripts.push(script)
    return script
  }
  let missed: Failure | undefined
  try {
    scenario.run(begin)
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error
    missed = { kind: 'missed', text: error.message }
  }
  // A checker may report during the last step, after which nothing throws.
  const broken = scripts.findLast(({ simulation }) => simulation.broken)?.simulation.broken
  return broken ? { kind: 'broken', text: `${broken.invariant}: ${broken.text}` } : missed
}
