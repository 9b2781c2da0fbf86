/**
 * Mocha's spec reporter, which also writes to the file in TEST_COUNTS: the numbers of passed, failed
 * and skipped tests on one line, and the titles of the failed ones as JSON on the next.
 */
import { writeFileSync } from 'node:fs'
import Mocha from 'mocha'

export default class CountingReporter extends Mocha.reporters.Spec {
  /**
   * @param {Mocha.Runner} runner
   * @param {Mocha.MochaOptions} options
   */
  constructor(runner, options) {
    super(runner, options)
    /** @type {string[]} */
    const failed = []
    runner.on('fail', (test) => failed.push(test.fullTitle()))
    runner.once('end', () => {
      const { passes: passed = 0, pending: skipped = 0 } = runner.stats ?? {}
      const file = process.env.TEST_COUNTS
      const text = `${passed} ${failed.length} ${skipped}\n${JSON.stringify(failed)}\n`
      if (file !== undefined) writeFileSync(file, text)
    })
  }
}
