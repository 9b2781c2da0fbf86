/** Chooses the keys of a backup: those that would remain if every session ended. */

import type { KeyValue } from '@quorate/peer'
import { parentOf, rootPath, type Sliced } from '@quorate/replicated-state'
import { isMarker } from './markers.ts'

/** Yields the paths above a path, the nearest first, without the root. */
export function* ancestorsOf(path: string): Generator<string> {
  for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
    yield path.slice(0, end)
  }
}

/** The paths of the keys and of all nodes above them, without the root. */
export function* nodePathsOf(keys: readonly Pick<KeyValue, 'path'>[]): Sliced<Set<string>> {
  const paths = new Set<string>()
  for (const { path } of keys) {
    addAncestors(paths, path)
    paths.add(path)
    yield 1
  }
  return paths
}

/** `paths` must have the ancestors of each of its paths. */
function addAncestors(paths: Set<string>, path: string): void {
  for (let at = parentOf(path); at !== rootPath && !paths.has(at); at = parentOf(at)) paths.add(at)
}

/**
 * Leaves out ephemeral keys, and containers with only such keys below them, which nothing would
 * ever delete. `keys` must list each key before the keys below it.
 */
export function* lastingKeys<K extends Pick<KeyValue, 'path' | 'owner' | 'isContainer'>>(
  keys: readonly K[],
): Sliced<K[]> {
  const parents = new Set<string>()
  const parentsOfKept = new Set<string>()
  const kept: K[] = []
  for (const key of keys.toReversed()) {
    const { path, owner, isContainer } = key
    const isEmptied = isContainer && parents.has(path) && !parentsOfKept.has(path)
    const isKept = owner === undefined && !isEmptied && !isMarker(path)
    if (isKept) kept.push(key)
    addAncestors(parents, path)
    if (isKept) addAncestors(parentsOfKept, path)
    yield 1
  }
  return kept.reverse()
}

/** Counts as "Store size" in docs/reference/keys.md does. */
export function* storeBytesOf(
  keys: readonly Pick<KeyValue, 'path' | 'value'>[],
  recordBytes = 0,
): Sliced<number> {
  let bytes = 0
  for (const { value } of keys) bytes += value.length + 256
  for (const node of yield* nodePathsOf(keys)) bytes += 2 * node.length + 256 + recordBytes
  return bytes
}
