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
import { percentileRow } from '@quorate/test-support/percentiles'
import {
  type BootstrapKind,
  type BootstrapOutcome,
  drawPlan,
  tryBootstrap,
} from '@quorate/test-support/trials/bootstrap'
import { machine } from '../harness/machine.ts'

const { tries, kinds, seed } = readArguments()
const random = seededRandom(seed)
console.log(`Bootstrap, seed ${seed}, ${tries} tries of each`)
console.log(`${machine}\n`)
console.log('milliseconds from the last start until all are ready')
line('processes', ['tries', 'one cluster', 'p50', 'p90', 'p99', 'max'])
let isOneAlways = true
for (const kind of kinds) {
  const outcomes: BootstrapOutcome[] = []
  for (let n = 1; n <= tries; n++) {
    if (process.stderr.isTTY) process.stderr.write(`\r${n} of ${tries} `)
    outcomes.push(await tryBootstrap(drawPlan(random, kind)))
  }
  if (process.stderr.isTTY) process.stderr.write('\r')
  print(kind, outcomes)
}
process.exitCode = isOneAlways ? 0 : 1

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
  const isWhole = (value: number, most: number) =>
    Number.isInteger(value) && value >= 1 && value <= most
  const areWhole = isWhole(tries, 10_000) && sizes.every((size) => isWhole(size, 9))
  if (!areWhole || !Number.isInteger(Number(values.seed))) {
    console.error('npm run bench -- bootstrap [tries] [--sizes 3,5,9] [--restart] [--storage]')
    console.error('  [--majority] [--seed n]: from 1 try, from 1 to 9 processes')
    process.exit(2)
  }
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

function print({ size, expect, restarts }: BootstrapKind, outcomes: readonly BootstrapOutcome[]) {
  const ready = outcomes.flatMap(({ readyMs }) => readyMs ?? [])
  const one = outcomes.filter(({ isOne }) => isOne).length
  const name = `${size}, expect ${expect}${restarts ? ', one restarted' : ''}`
  const cells = ready.length === 0 ? [] : percentileRow(ready)
  line(name, [String(outcomes.length), String(one), ...cells])
  for (const outcome of outcomes) {
    if (outcome.isOne) continue
    isOneAlways = false
    const ready = outcome.readyMs === undefined ? 'not all ready' : 'all ready'
    console.log(`  ${ready}, clusters: ${outcome.clusters.join(', ') || 'none'}`)
    for (const status of outcome.statuses) console.log(`    ${JSON.stringify(status)}`)
  }
}

function line(label: string, cells: readonly string[]): void {
  console.log(label.padEnd(26) + cells.map((cell) => cell.padStart(12)).join(''))
}
