/**
 * Runs the quick test suite, or with `--long` the long one. Tests that do not depend on real time
 * run first, on all cores; tests with real sockets and clocks follow one at a time. The last lines
 * list the failures and count the tests. Other arguments go to mocha: `npm test -- -g lease`.
 *
 * If TEST_COUNTS names a file, the numbers of passed, failed and skipped tests are written to it.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { command } from './command.ts'
import { suite } from './suites.js'

const given = process.argv.slice(2)
const { parallel, serial } = suite(given.includes('--long') ? 'long' : 'quick')
const forMocha = given.filter((argument) => argument !== '--long')
const runs = [
  // On a shared processor a slow test proves nothing, so the timeout is generous.
  ['--parallel', '--jobs', String(availableParallelism()), '--timeout', '120000', ...parallel],
  serial,
]
const reporter = 'packages/tools/src/counting-reporter.js'

const directory = mkdtempSync(join(tmpdir(), 'quorate-test-'))
const counts = join(directory, 'counts')
let passed = 0
let skipped = 0
/** @type {string[]} */
const failed = []
try {
  for (const args of runs) run(args)
} finally {
  rmSync(directory, { recursive: true, force: true })
}
for (const title of failed) console.log(`failed: ${title}`)
console.log(`${passed} passed, ${failed.length} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`)
process.exitCode = failed.length > 0 ? 1 : 0
const { TEST_COUNTS: countsFile } = process.env
if (countsFile !== undefined) writeFileSync(countsFile, `${passed} ${failed.length} ${skipped}\n`)

/** @param {readonly string[]} args */
function run(args) {
  const { status, signal } = spawnSync(
    ...command('mocha', [...args, ...forMocha, '--reporter', reporter]),
    {
      stdio: 'inherit',
      env: { ...process.env, TEST_COUNTS: counts },
    },
  )
  try {
    const [numbers = '', titles = ''] = readFileSync(counts, 'utf8').split('\n')
    rmSync(counts)
    const [ok = 0, bad = 0, left = 0] = numbers.split(' ').map(Number)
    passed += ok
    skipped += left
    failed.push(...JSON.parse(titles))
    if (status === 0 || bad > 0) return
  } catch {
    // Mocha wrote no counts.
  }
  // A run that ended early is a failure, whatever passed before.
  failed.push(`the run, which ended with ${signal ?? status}`)
}
