/** Writes ZooKeeper's nodes to a running cluster as a restore does, and reads them back. */
import { type Acl, containerLingerMs, parentOf, rootPath } from '@quorate/replicated-state'
import type { Peer } from '../../peer.ts'
import { wholeNodeAt } from './capture.ts'
import type { SavedKey } from './contents.ts'
import { isMarker } from './markers.ts'
import { refusal } from './plan.ts'
import { restore } from './restore.ts'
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
}

const noBytes = new Uint8Array(0)

/** @throws Failure, which says whether anything has changed */
export async function restoreNodes(restoring: RestoringNodes): Promise<void> {
  const { peer, ask, progress, nodes, id, aboveZxid, mayReplace } = restoring
  requireTree(nodes)
  const all = nodes.map(keyOf)
  const keys = all.filter(({ path }) => path !== rootPath)
  const backup = { keys, parents: all.filter(({ path }) => path === rootPath), sha256: id }
  await restore({
    peer,
    ask,
    progress,
    backup,
    mayReplace,
    isKeysOnly: false,
    aboveToken: aboveZxid,
  })
}

function requireTree(nodes: readonly SavedNode[]): void {
  const paths = new Set<string>()
  for (const { path } of nodes) {
    if (paths.has(path)) throw refusal(`the node ${path} is listed twice`)
    if (isMarker(path)) throw refusal(`the path ${path} is reserved; delete that node first`)
    paths.add(path)
  }
  const orphan = nodes.find(({ path }) => !paths.has(parentOf(path)))
  if (orphan !== undefined) throw refusal(`the parent of ${orphan.path} is missing`)
}

function keyOf(node: SavedNode): SavedKey {
  const { path, data, acl, isContainer, ttlMs } = node
  const dataChanges = node.version >>> 0
  return {
    path,
    value: data ?? noBytes,
    version: path === rootPath ? 0 : dataChanges + 1,
    isContainer: false,
    ttlMs: isContainer ? containerLingerMs : ttlMs,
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

/** Reads a node from this peer's replica; undefined if it does not exist. */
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
