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

const pathsPerRead = 256

/** The first keys of the range. A page ends early once its values exceed `maxPageBytes`. */
export function readSubtree(
  tree: Tree,
  path: string,
  range: SubtreeRange,
): { entries: KeyValue[]; hasMore: boolean } {
  const { after, before, limit, recursive } = range
  const entries: KeyValue[] = []
  let bytes = 0
  let hasMore = false
  const visit = (each: string): boolean => {
    if (before !== undefined && !precedes(each, before)) return false
    const key = tree.get(each)
    if (key === undefined) return true
    hasMore = entries.length === limit || bytes >= maxPageBytes
    if (hasMore) return false
    entries.push(key)
    bytes += key.value.length
    return true
  }
  walk({ tree, visit }, path, after, recursive ? Number.POSITIVE_INFINITY : 1)
  return { entries, hasMore }
}

interface Walker {
  readonly tree: Tree
  /** Returns false to end the walk. */
  readonly visit: (path: string) => boolean
}

/**
 * Visits the paths that follow `after`, down to `depth` levels below `path`. Returns false once the
 * walk has ended. It is no generator, because each path would then pass through every level above it.
 */
function walk(walker: Walker, path: string, after: string | undefined, depth: number): boolean {
  const prefix = path === rootPath ? path : `${path}/`
  const name = after?.startsWith(prefix) ? after.slice(prefix.length).split('/', 1)[0] : undefined
  if (after === undefined || precedes(after, path)) {
    if (!walker.visit(path)) return false
  } else if (after !== path && name === undefined) return true
  if (depth === 0 || !walker.tree.hasChildren(path)) return true
  let last = name === undefined ? undefined : childOf(path, name)
  if (last !== undefined && !walk(walker, last, after, depth - 1)) return false
  do {
    const children = walker.tree.pageOfChildPaths(path, { after: last, limit: pathsPerRead })
    for (const child of children) if (!walk(walker, child, undefined, depth - 1)) return false
    last = children[pathsPerRead - 1]
  } while (last !== undefined)
  return true
}

/** Compares segment by segment. No path contains NUL, and it sorts before every character. */
function precedes(a: string, b: string): boolean {
  return a.replaceAll('/', '\0') < b.replaceAll('/', '\0')
}
