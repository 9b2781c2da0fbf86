/**
 * Compares Quorate with Debian's ZooKeeper and etcd, in one run on one machine:
 *
 *     npm run bench                 all rows, in about half an hour
 *     npm run bench -- --write      the same, and saves all samples
 *     npm run bench -- --headline   only the figures that the documentation shows, in 17 minutes
 *     npm run bench -- --quick      each row once and briefly, as a smoke test
 *     npm run bench -- --rows writes,reads --systems quorate,etcd --repetitions 5
 *     npm run bench -- --growth     Quorate only: how it scales
 *     npm run bench -- --profile    Quorate only: where a write spends its time
 *
 * The column `gateway` is ZooKeeper's C client against Quorate. Each system runs as three processes
 * with disks. A row is measured on all systems before the next row starts. The table shows medians,
 * and the slowest failovers. A system that is not installed is left out with a message. `--write`
 * replaces the samples and the chart in `docs/results`, and the tables of the README and the
 * performance page, so it needs all three systems. Every run also saves its samples after each row,
 * in a file for `write-pages.ts`.
 */

import { execFileSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { release, totalmem } from 'node:os'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { unsupportedReason } from '@quorate/test-support/net/namespaces'
import { root } from '@quorate/tools/root.js'
import { scratchDirectory } from '../harness/child.ts'
import { hardware } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { argumentsOrExit } from '../harness/usage.ts'
import { type Arguments, readArguments, type SystemName, usage } from './arguments.ts'
import { startDelayLine } from './delay/delay-line.ts'
import { enterNamespace } from './delay/namespace.ts'
import { delayRows, oneWayDelayMs } from './delay/rows.ts'
import { SeriesRunner } from './failover/measure.ts'
import { failoverRows } from './failover/rows.ts'
import type { Series } from './failover/series.ts'
import { growth } from './growth.ts'
import { lockRows } from './lock-rows.ts'
import { isHeadline, ratioCells, ratioHead, resultsOf } from './report/headline.ts'
import { pagesOf, publish } from './report/pages.ts'
import { profile } from './report/profile.ts'
import { textOf } from './report/saved-run.ts'
import { type Measured, tableOf } from './report/table.ts'
import { type Effort, type Row, rows } from './rows.ts'
import { etcd } from './systems/etcd.ts'
import { gateway } from './systems/gateway.ts'
import { quorate } from './systems/quorate.ts'
import type { System } from './systems/system.ts'
import { zookeeper } from './systems/zookeeper.ts'
import { Trials, variantOf, workload } from './trials.ts'

const thorough: Effort = { loadMs: 2_000, rounds: 50 }
const brief: Effort = { loadMs: 1_500, rounds: 50 }
const quick: Effort = { loadMs: 500, rounds: 10 }

const given = argumentsOrExit(readArguments, usage)
const effort = given.isQuick ? quick : given.isHeadline ? brief : thorough
const wantsDelay = given.mode === 'compare' && given.rows.has('delay')
const whyNoNamespace = wantsDelay ? enterNamespace() : undefined
const directory = scratchDirectory()

const notes: string[] = []
let clusters = 0
const trials = new Trials({ effort, isQuick: given.isQuick, nextDirectory, note })

console.log(`${hardware.cpu}, ${hardware.cores} cores, Linux ${release()}`)
const benchContext = { nextDirectory, effort }
if (given.mode === 'growth') await growth(benchContext)
else if (given.mode === 'profile') await profile(benchContext)
else await compare(given)
process.exit(notes.length > 0 && given.mode === 'compare' ? 1 : 0)

async function compare({ repetitions, rows: wanted, systems: named }: Arguments): Promise<void> {
  const systems = [quorate, gateway, zookeeper, etcd]
    .filter(({ name }) => named.has(name))
    .filter(isInstalled)
  console.log(`${systems.map((it) => it.version()).join('; ')}\n`)
  const measured: Measured[] = []
  const hasDelay = wantsDelay && canDelay()
  const hasHosts = wanted.has('lifelines') && canMakeHosts()
  const run = { ...settingsOf(systems, repetitions), notes, measured }
  if (given.shouldWrite) {
    // Fail before the run, not after it, also if a page has lost its table.
    pagesOf(run)
    if (systems.length < named.size || !hasDelay || !hasHosts) {
      note(
        '--write needs every system, the delay and the namespaces; provide what is left out above',
      )
      return
    }
  }
  const file = join(root, 'node_modules/.bench', `comparison-${Date.now()}.json`)
  mkdirSync(dirname(file), { recursive: true })
  console.log(`The samples are saved after each row, in ${file}\n`)
  const record = (...some: readonly Measured[]) => {
    measured.push(...some)
    writeFileSync(file, textOf(run))
  }
  const all = [...rows, ...lockRows, ...(hasDelay ? delayRows : []), ...failoverRows]
  const runner = new SeriesRunner(systems, (series, system) =>
    trials.samplerOf(series, system, repetitions),
  )
  for (const row of all.filter(({ group }) => wanted.has(group))) {
    if (row.group === 'lifelines' && !hasHosts) continue
    if (given.isHeadline && !row.figures.some(isHeadline)) continue
    if ('sample' in row) {
      // These rows come last and use new clusters. Idle ones would take CPU time.
      await trials.endKept()
      record(await runner.measure(row))
      for (const [name, all] of Object.entries(measured.at(-1)?.samples ?? {})) {
        showSamples(row, name, all)
      }
      continue
    }
    const samples = await samplesOf(row, systems, repetitions)
    const some = row.figures.map((figure, i) => ({
      figure,
      samples: Object.fromEntries(
        [...samples].map(([name, all]) => [name, all.map((it) => it[i] as number)]),
      ),
    }))
    record(...some)
    // No other row uses a variant's cluster, and its idle processes would take CPU time.
    await trials.endKept((system) => !systems.includes(system))
  }
  await trials.endKept()
  const names = systems.map(({ name }) => name)
  console.log(`\n${tableOf(measured, names)}`)
  const results = resultsOf(measured)
  if (results.length > 0) console.log(`\n${markdown(ratioHead, results.map(ratioCells))}`)
  for (const text of notes) console.log(`! ${text}`)
  if (given.shouldWrite) publish(run)
}

function isInstalled(system: System): boolean {
  const missing = system.prepare(directory)
  if (missing !== undefined) console.log(`${system.name} is left out: ${missing}`)
  return missing === undefined
}

function canDelay(): boolean {
  const line =
    whyNoNamespace ?? startDelayLine(directory, { delayMs: oneWayDelayMs, lossPercent: 0 })
  if (typeof line === 'string') console.log(`The rows with a delay are left out: ${line}`)
  return typeof line !== 'string'
}

function canMakeHosts(): boolean {
  const reason = unsupportedReason()
  if (reason !== undefined) console.log(`The rows with lifelines are left out: ${reason}`)
  return reason === undefined
}

/** Measures every system once per repetition, so that the systems alternate. */
async function samplesOf(row: Row, systems: readonly System[], repetitions: number) {
  const samples = new Map<SystemName, (readonly number[])[]>(systems.map(({ name }) => [name, []]))
  for (let i = 0; i < repetitions; i++) {
    for (const system of systems) {
      const numbers = await trials.measure(row, variantOf(system, row))
      if (numbers === undefined) continue
      samples.get(system.name)?.push(numbers)
      showSamples(row, system.name, numbers)
    }
  }
  return samples
}

function showSamples({ figures }: Row | Series, system: string, numbers: readonly number[]): void {
  console.error(`${figures[0]?.label}: ${system} ${numbers.map((it) => it.toFixed(2)).join(' ')}`)
}

function note(text: string): void {
  notes.push(text)
  console.error(`! ${text}`)
}

function nextDirectory(): string {
  return join(directory, String(++clusters))
}

function settingsOf(systems: readonly System[], repetitions: number) {
  const machine = {
    ...hardware,
    node: process.versions.node,
    memoryBytes: totalmem(),
    kernel: release(),
    disk: execFileSync('df', ['--output=fstype', directory], { encoding: 'utf8' }).split('\n')[1],
  }
  const configurations = systems.map((system) => ({
    system: system.version(),
    default: system.describe('default'),
    fast: system.describe('fast'),
  }))
  return { machine, ...workload, repetitions, ...effort, configurations }
}
