/**
 * The tests of the quick kinds that plain `npm test` leaves to `--full`. A test that is new or renamed
 * is not in the list, so a list that is out of date only makes `npm test` slower.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../root.js'

export const slowTestsFile = 'test/slow-tests.json'

/** The full titles of the slow tests in each file. */
export type SlowTests = Readonly<Record<string, readonly string[]>>

export interface Cost {
  readonly file: string
  readonly title: string
  /** Its processor time. Undefined if the list made the run leave it out. */
  readonly seconds?: number
}

/** At 2 GHz, one test in six takes more processor time, and those take three quarters of the whole. */
const slowSeconds = 0.1

/**
 * Words of the titles that always run, so that `npm test` starts processes, kills a leader
 * and hands over a lock.
 */
export const essential: SlowTests = {
  'test/integration/cluster/crash-evidence.smoke.spec.ts': ['on crash evidence'],
  'test/integration/recipes/locks.smoke.spec.ts': ['a peer that stops releases its locks at once'],
  'test/integration/storage/restart.smoke.spec.ts': ['fail over when the leader is killed'],
}

/** Returns the list after a whole quick run: the listed tests that still exist, and those that were slow. */
export function slowTestsOf(costs: readonly Cost[]): SlowTests {
  const slow = costs
    .filter(({ seconds }) => seconds === undefined || seconds > slowSeconds)
    .filter(({ file, title }) => !essential[file]?.some((words) => title.includes(words)))
  const files = [...new Set(slow.map(({ file }) => file))].sort()
  const titlesIn = (file: string) => slow.flatMap((cost) => (cost.file === file ? cost.title : []))
  return Object.fromEntries(files.map((file) => [file, [...new Set(titlesIn(file))].sort()]))
}

export function writeSlowTests(list: SlowTests): void {
  writeFileSync(join(root, slowTestsFile), `${JSON.stringify(list, undefined, 2)}\n`)
}
