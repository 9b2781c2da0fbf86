/** The ancestors of the subtrees that clients are confined to, as those clients see them. */
import { type Acl, childOf, type NodeStat, type StateCopy } from '@quorate/replicated-state'
import type { Subtrees } from '../access/subtrees.ts'
import { nodeAt, reservedNode } from './node-view.ts'

/** The Stat and the children of an ancestor. They show nothing of the other keys. */
export function ancestorAt(
  copy: StateCopy,
  path: string,
  names: readonly string[],
): { stat: NodeStat; children: readonly string[] } {
  const children = names.filter((name) => nodeAt(copy, childOf(path, name)) !== undefined)
  return { stat: reservedNode(children.length).stat, children }
}

/** The ACL of an ancestor of a subtree; undefined for a missing node and for any other path. */
export function aclOfAncestor(copy: StateCopy, subtrees: Subtrees, path: string): Acl | undefined {
  const isAncestor = !subtrees.contains(path) && subtrees.namesBelow(path) !== undefined
  return isAncestor ? nodeAt(copy, path)?.acl : undefined
}

/** The Stat that a client sees in place of the node's own; undefined if the client may see that. */
export function maskedStat(
  copy: StateCopy,
  subtrees: Subtrees,
  path: string,
): NodeStat | undefined {
  const names = subtrees.contains(path) ? undefined : subtrees.namesBelow(path)
  return names && ancestorAt(copy, path, names).stat
}
