/**
 * The operation with which a restore or an import writes nodes as they were elsewhere. A node gets its
 * data and its ACL in one revision.
 */
import { pathProblem, rootPath } from '../kv/paths.ts'
import { type Limits, maxOperationBytes, maxTtlMs, maxWholeNodes } from '../limits.ts'
import { type Acl, sizeOfIdentities } from './acl.ts'
import type { NodeHistory, Zxids } from './stat.ts'

/** A node's record, with the zxids that clients saw in place of one cluster's revisions. */
export interface SavedRecord extends Omit<NodeHistory, keyof Zxids | 'zxids'> {
  readonly zxids: Zxids
  readonly acl: Acl
  readonly isNull: boolean
  readonly lingers: 'container' | 'ttl' | undefined
}

export interface WholeNode {
  readonly path: string
  readonly value: Uint8Array
  /** The key's version; 0 for the root and for an implicit parent, which are not keys. */
  readonly version: number
  readonly isContainer: boolean
  /** It starts again when the node is written. */
  readonly ttlMs: number | undefined
  /** Omitted if the node comes from a cluster that kept no records. */
  readonly record?: SavedRecord
}

/** Raises a node's sequence counter to at least this, if the node exists. */
export interface MinCounter {
  readonly path: string
  readonly counter: number
}

/** Applies all of its changes in one revision, or none. It can be repeated. */
export interface RestoreOperation {
  readonly type: 'restore'
  readonly wallMs: number
  /** Each comes before the nodes below it. An implicit parent needs a key below it, here or stored. */
  readonly nodes: readonly WholeNode[]
  /** For nodes from a backup that has no counters. */
  readonly counters: readonly MinCounter[]
  /** Keys to delete if they exist. The Stat of a restored parent does not show the deletion. */
  readonly deleted: readonly string[]
  /** Refuses a node that `wouldOverwrite` a key. It needs the feature `restore-keeps-keys`. */
  readonly keepsKeys?: true
}

const maxZxid = 2n ** 63n - 1n
const counterProblem = 'a version or a sequence counter must be a whole number from 0'

/** Describes why the operation is invalid in any state; undefined if it is valid. */
export function restoreProblem(operation: RestoreOperation, limits: Limits): string | undefined {
  const { nodes, counters, deleted } = operation
  if (nodes.length + counters.length + deleted.length > maxWholeNodes) {
    return `one operation may restore at most ${maxWholeNodes} nodes`
  }
  if (sizeOfRestore(operation) > maxOperationBytes) return 'the nodes are too large'
  for (const node of nodes) {
    const problem = wholeNodeProblem(node, limits)
    if (problem !== undefined) return problem
  }
  return counters.every(({ counter }) => isCounter(counter)) ? undefined : counterProblem
}

/** Describes why a node is invalid in any state; undefined if it is valid. */
export function wholeNodeProblem(node: WholeNode, limits: Limits): string | undefined {
  const { path, value, version, record } = node
  if (value.length > limits.valueBytes) {
    return `a value may have at most ${limits.valueBytes} bytes, got ${value.length}`
  }
  if (!isCounter(version)) return counterProblem
  const problem = kindProblem(node) ?? (record && recordProblem(record))
  if (problem !== undefined || (path === rootPath && version === 0)) return problem
  return pathProblem(path, limits.pathBytes)
}

function kindProblem(node: WholeNode): string | undefined {
  const { path, value, version, isContainer, ttlMs, record } = node
  if (ttlMs !== undefined && !(isCount(ttlMs) && ttlMs >= 1 && ttlMs <= maxTtlMs)) {
    return `a time to live must be 1 to ${maxTtlMs} whole milliseconds`
  }
  if (ttlMs !== undefined && isContainer) return 'a key with a time to live cannot be a container'
  if (record?.lingers !== undefined && ttlMs === undefined) {
    return 'a container or TTL node needs a time to live'
  }
  if (record?.isNull === true && value.length > 0) return 'a node with null data has no value'
  if (version > 0) return undefined
  const hasData = value.length > 0 && path !== rootPath
  const isBare = record !== undefined && !hasData && !isContainer && ttlMs === undefined
  return isBare ? undefined : 'a node that is not a key has only a record'
}

function recordProblem(record: SavedRecord): string | undefined {
  const { createdAt, changedAt, dataChanges, aclChanges, childrenCreated, zxids } = record
  if (!isCount(createdAt) || !isCount(changedAt)) return 'a time must be a whole number from 0'
  if (![dataChanges, aclChanges, childrenCreated].every(isCounter)) return counterProblem
  const isZxid = (zxid: bigint) => zxid >= 0n && zxid <= maxZxid
  const areValid = isZxid(zxids.created) && isZxid(zxids.changed) && isZxid(zxids.childrenChanged)
  return areValid ? undefined : `a zxid must be 0 to ${maxZxid}`
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0
}

/** Leaves space to keep counting. */
function isCounter(value: number): boolean {
  return isCount(value) && value <= 2 ** 52
}

export function highestZxid({ zxids }: SavedRecord): bigint {
  let highest = zxids.created
  if (zxids.changed > highest) highest = zxids.changed
  if (zxids.childrenChanged > highest) highest = zxids.childrenChanged
  return highest
}

/** An upper bound of a node's size on the wire, in bytes. */
export function sizeOfWholeNode({ path, value, record }: WholeNode): number {
  const recordBytes = record === undefined ? 0 : 96 + sizeOfIdentities(record.acl)
  return 3 * path.length + value.length + 40 + recordBytes
}

export function sizeOfRestore({ nodes, counters, deleted }: RestoreOperation): number {
  let bytes = 32
  for (const node of nodes) bytes += sizeOfWholeNode(node)
  for (const { path } of counters) bytes += 3 * path.length + 24
  for (const path of deleted) bytes += 3 * path.length + 8
  return bytes
}
