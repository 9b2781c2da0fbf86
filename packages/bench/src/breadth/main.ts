/** Times each feature at a usual size and at ten times that. It fails if cost outgrows the work. */
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { installedProgram } from '@quorate/tools/built-program'
import { withSources } from '../compare/report/bundled-sources.ts'
import { functionsOf } from '../compare/report/layers.ts'
import { Forked, scratchDirectory } from '../harness/child.ts'
import { machine } from '../harness/machine.ts'
import { argumentsOrExit } from '../harness/usage.ts'
import type { Reading } from './meter.ts'
import type { Message, Request, Setup } from './protocol.ts'
import type { Role, Scenario } from './scenario.ts'
import { chooseScenarios, scenarios } from './scenarios/all.ts'
import { flagsOf } from './verdict.ts'

type Process = Forked<Message, Request>

const names = scenarios.map(({ name }) => name).join(', ')
const usage = `npm run bench -- breadth [--rows NAME,…] [--profile]\nThe names are: ${names}`
const { chosen, isProfiled } = argumentsOrExit((args) => {
  const options = { rows: { type: 'string' }, profile: { type: 'boolean' } } as const
  const { values } = parseArgs({ args: [...args], options })
  return { chosen: chooseScenarios(values.rows), isProfiled: values.profile === true }
}, usage)

const stepLimitMs = 120_000
const roles: readonly Role[] = ['leader', 'app', 'other']
const program = await installedProgram(new URL('peer-process.ts', import.meta.url))
const flagged: string[] = []

console.log(`${machine}\n`)
console.log(
  '| Step | Usual size | CPU, ms | At 10× | Ratio | Work | Stall, ms | Time, ms | Flags |',
)
console.log('| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: | --- |')
for (const scenario of chosen) await measure(scenario)
console.log(`\n${flagged.length === 0 ? 'No step is flagged.' : `Flagged: ${flagged.join('; ')}`}`)
if (flagged.length > 0) process.exitCode = 1

async function measure(scenario: Scenario): Promise<void> {
  const { name, size, unit } = scenario
  const started: Process[] = []
  try {
    const peers = await startCluster(scenario, started)
    // The first round lets the engine compile the code.
    await Array.fromAsync(play(peers, name, size, 'warm'))
    const usuals = await Array.fromAsync(play(peers, name, size, 'usual'))
    for await (const step of play(peers, name, 10 * size, 'large')) {
      const { label, growth, reading: large, tookMs, profiles } = step
      const usual = usuals.find((one) => one.label === label)?.reading as Reading
      const flags = flagsOf({ ...step, usual, large })
      if (flags.length > 0) flagged.push(`${name}: ${label}`)
      const figures = [usual.cpuMs, large.cpuMs, large.cpuMs / usual.cpuMs, growth, large.stallMs]
      const cells = [
        `${name}: ${label}`,
        `${shown(size)} ${unit}`,
        ...[...figures, tookMs].map(shown),
      ]
      console.log(`| ${[...cells, flags.join(', ')].join(' | ')} |`)
      if (isProfiled) printProfile(profiles)
    }
  } catch (error) {
    flagged.push(`${name}: ${(error as Error).message}`)
  } finally {
    await Promise.all(started.map((one) => one.kill()))
  }
}

/** Returns three voters with disks, the leader first. */
async function startCluster({ options }: Scenario, started: Process[]): Promise<Process[]> {
  const directory = scratchDirectory()
  const seeds: string[] = []
  for (const role of roles) {
    const own = {
      cluster: `breadth-${process.pid}`,
      listen: { host: '127.0.0.1', port: 0 },
      discovery: { lan: false, seeds },
      bootstrap: { expect: roles.length },
      storage: join(directory, role),
      timing: 'wan',
    } as const
    const setup: Setup = { options: { ...own, ...options }, directory, home: import.meta.url }
    const peer: Process = new Forked(program, [JSON.stringify(setup)], { limitMs: stepLimitMs })
    started.push(peer)
    seeds.push((await peer.next('open')).address)
  }
  const answers = await Promise.all(started.map((one) => one.next('ready')))
  const leader = started[answers.findIndex(({ isLeader }) => isLeader)]
  return started.toSorted((a, b) => Number(b === leader) - Number(a === leader))
}

/** Plays one round, and yields each measured step with the sum over all processes. */
async function* play(peers: readonly Process[], scenario: string, n: number, id: string) {
  const askAll = <Type extends Message['type']>(type: Type) =>
    Promise.all(peers.map((one) => one.ask({ type: 'go' }, type)))
  for (const [i, peer] of peers.entries()) {
    const role = roles[i] as Role
    peer.send({ type: 'play', scenario, role, n, id, isProfiled: isProfiled && id === 'large' })
  }
  for (;;) {
    const [step] = await Promise.all(peers.map((one) => one.next()))
    if (step?.type !== 'step') return
    const beganAt = performance.now()
    await askAll('done').catch((cause) => {
      throw new Error(`${step.label ?? 'preparing'} at ${n}: ${cause.message}`)
    })
    const tookMs = performance.now() - beganAt
    const readings = (await askAll('measured')).map(({ reading }) => reading)
    const cpuMs = readings.reduce((sum, one) => sum + one.cpuMs, 0)
    const stallMs = Math.max(...readings.map((one) => one.stallMs))
    const profiles = readings.flatMap(({ profile }) => profile ?? [])
    const { label, growth = 1, maxStallMs } = step
    if (label === undefined) continue
    yield { label, growth, maxStallMs, reading: { cpuMs, stallMs }, tookMs, profiles }
  }
}

function shown(figure: number): string {
  return (figure < 10 ? Number(figure.toFixed(1)) : Math.round(figure)).toLocaleString('en-US')
}

function printProfile(profiles: readonly NonNullable<Reading['profile']>[]): void {
  const shares = functionsOf(profiles.map(withSources), { fromMs: 0, untilMs: Infinity })
  for (const [name, share] of [...shares].sort(([, a], [, b]) => b - a).slice(0, 12))
    console.error(`    ${Math.round(100 * share)}% ${name}`)
}
