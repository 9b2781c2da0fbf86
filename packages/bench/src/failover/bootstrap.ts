/**
 * Checks repeatedly that processes which start together bootstrap exactly one cluster, and measures
 * how long they take. The processes are real, and find each other by multicast on loopback.
 *
 *     npm run bench -- bootstrap [tries]       default: 50 tries each with 3, 5 and 9 processes
 *     npm run bench -- bootstrap --restart     kills one process meanwhile and restarts it at once
 *     npm run bench -- bootstrap --storage     with directories, so a restart keeps the identity
 *     npm run bench -- bootstrap --majority    a majority bootstraps, and the others join
 *     npm run bench -- bootstrap --sizes 3,5 --seed 7
 *
 * Each process starts at a random moment within 300 ms, and a kill happens within a second of the
 * last start. The seed determines both. Exits with 1 unless every try formed one cluster.
 */

import process from 'node:process'
import { parseArgs } from 'node:util'
import { majority, seededRandom } from '@quorate/kernel'
import { percentileHead, percentileRow } from '@quorate/test-support/percentiles'
import {
  type BootstrapKind,
  type BootstrapOutcome,
  drawPlan,
  tryBootstrap,
} from '@quorate/test-support/trials/bootstrap'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { isWhole, requireUsage } from '../harness/usage.ts'

const { tries, kinds, seed } = readArguments()
const random = seededRandom(seed)
console.log(`Bootstrap, seed ${seed}, ${tries} tries of each`)
console.log(`${machine}\n`)
const rows: string[][] = []
for (const kind of kinds) {
  const outcomes: BootstrapOutcome[] = []
  for (let n = 1; n <= tries; n++) {
    if (process.stderr.isTTY) process.stderr.write(`\r${n} of ${tries} `)
    outcomes.push(await tryBootstrap(drawPlan(random, kind)))
  }
  if (process.stderr.isTTY) process.stderr.write('\r')
  rows.push(rowOf(kind, outcomes))
  for (const outcome of outcomes) if (!outcome.isOne) reportFailure(kind, outcome)
}
console.log('milliseconds from the last start until all are ready')
console.log(markdown(['processes', 'tries', 'one cluster', ...percentileHead], rows))

function readArguments() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      sizes: { type: 'string', default: '3,5,9' },
      seed: { type: 'string', default: String(Date.now() % 1_000_000) },
      restart: { type: 'boolean', default: false },
      storage: { type: 'boolean', default: false },
      majority: { type: 'boolean', default: false },
    },
  })
  const tries = Number(positionals[0] ?? 50)
  const sizes = values.sizes.split(',').map(Number)
  const areWhole = isWhole(tries, 1, 10_000) && sizes.every((size) => isWhole(size, 1, 9))
  requireUsage(
    areWhole && Number.isInteger(Number(values.seed)),
    'bootstrap [tries] [--sizes 3,5,9] [--restart] [--storage] [--majority] [--seed n]: from 1 try, from 1 to 9 processes',
  )
  const kinds = sizes.map(
    (size): BootstrapKind => ({
      size,
      expect: values.majority ? majority(size) : size,
      restarts: values.restart,
      hasStorage: values.storage,
    }),
  )
  return { tries, kinds, seed: Number(values.seed) }
}

function rowOf({ size, expect, restarts }: BootstrapKind, outcomes: readonly BootstrapOutcome[]) {
  const ready = outcomes.flatMap(({ readyMs }) => readyMs ?? [])
  const one = outcomes.filter(({ isOne }) => isOne).length
  const name = `${size}, expect ${expect}${restarts ? ', one restarted' : ''}`
  const cells = ready.length === 0 ? [] : percentileRow(ready)
  return [name, String(outcomes.length), String(one), ...cells]
}

function reportFailure({ size }: BootstrapKind, outcome: BootstrapOutcome): void {
  process.exitCode = 1
  const ready = outcome.readyMs === undefined ? 'not all ready' : 'all ready'
  console.log(`${size} processes: ${ready}, clusters: ${outcome.clusters.join(', ') || 'none'}`)
  for (const status of outcome.statuses) console.log(`  ${JSON.stringify(status)}`)
}
