/** Writes ZooKeeper's nodes to a running cluster as a restore does, and reads them back. */

import type { Peer } from '@quorate/peer'
import {
  type Acl,
  containerLingerMs,
  maxTtlMs,
  openAcl,
  parentOf,
  rootPath,
  type Sliced,
} from '@quorate/replicated-state'
import { wholeNodeAt } from './capture.ts'
import type { Contents, SavedKey } from './contents.ts'
import { isMarker } from './markers.ts'
import { refusal } from './plan.ts'
import { restore } from './restore.ts'
import { inTurns } from './turns.ts'
import { accessTo, type Writer } from './writing.ts'

/** A node that is not ephemeral, in ZooKeeper's terms. */
export interface SavedNode {
  readonly path: string
  /** Undefined is null. */
  readonly data: Uint8Array | undefined
  /** The empty list stands for `world:anyone` with all rights. */
  readonly acl: Acl
  readonly czxid: bigint
  readonly mzxid: bigint
  readonly pzxid: bigint
  readonly ctime: number
  readonly mtime: number
  /** Signed 32-bit numbers, as in a Stat. */
  readonly version: number
  readonly aversion: number
  /** How many children were ever created: `(cversion + numChildren) / 2` of a Stat. */
  readonly sequence: number
  readonly isContainer: boolean
  readonly ttlMs: number | undefined
}

export interface RestoringNodes extends Writer {
  /** In any order, with the root and with the parent of each. */
  readonly nodes: readonly SavedNode[]
  /** Identifies the nodes, so that an interrupted attempt can be finished without `mayReplace`. */
  readonly id: string
  /** A zxid that all later ones must exceed, as they do those of the nodes. */
  readonly aboveZxid: bigint | undefined
  readonly mayReplace: boolean
  /** The only part to check and replace. The other nodes must be its ancestors. @default '/' */
  readonly subtree?: string | undefined
  /** A key directly below `/zookeeper`, to write with the nodes. */
  readonly receipt?: Pick<SavedKey, 'path' | 'value'>
}

const noBytes = new Uint8Array(0)

/** @throws Failure, which says whether anything has changed */
export async function restoreNodes(restoring: RestoringNodes): Promise<void> {
  const { nodes, id, aboveZxid, receipt, ...others } = restoring
  const contents = await inTurns(contentsOf(nodes), others.signal)
  const backup = { ...(receipt ? withReceipt(contents, receipt) : contents), sha256: id }
  await restore({ ...others, backup, isKeysOnly: false, aboveToken: aboveZxid })
}

/** The receipt and its parent have records, or creating them would change the Stat of the root. */
function withReceipt(
  { keys, parents = [] }: Contents,
  { path, value }: Pick<SavedKey, 'path' | 'value'>,
): Contents {
  const record = {
    zxids: { created: 0n, changed: 0n, childrenChanged: 0n },
    ...{ createdAt: 0, changedAt: 0, dataChanges: 0, aclChanges: 0, childrenCreated: 0 },
    ...{ acl: openAcl, isNull: false, lingers: undefined },
  }
  const plain = { isContainer: false, ttlMs: undefined, record }
  return {
    keys: [...keys, { ...plain, path, value, version: 1 }],
    parents: [...parents, { ...plain, path: parentOf(path), value: noBytes, version: 0 }],
  }
}

function* contentsOf(nodes: readonly SavedNode[]): Sliced<Contents> {
  const paths = new Set<string>()
  const inner = new Set<string>()
  for (const { path } of nodes) {
    if (paths.has(path)) throw refusal(`the node ${path} is listed twice`)
    if (isMarker(path)) throw refusal(`the path ${path} is reserved; delete that node first`)
    paths.add(path)
    inner.add(parentOf(path))
    yield 1
  }
  const [keys, parents]: [SavedKey[], SavedKey[]] = [[], []]
  for (const node of nodes) {
    if (!paths.has(parentOf(node.path))) throw refusal(`the parent of ${node.path} is missing`)
    ;(node.path === rootPath ? parents : keys).push(keyOf(node, inner.has(node.path)))
    yield 1
  }
  return { keys, parents }
}

/**
 * An empty container would expire before the clients are back, and Curator's latch does not create it
 * again. So it gets the longest time to live, and a gateway deletes it once it has been used.
 */
function keyOf(node: SavedNode, hasChildren: boolean): SavedKey {
  // A container that has never had a child does not expire.
  const lingerMs = hasChildren || node.sequence === 0 ? containerLingerMs : maxTtlMs
  const { path, data, acl, isContainer, ttlMs } = node
  const dataChanges = node.version >>> 0
  return {
    path,
    value: data ?? noBytes,
    version: path === rootPath ? 0 : dataChanges + 1,
    isContainer: false,
    ttlMs: isContainer ? lingerMs : ttlMs,
    record: {
      zxids: { created: node.czxid, changed: node.mzxid, childrenChanged: node.pzxid },
      createdAt: node.ctime,
      changedAt: node.mtime,
      dataChanges,
      aclChanges: node.aversion >>> 0,
      childrenCreated: node.sequence < 0 ? node.sequence >>> 0 : node.sequence,
      acl,
      isNull: data === undefined,
      lingers: isContainer ? 'container' : ttlMs === undefined ? undefined : 'ttl',
    },
  }
}

/** Reads a node from this peer's copy; undefined if it does not exist. */
export function savedNodeAt(peer: Peer, path: string): SavedNode | undefined {
  const { replica } = accessTo(peer).view.state
  if (!replica.records.exists(path)) return undefined
  const { value, ttlMs, record } = wholeNodeAt(replica, path)
  return {
    path,
    data: record.isNull ? undefined : value,
    acl: record.acl,
    czxid: record.zxids.created,
    mzxid: record.zxids.changed,
    pzxid: record.zxids.childrenChanged,
    ctime: record.createdAt,
    mtime: record.changedAt,
    version: record.dataChanges | 0,
    aversion: record.aclChanges | 0,
    sequence: record.childrenCreated,
    isContainer: record.lingers === 'container',
    ttlMs: record.lingers === 'ttl' ? ttlMs : undefined,
  }
}
