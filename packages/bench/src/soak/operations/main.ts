/**
 * Plays random histories of starts, stops, kills, drains and a lagging list with real processes:
 * `npm run soak:operations [-- --histories 8 --departures 8 --seed 1 --verbose]`.
 *
 * Each history has the next seed, which fixes its steps but not their times. The run exits with 1 after
 * a lost majority, a late `ready()`, a second cluster or a lost write, and with 2 if it cannot run here.
 */
import { loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { installedProgram } from '@quorate/tools/built-program'
import { machine } from '../../harness/machine.ts'
import { drawHistory } from './history.ts'
import { Play } from './play.ts'

const { histories, departures, firstSeed, isVerbose } = readArguments()
if (process.platform !== 'linux') refuse('The soak needs the loopback addresses of Linux.')

const program = await installedProgram(new URL('replica.ts', import.meta.url))
console.log(machine)
let failures = 0
for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
  if (!(await passes(seed))) failures++
}
console.log(`${histories - failures} of ${histories} histories kept the promise`)
process.exit(failures === 0 ? 0 : 1)

async function passes(seed: number): Promise<boolean> {
  const history = drawHistory(seed, departures)
  const startedAt = monotonicMs()
  const lines: string[] = []
  const play = new Play(program, history, (text) => {
    const line = `${seconds(monotonicMs() - startedAt).padStart(9)}  ${text}`
    if (isVerbose) console.log(line)
    else lines.push(line)
  })
  const problem = await play.run().catch((error: Error) => error.message)
  const { written, newVoters, longestGapMs, longestReadyMs } = play.judge
  if (problem !== undefined) for (const line of lines) console.log(line)
  console.log(
    `seed ${seed}, ${history.bootstrap}, ${history.voters} voters: ${written.length} writes, ${newVoters} new voters, at most ${seconds(longestGapMs)} without a write and ${seconds(longestReadyMs)} until ready(), load ${loadavg()[0]?.toFixed(1)}`,
  )
  if (problem === undefined) return true
  console.log(
    `FAILED: ${problem}; repeat with --seed ${seed} --histories 1 --departures ${departures}`,
  )
  return false
}

function readArguments() {
  const usage = 'npm run soak:operations -- [--histories 8] [--departures 8] [--seed 1] [--verbose]'
  try {
    const { values } = parseArgs({
      options: {
        histories: { type: 'string', default: '8' },
        departures: { type: 'string', default: '8' },
        seed: { type: 'string', default: '1' },
        verbose: { type: 'boolean', default: false },
      },
    })
    const whole = (name: 'histories' | 'departures' | 'seed', most: number) => {
      const value = Number(values[name])
      if (Number.isInteger(value) && value >= 1 && value <= most) return value
      throw new Error(`--${name} ${values[name]}: expected a whole number from 1 to ${most}`)
    }
    return {
      histories: whole('histories', 1_000),
      departures: whole('departures', 100),
      firstSeed: whole('seed', 2 ** 31),
      isVerbose: values.verbose,
    }
  } catch (error) {
    refuse(`${(error as Error).message}\n${usage}`)
  }
}

function seconds(ms: number): string {
  return `${(ms / 1_000).toFixed(1)} s`
}

function refuse(why: string): never {
  console.error(why)
  process.exit(2)
}
