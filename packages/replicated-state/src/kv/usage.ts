/** Finds the folders that fill the store, for an operator. */
import type { Queue } from '../queues/queue.ts'
import { parentOf, rootPath } from './paths.ts'
import type { Sliced } from './sliced.ts'
import { bytesOfKey, type Tree } from './tree.ts'

export interface FolderUsage {
  /** A folder or a large key. It excludes the listed folders below it. */
  readonly path: string
  /** A queue's items count as keys. */
  readonly keys: number
  /** Its part of the size of the store, from 0 to 1. */
  readonly share: number
}

/** A smaller folder counts towards its parent. */
const minShare = 0.05
/** A smaller key counts towards its folder. */
const minKeyShare = 0.25
const maxFolders = 3
/** Everything that belongs to one recipe of one name. Below `escaped`, the name is one level deeper. */
const recipeFolder = /^\/recipes\/(?:escaped\/)?[^/]+\/[^/]+/

interface Tally {
  keys: number
  bytes: number
}

/** The largest folders, largest first. It reads the keys as they were at the first step. */
export function* largestFolders(
  tree: Pick<Tree, 'list' | 'bytes'>,
  queues: Iterable<Queue> = [],
): Sliced<FolderUsage[]> {
  const list = tree.list()
  const byDepth: Map<string, Tally>[] = []
  let total = 0
  for (const { path, items, bytes } of queues) {
    if (bytes > 0) add(byDepth, path, items.size, bytes)
    total += bytes
  }
  const largeBytes = minKeyShare * (tree.bytes + total)
  for (let position = 0; position < list.length; position++) {
    const key = list.at(position)
    const bytes = bytesOfKey(key)
    const own = bytes >= largeBytes ? key.path : parentOf(key.path)
    add(byDepth, recipeFolder.exec(key.path)?.[0] ?? own, 1, bytes)
    total += bytes
    yield 1
  }
  const folders: FolderUsage[] = []
  for (let depth = byDepth.length - 1; depth >= 0; depth--) {
    for (const [path, { keys, bytes }] of byDepth[depth] ?? []) {
      if (bytes >= minShare * total) folders.push({ path, keys, share: bytes / total })
      else if (depth > 0) add(byDepth, parentOf(path), keys, bytes)
      yield 1
    }
  }
  return folders.sort((a, b) => b.share - a.share).slice(0, maxFolders)
}

function add(byDepth: Map<string, Tally>[], path: string, keys: number, bytes: number): void {
  const depth = depthOf(path)
  const tallies = byDepth[depth] ?? new Map<string, Tally>()
  byDepth[depth] = tallies
  const tally = tallies.get(path)
  if (tally === undefined) tallies.set(path, { keys, bytes })
  else {
    tally.keys += keys
    tally.bytes += bytes
  }
}

function depthOf(path: string): number {
  if (path === rootPath) return 0
  let depth = 0
  for (let at = 0; at >= 0; at = path.indexOf('/', at + 1)) depth++
  return depth
}
