/** Confines a restore or an import to one subtree, so that other applications can run beside it. */
import type { KeyValue } from '@quorate/peer'
import { bytesOfRecord, type NodeRecords, rootPath, type Sliced } from '@quorate/replicated-state'
import type { Contents, SavedKey } from './contents.ts'
import { isMarker } from './markers.ts'
import { nodePathsOf, storeBytesOf } from './selection.ts'
import { filtered } from './turns.ts'

/** Whether the path is the subtree's top or below it. */
export function isWithin(path: string, subtree: string): boolean {
  if (subtree === rootPath) return true
  return path.startsWith(subtree) && (path[subtree.length] ?? '/') === '/'
}

export function isAbove(path: string, subtree: string): boolean {
  return path !== subtree && isWithin(subtree, path)
}

/** The nodes of a subtree, and those above it. */
export function selectSubtree({ keys, parents, queues = [] }: Contents, subtree: string): Contents {
  const isSelected = ({ path }: SavedKey) => isWithin(path, subtree) || isAbove(path, subtree)
  return {
    keys: keys.filter(isSelected),
    ...(parents && { parents: parents.filter(isSelected) }),
    queues: queues.filter(({ path }) => isWithin(path, subtree)),
  }
}

/** Separates the nodes above the subtree from the others. */
export function* splitAncestors(
  { keys, parents }: Contents,
  subtree: string,
): Sliced<{ ancestors: SavedKey[]; own: Contents }> {
  const isAncestor = ({ path }: SavedKey) => isAbove(path, subtree)
  const isOwn = (key: SavedKey) => !isAncestor(key)
  const ancestors = yield* filtered([parents ?? [], keys].flat(), isAncestor)
  const ownParents = parents && { parents: yield* filtered(parents, isOwn) }
  return { ancestors, own: { keys: yield* filtered(keys, isOwn), ...ownParents } }
}

export interface Confined {
  readonly contents: Contents
  /** The part of the store that is outside the subtree, and stays. Ephemeral keys are not counted. */
  readonly keptBytes: number
}

/**
 * Leaves out the nodes above the subtree that other applications already use. The others are written,
 * because their ACLs protect the subtree.
 */
export function* confine(
  contents: Contents,
  subtree: string,
  cluster: { readonly keys: readonly KeyValue[]; readonly records: NodeRecords },
): Sliced<Confined> {
  if (subtree === rootPath) return { contents, keptBytes: 0 }
  const { keys, records } = cluster
  const outside = yield* filtered(keys, ({ path }) => !isWithin(path, subtree) && !isMarker(path))
  const used = yield* nodePathsOf(outside)
  const root = records.of(rootPath)
  if (outside.length > 0 || root.acl.length > 0 || root.data?.length) used.add(rootPath)
  const lasting = yield* filtered(outside, ({ owner }) => owner === undefined)
  let keptBytes = yield* storeBytesOf(lasting)
  for (const path of used) {
    keptBytes += bytesOfRecord(records.stored(path))
    yield 1
  }
  const isWritten = ({ path }: SavedKey) => !(used.has(path) && isAbove(path, subtree))
  const parents = contents.parents && (yield* filtered(contents.parents, isWritten))
  const written = yield* filtered(contents.keys, isWritten)
  return { contents: { keys: written, ...(parents && { parents }) }, keptBytes }
}
