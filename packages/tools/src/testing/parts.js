/** Lets a job run only a part of its file's tests. The runner names the part in TEST_PART. */

/** A file that is split has this many parts. Each takes every tenth test, so they cost about the same. */
export const partCount = 10

/**
 * Removes the tests that are not in the part. Mocha runs no hook of a suite that is then empty.
 *
 * @param {import('mocha').Suite} root
 * @param {number} part From 1 to `partCount`, or 0 for no test.
 */
export function keepPart(root, part) {
  let index = 0
  /** @param {import('mocha').Suite} suite */
  const prune = (suite) => {
    suite.tests = suite.tests.filter(() => (index++ % partCount) + 1 === part)
    for (const child of suite.suites) prune(child)
  }
  prune(root)
}
