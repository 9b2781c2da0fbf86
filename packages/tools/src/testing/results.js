/**
 * The file in TEST_COUNTS, through which a test run reports to the script that started it. The first
 * line has the numbers of passed, failed, skipped and left-out tests. The other lines describe the
 * failures, so that the script can repeat them at the end of a long log.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'

/** Enough for an assertion's message and the top of its stack. */
const maxDetailChars = 1500

const skipAdvice = 'It was skipped. Provide what it needs, or run `.ci/run --allow-skips`.'

export class Results {
  passed = 0
  failed = 0
  skipped = 0
  /** The tests of its files that the run did not select, such as the slowest or those of the other turn. */
  leftOut = 0
  /** Whole lines: the title and the error of each failure. */
  failures = ''

  /**
   * @param {string} title
   * @param {string} [detail]
   */
  fail(title, detail = '') {
    const lines = detail.slice(0, maxDetailChars).split('\n').filter(Boolean)
    this.failed++
    this.failures += `failed: ${title}\n${lines.map((line) => `  ${line}\n`).join('')}`
  }

  /**
   * A skipped test is a failure if QUORATE_SKIPS is `fail`, as it is in `.ci/run`.
   *
   * @param {string} title
   */
  skip(title) {
    if (process.env.QUORATE_SKIPS === 'fail') this.fail(title, skipAdvice)
    else this.skipped++
  }

  /** @param {Results} other */
  add(other) {
    this.passed += other.passed
    this.failed += other.failed
    this.skipped += other.skipped
    this.leftOut += other.leftOut
    this.failures += other.failures
  }

  /**
   * Adds the results of a run that has ended. If it wrote none, or ended badly without a failed
   * test, that counts as a failure, whatever passed before.
   *
   * @param {string} name
   * @param {string} file The run's TEST_COUNTS.
   * @param {number | string} status Its exit code, or the signal that ended it.
   */
  addRun(name, file, status) {
    const text = existsSync(file) ? readFileSync(file, 'utf8') : ''
    const [numbers = '', ...failures] = text.split('\n')
    if (!/^\d+ \d+ \d+ \d+$/.test(numbers))
      return this.fail(`${name}, which ended early with ${status}`)
    const [passed = 0, failed = 0, skipped = 0, leftOut = 0] = numbers.split(' ').map(Number)
    this.passed += passed
    this.failed += failed
    this.skipped += skipped
    this.leftOut += leftOut
    this.failures += failures.join('\n')
    if (status !== 0 && failed === 0) this.fail(`${name}, which ended with ${status}`)
  }

  /** Writes the file in TEST_COUNTS, if that variable is set. */
  write() {
    const file = process.env.TEST_COUNTS
    if (file === undefined) return
    writeFileSync(
      file,
      `${this.passed} ${this.failed} ${this.skipped} ${this.leftOut}\n${this.failures}`,
    )
  }

  /** Ends a script's output with the failures and the counts, and sets its exit code. */
  finish() {
    const skipped = this.skipped > 0 ? `, ${this.skipped} skipped` : ''
    const leftOut = this.leftOut > 0 ? `, ${this.leftOut} left out` : ''
    console.log(`${this.failures}${this.passed} passed, ${this.failed} failed${skipped}${leftOut}`)
    process.exitCode = this.failed > 0 ? 1 : 0
    this.write()
  }
}
