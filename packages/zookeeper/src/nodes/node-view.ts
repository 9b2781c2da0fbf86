/** The copy as ZooKeeper's clients see it: with implicit parents, the root and `/zookeeper`. */
import {
  type Acl,
  type NodeStat,
  nameOf,
  rights,
  rootPath,
  type StateCopy,
} from '@quorate/replicated-state'

export interface Node {
  readonly stat: NodeStat
  readonly acl: Acl
  /** Undefined is ZooKeeper's null. */
  readonly data: Uint8Array | undefined
}

const reservedName = 'zookeeper'
const reservedRoot = `/${reservedName}`

/** These nodes are empty and read-only. Curator reads `config` when it connects. */
const reservedChildren = new Map([
  [reservedRoot, ['config', 'quota']],
  [`${reservedRoot}/config`, []],
  [`${reservedRoot}/quota`, []],
])

const readOnly: Acl = [{ rights: rights.read, scheme: 'world', id: 'anyone' }]

/** Whether the path is `/zookeeper` or below it. Native keys there are hidden. */
export function isReserved(path: string): boolean {
  return path.startsWith(reservedRoot) && (path[reservedRoot.length] ?? '/') === '/'
}

export function isReservedNode(path: string): boolean {
  return reservedChildren.has(path)
}

export function nodeAt({ tree, records }: StateCopy, path: string): Node | undefined {
  if (isReserved(path)) {
    const children = reservedChildren.get(path)?.length
    return children === undefined ? undefined : reservedNode(children)
  }
  if (!records.exists(path)) return undefined
  const record = records.of(path)
  const data = record.data ?? (record.isNull ? undefined : tree.get(path)?.value)
  const stat = records.statOf(record)
  if (path !== rootPath || records.exists(reservedRoot)) return { stat, acl: record.acl, data }
  // As in ZooKeeper, `/zookeeper` is a child that was never created, so an empty root has cversion -1.
  return { stat: { ...stat, children: stat.children + 1 }, acl: record.acl, data }
}

/** The names of the children as they are now, however late the caller goes through them. */
export function childrenAt({ tree, records }: StateCopy, path: string): Iterable<string> {
  if (isReserved(path)) return reservedChildren.get(path) ?? []
  return namesOf(tree.childPaths(path), path === rootPath && !records.exists(reservedRoot))
}

function* namesOf(paths: Iterable<string>, addsReserved: boolean): Iterable<string> {
  for (const path of paths) yield nameOf(path)
  if (addsReserved) yield reservedName
}

/** Counts the nodes at any depth below the path. */
export function countBelow({ tree, records }: StateCopy, path: string): number {
  if (isReserved(path)) return reservedChildren.get(path)?.length ?? 0
  if (path !== rootPath) return tree.countBelow(path)
  const hidden = records.exists(reservedRoot) ? 1 + tree.countBelow(reservedRoot) : 0
  return tree.countBelow(path) - hidden + reservedChildren.size
}

/** An empty, read-only node whose Stat is blank but for its children. */
export function reservedNode(children: number): Node {
  const revisions = { created: 0, changed: 0, childrenChanged: 0, createdAt: 0, changedAt: 0 }
  const counts = { dataChanges: 0, aclChanges: 0, childrenCreated: children, children }
  const stat = { ...revisions, ...counts, dataBytes: 0, owner: 0 }
  return { stat, acl: readOnly, data: new Uint8Array(0) }
}
