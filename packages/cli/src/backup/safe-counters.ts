/**
 * Chooses sequence counters for a backup that has none. A counter must be above the numbers
 * of deleted children too: ClickHouse, for example, remembers the last entry that it has read.
 */
import { type MinCounter, nameOf, parentOf, rootPath, type Sliced } from '@quorate/replicated-state'
import type { SavedKey } from './contents.ts'
import { nodePathsOf } from './selection.ts'

/** The most children that one revision of such a backup's cluster could give a parent. */
const childrenPerRevision = 4_096

/** Keeps cversion, which is about twice the counter, a positive 32-bit number. */
const maxEstimate = 1_000_000_000

/** A higher counter would soon have eleven digits, and then sort before all others. */
const maxCounter = 9_900_000_000

/** Returns a counter for every node, because any of them may once have had children. */
export function* safeCounters(keys: readonly SavedKey[], revision: number): Sliced<MinCounter[]> {
  const estimate = Math.min(revision * childrenPerRevision, maxEstimate)
  const paths = yield* nodePathsOf(keys)
  const named = new Map<string, number>()
  for (const path of paths) {
    // The prefix of a sequential node may end with digits too.
    const next = Number(/\d*$/.exec(nameOf(path).slice(-10))?.[0]) + 1
    const parent = parentOf(path)
    if (next <= maxCounter && next > (named.get(parent) ?? estimate)) named.set(parent, next)
    yield 1
  }
  const counters: MinCounter[] = []
  for (const path of [rootPath, ...paths]) {
    counters.push({ path, counter: named.get(path) ?? estimate })
    yield 1
  }
  return counters
}
