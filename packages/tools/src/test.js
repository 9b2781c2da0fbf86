/**
 * Runs the quick test suite, or with `--long` the long one. Tests that do not depend on real time
 * run first, on all cores; tests with real sockets and clocks follow one at a time. The last lines
 * list the failures and count the tests. Other arguments go to mocha: `npm test -- -g lease`.
 *
 * If TEST_COUNTS names a file, the results are written to it.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { command } from './command.ts'
import { Results } from './results.js'
import { suite } from './suites.js'

const given = process.argv.slice(2)
const { parallel, serial } = suite(given.includes('--long') ? 'long' : 'quick')
const forMocha = given.filter((argument) => argument !== '--long')
const runs = {
  // On a shared processor a slow test proves nothing, so the timeout is generous.
  parallel: [
    '--parallel',
    '--jobs',
    String(availableParallelism()),
    '--timeout',
    '120000',
    ...parallel,
  ],
  serial,
}
const reporter = 'packages/tools/src/counting-reporter.js'

console.log(`Testing on Node.js ${process.version}`)
const directory = mkdtempSync(join(tmpdir(), 'quorate-test-'))
const results = new Results()
try {
  for (const [name, args] of Object.entries(runs)) {
    const file = join(directory, name)
    const { status, signal } = spawnSync(
      ...command('mocha', [...args, ...forMocha, '--reporter', reporter]),
      { stdio: 'inherit', env: { ...process.env, TEST_COUNTS: file } },
    )
    results.addRun(`the ${name} run`, file, signal ?? status ?? 1)
  }
} finally {
  rmSync(directory, { recursive: true, force: true })
}
results.finish()
