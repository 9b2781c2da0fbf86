/** Converts the restore of whole nodes to and from its wire form. Reading returns undefined if out of range. */
import { openAcl } from '../nodes/acl.ts'
import { lingerKinds } from '../nodes/records.ts'
import type { RestoreOperation, WholeNode } from '../nodes/whole-nodes.ts'
import type { WholeNode as WireNode, Restore as WireRestore } from './generated/wire.js'
import { isNumber } from './ranges.ts'

export function wireRestore(restore: RestoreOperation): WireRestore {
  const { wallMs, nodes, counters, deleted, keepsKeys = false } = restore
  return {
    wallMs,
    nodes: nodes.map(wireNode),
    counters: [...counters],
    deleted: [...deleted],
    keepsKeys,
  }
}

/** The encoder skips the fields that are missing. */
function wireNode(node: WholeNode): WireNode {
  if (node.record === undefined) return node as unknown as WireNode
  const { acl, isNull, lingers } = node.record
  const record = { history: node.record, acl, isNull, lingers: lingerKinds.indexOf(lingers) }
  return { ...node, record } as unknown as WireNode
}

/** The numbers of a node are checked when the operation is applied. */
export function readRestore(wire: WireRestore): RestoreOperation | undefined {
  const { wallMs, nodes, counters, deleted, keepsKeys } = wire
  const read = nodes.map(readNode)
  if (!isNumber(wallMs) || !read.every((node) => node !== undefined)) return undefined
  return {
    type: 'restore',
    wallMs,
    nodes: read,
    counters,
    deleted,
    ...(keepsKeys && { keepsKeys }),
  }
}

function readNode(wire: WireNode): WholeNode | undefined {
  const { path, value, version, isContainer } = wire
  const ttlMs = wire.ttlMs === 0 ? undefined : wire.ttlMs
  if (wire.record === undefined) return { path, value, version, isContainer, ttlMs }
  const { history, acl, isNull, lingers } = wire.record
  if (history?.zxids === undefined || lingers >= lingerKinds.length) return undefined
  const { created, changed, childrenChanged } = history.zxids
  if (created === undefined || changed === undefined || childrenChanged === undefined) {
    return undefined
  }
  const record = {
    zxids: { created, changed, childrenChanged },
    createdAt: history.createdAt,
    changedAt: history.changedAt,
    dataChanges: history.dataChanges,
    aclChanges: history.aclChanges,
    childrenCreated: history.childrenCreated,
    acl: acl.length === 0 ? openAcl : acl,
    isNull,
    lingers: lingerKinds[lingers],
  }
  return { path, value, version, isContainer, ttlMs, record }
}
