/** Orders the keys of a restore, and packs whole nodes into operations. */
import {
  maxOperationBytes,
  maxWholeNodes,
  parentOf,
  rootPath,
  type Sliced,
  sizeOfWholeNode,
  type WholeNode,
} from '@quorate/replicated-state'
import type { Contents, SavedKey } from './contents.ts'
import { byPath } from './turns.ts'

/** A larger operation would delay the application's own writes. */
const targetBatch = { nodes: maxWholeNodes - 512, bytes: 1024 * 1024 }

/** The size of the value that the cluster has at a path; 0 if it has none. */
type PresentBytes = (path: string) => number

/** Values that shrink go first, so that the store never exceeds its final size. */
export function* inWritingOrder(
  keys: readonly SavedKey[],
  presentBytes: PresentBytes,
): Sliced<SavedKey[]> {
  const [first, others]: [SavedKey[], SavedKey[]] = [[], []]
  for (const key of keys) {
    ;(shrinks(key, presentBytes) ? first : others).push(key)
    yield 1
  }
  return first.concat(others)
}

function shrinks({ path, value }: SavedKey, presentBytes: PresentBytes): boolean {
  return value.length < presentBytes(path)
}

export function asWholeNode(key: SavedKey): WholeNode {
  return key.version === undefined ? { ...key, version: 1 } : (key as WholeNode)
}

/**
 * Returns the nodes of each operation. A parent is written before its children, so that its ACL hides
 * their names. It shares an operation with its first child if they fit, because an implicit parent
 * cannot exist alone, and a TTL node would expire.
 */
export function* batchesOf(contents: Contents, presentBytes: PresentBytes): Sliced<WholeNode[][]> {
  const batches: WholeNode[][] = []
  let batch: WholeNode[] = []
  let bytes = 0
  for (const chain of yield* chainsOf(contents, presentBytes)) {
    let isFull = batch.length >= targetBatch.nodes || bytes >= targetBatch.bytes
    for (const part of partsOf(chain)) {
      const size = part.reduce((sum, node) => sum + sizeOfWholeNode(node), 0)
      isFull ||= batch.length + part.length > maxWholeNodes || bytes + size > maxOperationBytes - 64
      if (isFull && batch.length > 0) {
        batches.push(batch)
        ;[batch, bytes] = [[], 0]
      }
      isFull = false
      batch.push(...part)
      bytes += size
    }
    yield chain.length
  }
  return batch.length > 0 ? [...batches, batch] : batches
}

/** Returns each leaf, after those nodes above it that no earlier chain has. */
function* chainsOf(
  { keys, parents = [] }: Contents,
  presentBytes: PresentBytes,
): Sliced<WholeNode[][]> {
  const unwritten = yield* byPath(parents)
  const root = unwritten.get(rootPath)
  const chains = root === undefined ? [] : [[asWholeNode(root)]]
  const inner = new Set<string>()
  for (const { path } of keys) {
    for (let at = parentOf(path); !inner.has(at); at = parentOf(at)) inner.add(at)
    yield 1
  }
  for (const key of keys) {
    if (inner.has(key.path)) unwritten.set(key.path, key)
    yield 1
  }
  for (const key of yield* inWritingOrder(keys, presentBytes)) {
    yield 1
    const { path } = key
    if (inner.has(path) && !(shrinks(key, presentBytes) && unwritten.delete(path))) continue
    const chain = [asWholeNode(key)]
    for (let at = parentOf(path); at !== rootPath; at = parentOf(at)) {
      const above = unwritten.get(at)
      if (above !== undefined) chain.push(asWholeNode(above))
      unwritten.delete(at)
    }
    chains.push(chain.reverse())
  }
  return chains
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
