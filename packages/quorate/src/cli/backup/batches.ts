/** Orders the keys of a restore, and packs whole nodes into operations. */
import {
  maxOperationBytes,
  maxWholeNodes,
  parentOf,
  rootPath,
  sizeOfWholeNode,
  type WholeNode,
} from '@quorate/replicated-state'
import type { Contents, SavedKey } from './contents.ts'

/** A larger operation would delay the application's own writes. */
const targetBatch = { nodes: maxWholeNodes - 512, bytes: 1024 * 1024 }

/** The size of the value that the cluster has at a path; 0 if it has none. */
type PresentBytes = (path: string) => number

/** Values that shrink go first, so that the store never exceeds its final size. */
export function inWritingOrder(keys: readonly SavedKey[], presentBytes: PresentBytes): SavedKey[] {
  const groups = Object.groupBy(keys, (key) =>
    shrinks(key, presentBytes) ? 'first' : groupOf(key),
  )
  return (['first', 'other', 'items', 'delayed'] as const).flatMap((one) => groups[one] ?? [])
}

function shrinks({ path, value }: SavedKey, presentBytes: PresentBytes): boolean {
  return value.length < presentBytes(path)
}

/**
 * A running worker may finish a queue's item as soon as it exists. Items therefore go last, or their
 * other keys would be written after that, and stay for ever.
 */
function groupOf({ path }: SavedKey): 'items' | 'delayed' | 'other' {
  const folder = /^\/recipes\/(?:escaped\/)?queues\/[^/]+\/(items|delayed)\//.exec(path)?.[1]
  return folder === 'items' || folder === 'delayed' ? folder : 'other'
}

export function asWholeNode(key: SavedKey): WholeNode {
  return key.version === undefined ? { ...key, version: 1 } : (key as WholeNode)
}

/**
 * Yields the nodes of each operation. A parent is written before its children, so that its ACL hides
 * their names. It shares an operation with its first child if they fit, because an implicit parent
 * cannot exist alone, and a TTL node would expire.
 */
export function* batchesOf(contents: Contents, presentBytes: PresentBytes): Generator<WholeNode[]> {
  let batch: WholeNode[] = []
  let bytes = 0
  for (const chain of chainsOf(contents, presentBytes)) {
    let isFull = batch.length >= targetBatch.nodes || bytes >= targetBatch.bytes
    for (const part of partsOf(chain)) {
      const size = part.reduce((sum, node) => sum + sizeOfWholeNode(node), 0)
      isFull ||= batch.length + part.length > maxWholeNodes || bytes + size > maxOperationBytes - 64
      if (isFull && batch.length > 0) {
        yield batch
        ;[batch, bytes] = [[], 0]
      }
      isFull = false
      batch.push(...part)
      bytes += size
    }
  }
  if (batch.length > 0) yield batch
}

/** Yields each leaf, after those nodes above it that no earlier chain has. */
function* chainsOf({ keys, parents = [] }: Contents, presentBytes: PresentBytes) {
  const unwritten = new Map(parents.map((node) => [node.path, node]))
  const root = unwritten.get(rootPath)
  if (root !== undefined) yield [asWholeNode(root)]
  const inner = new Set<string>()
  for (const { path } of keys) {
    for (let at = parentOf(path); !inner.has(at); at = parentOf(at)) inner.add(at)
  }
  for (const key of keys) if (inner.has(key.path)) unwritten.set(key.path, key)
  for (const key of inWritingOrder(keys, presentBytes)) {
    const { path } = key
    if (inner.has(path) && !(shrinks(key, presentBytes) && unwritten.delete(path))) continue
    const chain = [asWholeNode(key)]
    for (let at = parentOf(path); at !== rootPath; at = parentOf(at)) {
      const above = unwritten.get(at)
      if (above !== undefined) chain.push(asWholeNode(above))
      unwritten.delete(at)
    }
    yield chain.reverse()
  }
}

/** Splits a chain after each key. */
function* partsOf(chain: readonly WholeNode[]): Generator<readonly WholeNode[]> {
  let start = 0
  for (const [i, { version }] of chain.entries()) {
    if (version === 0 && i < chain.length - 1) continue
    yield chain.slice(start, i + 1)
    start = i + 1
  }
}
