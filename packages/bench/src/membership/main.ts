/**
 * Compares Quorate's membership with Debian's serf, in one run on one machine:
 *
 *     npm run bench -- membership [--write] [trials] [members]    default: 10 trials, 10 members
 *
 * Each member is a process with its own loopback address in a private network namespace, so this
 * needs root, `ip` and `nft`. Every system gets the same trials: kill -9, SIGSTOP (a silent host),
 * a member that repeatedly stalls for 1.5 s, and an idle period. `--write` saves the raw samples as
 * `docs/results/membership.json`.
 */

import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import process from 'node:process'
import { setTimeout as delay } from 'node:timers/promises'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { unsupportedReason } from '@quorate/test-support/net/namespaces'
import { percentile } from '@quorate/test-support/percentiles'
import { hardware, machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'
import { Group, type System } from './group.ts'
import { Network, type Sent } from './network.ts'
import { systems } from './systems.ts'

const limitMs = 90_000
const settleMs = 5_000
/** The garbage from startup is collected within a minute. */
const idleAfterMs = 60_000
const quietMs = 30_000
const stallMs = 1_500
const stalls = 10
const stallEveryMs = 6_000

/** Alternates between late joiners and voters, and never includes a majority of the voters. */
const victims = [10, 2, 9, 3, 8]

interface Samples {
  /** For each kill, the milliseconds until each other member knew of it. */
  readonly killed: number[][]
  readonly stopped: number[][]
  /** Undefined if only the idle cost was measured. */
  readonly falseDeaths: number | undefined
  readonly datagramBytesPerSecond: number
  readonly datagramsPerSecond: number
  readonly streamBytesPerSecond: number
  readonly cpuPercent: number
}

const args = process.argv.slice(2)
const shouldWrite = args.includes('--write')
const [trials = 10, size = 10] = args.filter((arg) => arg !== '--write').map(Number)
requireUsage(
  isWhole(trials, 1) && isWhole(size, 10, 50),
  'membership [--write] [trials] [members]: trials from 1, members from 10 to 50.',
)
const hasSerf = spawnSync('serf', ['version']).error === undefined
const missing = hasSerf ? unsupportedReason() : '"serf" is not installed'
requireUsage(missing === undefined, `membership cannot run here: ${missing}`)

console.log(`${size} members as ${size} processes; ${machine}; serf ${serfVersion()}\n`)
const measured = new Map<System, Samples>()
for (const system of systems) {
  console.error(system.label)
  const network = new Network(`quorate-bench-${process.pid}`, size)
  const deleteNetwork = () => network.delete()
  process.once('exit', deleteNetwork)
  measured.set(system, await measure(system, network))
  process.off('exit', deleteNetwork)
  deleteNetwork()
}
print(measured)
if (shouldWrite) save(measured)

async function measure(system: System, network: Network): Promise<Samples> {
  let group = new Group(system, size, network.enter)
  await group.start(limitMs)
  const quiet = await quietly(group, network)
  const falseDeaths = system.isIdle ? undefined : await stallOne(group)
  const killed: number[][] = []
  const stopped: number[][] = []
  for (let i = 0; i < (system.isIdle ? 0 : trials); i++) {
    // Killed voters do not return as voters, so start a new group to get all of them back.
    if (i > 0 && i % victims.length === 0) {
      await group.end()
      group = new Group(system, size, network.enter)
      await group.start(limitMs)
    }
    const victim = victims[i % victims.length] as number
    // Let the previous trial settle, above all the restarted process.
    await delay(settleMs)
    killed.push(await kill(group, victim))
    await delay(settleMs)
    stopped.push(await stop(group, victim))
  }
  await group.end()
  return { killed, stopped, falseDeaths, ...quiet }
}

async function kill(members: Group, victim: number): Promise<number[]> {
  const since = members.signal(victim, 'SIGKILL')
  await members.gone(victim)
  const known = await members.deathKnown(victim, since, limitMs)
  await members.restart(victim, limitMs)
  return known
}

async function stop(members: Group, victim: number): Promise<number[]> {
  const since = members.signal(victim, 'SIGSTOP')
  const known = await members.deathKnown(victim, since, limitMs)
  const continued = members.signal(victim, 'SIGCONT')
  await members.together(victim, continued, limitMs)
  return known
}

/** Measures the idle cost per member and second. */
async function quietly(
  members: Group,
  counted: Network,
): Promise<Omit<Samples, 'killed' | 'stopped' | 'falseDeaths'>> {
  await delay(idleAfterMs)
  const from = { at: monotonicMs(), cpu: members.cpuSeconds(), sent: counted.sent() }
  await delay(quietMs)
  const to = { at: monotonicMs(), cpu: members.cpuSeconds(), sent: counted.sent() }
  const memberSeconds = (size * (to.at - from.at)) / 1_000
  const rate = (field: keyof Sent) => (to.sent[field] - from.sent[field]) / memberSeconds
  return {
    datagramBytesPerSecond: rate('datagramBytes'),
    datagramsPerSecond: rate('datagrams'),
    streamBytesPerSecond: rate('streamBytes'),
    cpuPercent: (100 * (to.cpu - from.cpu)) / memberSeconds,
  }
}

/**
 * Stalls one member for 1.5 s every 6 s for a minute, and returns the number of reported deaths.
 */
async function stallOne(members: Group): Promise<number> {
  const victim = 6
  const before = members.reported.length
  for (let i = 0; i < stalls; i++) {
    members.signal(victim, 'SIGSTOP')
    await delay(stallMs)
    members.signal(victim, 'SIGCONT')
    await delay(stallEveryMs - stallMs)
  }
  return members.reported.slice(before).filter(({ word }) => word === 'dead').length
}

function print(all: ReadonlyMap<System, Samples>): void {
  const rows: string[][] = []
  const row = (label: string, cell: (samples: Samples) => string) =>
    rows.push([label, ...all.values().map(cell)])
  const last = (deaths: readonly (readonly number[])[], share: number) => {
    if (deaths.length === 0) return '–'
    const byAll = deaths.map((known) => known.at(-1) ?? Number.NaN)
    return `${percentile(byAll, share).toFixed(0)} ms`
  }
  row('kill -9 → known dead by all, p50', ({ killed }) => last(killed, 0.5))
  row('kill -9 → known dead by all, slowest', ({ killed }) => last(killed, 1))
  row('SIGSTOP → known dead by all, p50', ({ stopped }) => last(stopped, 0.5))
  row('SIGSTOP → known dead by all, slowest', ({ stopped }) => last(stopped, 1))
  row('false deaths in a minute of 1.5 s stalls', (it) => String(it.falseDeaths ?? '–'))
  row('idle: datagram bytes per member and second', (it) => it.datagramBytesPerSecond.toFixed(0))
  row('idle: datagrams per member and second', (it) => it.datagramsPerSecond.toFixed(1))
  row('idle: stream bytes per member and second', (it) => it.streamBytesPerSecond.toFixed(0))
  row('idle: CPU, share of a core', ({ cpuPercent }) => `${cpuPercent.toFixed(2)} %`)
  console.log(markdown(['', ...all.keys().map(({ label }) => label)], rows))
}

function save(all: ReadonlyMap<System, Samples>): void {
  const file = new URL('../../../../docs/results/membership.json', import.meta.url)
  mkdirSync(new URL('.', file), { recursive: true })
  const samples = [...all].map(([system, measured]) => ({
    system: system.label,
    // Drop the directories, so that the saved command is the same on every machine.
    command: system.command(1, size).map((word) => word.split('/').slice(-1)[0]),
    ...measured,
  }))
  const machine = { ...hardware, node: process.version, serf: serfVersion() }
  writeFileSync(file, `${JSON.stringify({ machine, size, trials, samples }, undefined, 1)}\n`)
}

/** Debian's serf reports an older version than its package has. */
function serfVersion(): string {
  const said = execFileSync('serf', ['version'], { encoding: 'utf8' }).split('\n')[0] ?? ''
  const query = ['--show', `--showformat=\${Version}`, 'serf']
  const { status, stdout } = spawnSync('dpkg-query', query, { encoding: 'utf8' })
  return status === 0 ? `${said} (Debian ${stdout})` : said
}
