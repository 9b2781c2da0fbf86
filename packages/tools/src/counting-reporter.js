/** Mocha's spec reporter, which also writes the results to the file in TEST_COUNTS. */
import Mocha from 'mocha'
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
    runner.on('pending', () => results.skipped++)
    runner.on('fail', (test, error) => results.fail(test.fullTitle(), describe(error)))
    runner.once('end', () => results.write())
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
