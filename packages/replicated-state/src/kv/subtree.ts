/**
 * Reads a subtree in pages. The order is depth first: a key comes before the keys below it, and
 * siblings are sorted by name. A page costs time in proportion to its own size.
 */
import { maxPageBytes } from '../limits.ts'
import type { KeyValue } from './key-table.ts'
import { childOf, rootPath } from './paths.ts'
import type { Tree } from './tree.ts'

/** Both bounds are full paths. They are exclusive, and need not exist. */
export interface SubtreeRange {
  readonly after?: string | undefined
  readonly before?: string | undefined
  readonly limit: number
  /** The whole subtree, instead of the key itself and its direct children. */
  readonly recursive: boolean
}

const namesPerRead = 256

/** The first keys of the range. A page ends early once its values exceed `maxPageBytes`. */
export function readSubtree(
  tree: Tree,
  path: string,
  range: SubtreeRange,
): { entries: KeyValue[]; hasMore: boolean } {
  const { after, before, limit, recursive } = range
  const entries: KeyValue[] = []
  let bytes = 0
  for (const each of pathsFrom(tree, path, after, recursive ? Number.POSITIVE_INFINITY : 1)) {
    if (before !== undefined && !precedes(each, before)) break
    const key = tree.get(each)
    if (key === undefined) continue
    if (entries.length === limit || bytes >= maxPageBytes) return { entries, hasMore: true }
    entries.push(key)
    bytes += key.value.length
  }
  return { entries, hasMore: false }
}

/** Yields the paths that follow `after`, down to `depth` levels below `path`. */
function* pathsFrom(
  tree: Tree,
  path: string,
  after: string | undefined,
  depth: number,
): Generator<string, void, undefined> {
  const prefix = path === rootPath ? path : `${path}/`
  const isInside = after?.startsWith(prefix) === true
  if (after === undefined || precedes(after, path)) yield path
  else if (after !== path && !isInside) return
  if (depth === 0 || !tree.hasChildren(path)) return
  let name = isInside ? after?.slice(prefix.length).split('/', 1)[0] : undefined
  if (name !== undefined) yield* pathsFrom(tree, childOf(path, name), after, depth - 1)
  do {
    const names = tree.children(path, { after: name, limit: namesPerRead })
    for (const each of names) yield* pathsFrom(tree, childOf(path, each), undefined, depth - 1)
    name = names[namesPerRead - 1]
  } while (name !== undefined)
}

/** Compares segment by segment. No path contains NUL, and it sorts before every character. */
function precedes(a: string, b: string): boolean {
  return a.replaceAll('/', '\0') < b.replaceAll('/', '\0')
}
