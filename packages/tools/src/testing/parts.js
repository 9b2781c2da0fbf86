/** Lets a job run only some of its files' tests. The runner names them in TEST_PART, TEST_TURN, TEST_WITHOUT and TEST_SLOW. */

/** A file that is split has this many parts. Each takes every tenth test, so they cost about the same. */
export const partCount = 10

/**
 * Removes the tests that are not in the part. Mocha runs no hook of a suite that is then empty.
 *
 * @param {import('mocha').Suite} root
 * @param {number} part From 1 to `partCount`.
 */
export function keepPart(root, part) {
  let index = 0
  keep(root, () => (index++ % partCount) + 1 === part)
}

/**
 * Removes the tests of the other turn. A file gives a test a `turn`, 1 or 2, if every other run of
 * CI may leave it out.
 *
 * @param {import('mocha').Suite} root
 * @param {number} turn
 */
export function keepTurn(root, turn) {
  keep(root, (test) => !('turn' in test) || test.turn === turn)
}

/**
 * @param {import('mocha').Suite} suite
 * @param {(test: import('mocha').Test) => boolean} isKept
 */
export function keep(suite, isKept) {
  suite.tests = suite.tests.filter(isKept)
  for (const child of suite.suites) keep(child, isKept)
}
