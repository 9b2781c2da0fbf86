/**
 * Mocha's spec reporter, which also prints the wall time and processor time of each file, and writes
 * the results to the file in TEST_COUNTS and a `Summary` (see `run-job.ts`) to the file in TEST_SUMMARY.
 * It also selects the job's part of the tests, because it sees them all before the first one runs.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { flushCompileCache } from 'node:module'
import { relative } from 'node:path'
import Mocha from 'mocha'
import { keepPart } from './parts.js'
import { Results } from './results.js'

export default class CountingReporter extends Mocha.reporters.Spec {
  /**
   * @param {Mocha.Runner} runner
   * @param {Mocha.MochaOptions} options
   */
  constructor(runner, options) {
    super(runner, options)
    const results = new Results()
    runner.on('pass', () => results.passed++)
    runner.on('pending', (test) => results.skip(test.fullTitle()))
    runner.on('fail', (test, error) => results.fail(test.fullTitle(), describe(error)))
    const inFiles = runner.suite.total()
    if (process.env.TEST_PART) keepPart(runner.suite, Number(process.env.TEST_PART))
    // This includes the tests that a filter leaves out, wherever that filter was set.
    const defined = runner.suite.total()
    runner.once('end', () => {
      results.write()
      const hasRunAll = defined > 0 && results.passed === defined && !options.dryRun
      const summary = {
        hasRunAll,
        outsidePart: inFiles - defined,
        processorSeconds: processorSeconds(),
      }
      if (process.env.TEST_SUMMARY) writeFileSync(process.env.TEST_SUMMARY, JSON.stringify(summary))
    })
    printTimes(runner)
    // All files are loaded. Otherwise other jobs would compile them again until this one exits.
    flushCompileCache()
  }
}

/**
 * A stack lacks the message if that was changed after the error was created.
 *
 * @param {{ message?: unknown, stack?: unknown }} error
 */
function describe({ message = '', stack = '' }) {
  return String(stack).includes(String(message)) ? String(stack) : `${message}\n${stack}`
}

/**
 * The first file's times include the start of the process, and the loading of all its files.
 *
 * @param {Mocha.Runner} runner
 */
function printTimes(runner) {
  /** @type {string | undefined} */
  let file
  let start = { wall: 0, processor: 0 }
  const print = () => {
    if (file === undefined) return
    const now = { wall: process.uptime(), processor: processorSeconds() }
    const [wall, processor] = [now.wall - start.wall, now.processor - start.processor]
    const times = `${wall.toFixed(1)} s, ${processor.toFixed(1)} s of processor time`
    console.log(`  time: ${times}: ${relative('.', file)}`)
    start = now
  }
  runner.prependListener('suite', (suite) => {
    if (suite.file === undefined || suite.file === file) return
    print()
    file = suite.file
  })
  runner.once('end', print)
}

/** On Linux, this includes the descendants that have ended. */
function processorSeconds() {
  const { user, system } = process.cpuUsage()
  const stat = existsSync('/proc/self/stat') ? readFileSync('/proc/self/stat', 'utf8') : ''
  // Fields 16 and 17 of proc_pid_stat(5), in hundredths of a second. Field 2 ends with ")".
  const [childUser = 0, childSystem = 0] = stat.split(') ').at(-1)?.split(' ').slice(13) ?? []
  return (user + system) / 1e6 + (Number(childUser) + Number(childSystem)) / 100
}
