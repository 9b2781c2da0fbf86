/** The simulator's command line: `npm run sim -- --help`. */
import process from 'node:process'
import type { Invariant } from './checkers/invariants.ts'
import { parseRequest, type Request, usage } from './program/arguments.ts'
import { failedSeedsFile, keepIfFailed } from './program/failed-seeds.ts'
import { runManyScenarios } from './program/many-scenarios.ts'
import { runMany } from './program/many-seeds.ts'
import { type Outcome, trySeed } from './run-seed.ts'
import { scenarios } from './scenarios/all.ts'
import { runScenario, slugOf } from './scenarios/scenario.ts'

const header = `${'true time'.padStart(10)}  ${'peer'.padEnd(6)} ${'event'.padEnd(16)} detail`

process.exitCode = await main(process.argv.slice(2))

async function main(args: readonly string[]): Promise<number> {
  const request = parseRequest(args)
  switch (request.type) {
    case 'help':
      console.log(usage)
      return 0
    case 'mistake':
      console.error(`${request.text}. Try --help.`)
      return 2
    case 'many':
      return (await runMany(request)) ? 0 : 1
    case 'one':
      return runOne(request.seed, request.without)
    case 'scenario':
      return request.name === 'list' ? listScenarios() : runOneScenario(request)
    case 'scenarios':
      return runMatchingScenarios(request)
  }
}

function listScenarios(): number {
  for (const scenario of scenarios) console.log(slugOf(scenario))
  return 0
}

async function runMatchingScenarios(
  request: Extract<Request, { type: 'scenarios' }>,
): Promise<number> {
  const { name } = request
  const chosen = scenarios.filter((one) => name === 'all' || slugOf(one).startsWith(name))
  if (chosen.length > 0) return (await runManyScenarios(chosen, request)) ? 0 : 1
  console.error(`There is no scenario ${JSON.stringify(name)}. Try --scenario list.`)
  return 2
}

/** Runs one scenario. A unique prefix of its name is enough. */
function runOneScenario({
  name,
  algorithm = 'bully',
  seed = 1,
}: Extract<Request, { type: 'scenario' }>): number {
  const matching = scenarios.filter((scenario) => slugOf(scenario).startsWith(name))
  const exact = matching.find((scenario) => slugOf(scenario) === name)
  const scenario = exact ?? (matching.length === 1 ? matching[0] : undefined)
  if (scenario === undefined) {
    const problem = matching.length > 1 ? 'more than one' : 'no'
    console.error(`There is ${problem} scenario ${JSON.stringify(name)}. Try --scenario list.`)
    return 2
  }
  console.log(`Scenario ${slugOf(scenario)}, seed ${seed}.`)
  console.log(header)
  const write = (line: string) => console.log(line)
  const failure = runScenario(scenario, { write, algorithm, seed })
  console.log(failure === undefined ? 'Every invariant held.' : `Failed: ${failure}`)
  return failure === undefined ? 0 : 1
}

function runOne(seed: number, without: readonly Invariant[] | undefined): number {
  console.log(`Seed ${seed}${without === undefined ? '' : ` without ${without.join(' ')}`}.`)
  console.log(header)
  const report = trySeed(seed, { without, write: (line) => console.log(line) })
  if ('thrown' in report) console.log(`Thrown: ${report.thrown}`)
  else printOutcome(report)
  if (keepIfFailed(report) === undefined) return 0
  console.log(`This seed is now in ${failedSeedsFile}. Make it a scenario.`)
  return 1
}

function printOutcome({ broken, operations, digest }: Outcome): void {
  console.log(`Digest ${digest}, ${operations} operations.`)
  if (broken === undefined) console.log('Every invariant held.')
  else console.log(`Broken at ${broken.at.toFixed(1)} ms: ${broken.invariant}: ${broken.text}`)
}
