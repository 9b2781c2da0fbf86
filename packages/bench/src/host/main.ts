/**
 * Measures what an application pays for a peer that it hardly uses. Three applications form a
 * cluster in memory, and three bare Node processes exchange the same heartbeats beside them.
 *
 *     npm run bench -- host [--timing lan] [--worker] [--node PATH] [--settle 60] [--idle 30]
 *
 * `--node` runs all six processes with another Node. They wait for `--settle` seconds, in which V8
 * compiles and frees what the start has left, and are then measured for `--idle` seconds.
 */

import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { datacenterTiming, economyTiming, lanTiming, localTiming, wanTiming } from '@quorate/kernel'
import { installedProgram, standaloneProgram } from '@quorate/tools/built-program'
import { Forked } from '../harness/child.ts'
import { hardware, privateBytes } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import type { IdleUse, Message, Request } from './protocol.ts'

type Process = Forked<Message, Request>

const presets = {
  local: localTiming,
  datacenter: datacenterTiming,
  lan: lanTiming,
  economy: economyTiming,
  wan: wanTiming,
}
const isPreset = (name: string): name is keyof typeof presets => Object.hasOwn(presets, name)

const { values } = parseArgs({
  options: {
    timing: { type: 'string', default: 'lan' },
    worker: { type: 'boolean', default: false },
    node: { type: 'string', default: process.execPath },
    settle: { type: 'string', default: '60' },
    idle: { type: 'string', default: '30' },
  },
})
const { timing, worker, node } = values
const [settleSeconds, idleSeconds] = [Number(values.settle), Number(values.idle)]
requireUsage(
  isPreset(timing) && isWhole(settleSeconds, 0, 1_800) && isWhole(idleSeconds, 1, 1_800),
  `host [--timing ${Object.keys(presets).join('|')}] [--worker] [--node PATH] [--settle SECONDS] [--idle SECONDS]: at most 1800 seconds each.`,
)
const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim()
const application = await installedProgram(new URL('application.ts', import.meta.url))
const bareProcess = await standaloneProgram(new URL('bare-process.ts', import.meta.url))

const bare = startThree(bareProcess)
const [, ...ports] = await each(bare, async (one) => (await one.next('listening')).port)
bare[0]?.send({ type: 'lead', ports, heartbeatMs: presets[timing].heartbeatMs })

const hosts = startThree(application)
// Measure `await` once beforehand, so that the memory for it does not count as the peer's.
await each(hosts, (one) => awaitNs(one, false))
const mebibytesBefore = mebibytes()
const cluster = `bench-${process.pid}-${randomBytes(3).toString('hex')}`
const options = { cluster, bootstrap: 'auto', timing, worker } as const
const starts = await each(hosts, (one) => one.ask({ type: 'start', options }, 'started'))

await delay(1_000 * settleSeconds)
const [idle, bareIdle] = await Promise.all([idleUse(hosts), idleUse(bare)])
const addedMebibytes = mebibytes() - mebibytesBefore
const awaits = await quickestAwaits()

console.log(`the mean of three peers, timing: '${timing}', worker: ${worker}`)
console.log(`${hardware.cpu}, ${hardware.cores} cores, Node ${version}\n`)
console.log(
  markdown(
    ['', 'With a peer', 'Bare Node', 'Ratio'],
    [
      row('One await after a job has ended, ns', 1, awaits.afterJob, awaits.withoutPeer),
      row('One await while a job runs, ns', 1, awaits.inJob, awaits.withoutPeer),
      row('Processor time to import, ms', 0, mean(starts.map(({ importMs }) => importMs))),
      row('Processor time until ready, ms', 0, mean(starts.map(({ readyMs }) => readyMs))),
      row('Idle processor time, % of a core', 2, idle.percent, bareIdle.percent),
      row('Idle wake-ups a second', 0, idle.wakeUpsPerSecond, bareIdle.wakeUpsPerSecond),
      row('Private memory added, MiB', 1, addedMebibytes),
    ],
  ),
)
process.exit(0)

function startThree(program: string): Process[] {
  return [0, 1, 2].map(() => start(program))
}

/** The applications get no compile cache, because most have none. */
function start(program: string): Process {
  const env = { ...process.env, NODE_COMPILE_CACHE: undefined }
  return new Forked(program, [], { execPath: node, execArgv: [], env })
}

function each<T>(processes: readonly Process[], ask: (one: Process) => Promise<T>): Promise<T[]> {
  return Promise.all(processes.map(ask))
}

/**
 * Alternates with an application that has no peer, because the machine's speed changes within a
 * run. Asks one application at a time, because two that share a core slow each other down.
 */
async function quickestAwaits(): Promise<Record<'withoutPeer' | 'afterJob' | 'inJob', number>> {
  const reference = start(application)
  const quickest = { withoutPeer: Infinity, afterJob: Infinity, inJob: Infinity }
  for (const one of [...hosts, ...hosts, ...hosts]) {
    quickest.withoutPeer = Math.min(quickest.withoutPeer, await awaitNs(reference, false))
    quickest.afterJob = Math.min(quickest.afterJob, await awaitNs(one, false))
    quickest.inJob = Math.min(quickest.inJob, await awaitNs(one, true))
  }
  return quickest
}

async function awaitNs(one: Process, isInJob: boolean): Promise<number> {
  return (await one.ask({ type: 'await', isInJob }, 'awaited')).ns
}

async function idleUse(processes: readonly Process[]): Promise<IdleUse> {
  const forMs = 1_000 * idleSeconds
  const uses = await each(processes, (one) => one.ask({ type: 'idle', forMs }, 'idled'))
  return {
    percent: mean(uses.map(({ percent }) => percent)),
    wakeUpsPerSecond: mean(uses.map(({ wakeUpsPerSecond }) => wakeUpsPerSecond)),
  }
}

function mebibytes(): number {
  return mean(hosts.map((one) => privateBytes(one.process.pid))) / 2 ** 20
}

function mean(samples: readonly number[]): number {
  return samples.reduce((sum, sample) => sum + sample, 0) / samples.length
}

function row(label: string, digits: number, value: number, reference?: number): string[] {
  if (reference === undefined) return [label, value.toFixed(digits), '–', '–']
  return [label, value.toFixed(digits), reference.toFixed(digits), (value / reference).toFixed(2)]
}
