/** Selects the keys of a partial copy, in time that does not depend on the other keys. */
import { childOf, type KeyList, type KeyValue, type Replica } from '@quorate/replicated-state'
import type { Scope } from '../wire/generated/admin.js'

/** The keys are selected in one step, which must not hold up the leader's heartbeats. */
export const maxScopeNodes = 20_000

/** Stands for all keys below the lowest level, so that implicit parents exist in the copy too. */
const placeholder = { value: new Uint8Array(0), version: 1, revision: 0 }

/** Returns undefined if the scope is too large. */
export function keysIn({ tree }: Replica, { paths, depth }: Scope): KeyList | undefined {
  const countBelow = (path: string) =>
    depth === 'key' ? 0 : depth === 'children' ? tree.countChildren(path) : tree.countBelow(path)
  if (paths.reduce((sum, path) => sum + countBelow(path), 0) > maxScopeNodes) return undefined
  const nodes = [...paths]
  const parents: string[] = []
  // The loop also visits the nodes that it appends.
  for (const [i, path] of nodes.entries()) {
    if (!tree.hasChildren(path)) continue
    const isLowest = depth === 'key' || (depth === 'children' && i >= paths.length)
    if (isLowest) parents.push(path)
    else for (const child of tree.childPaths(path)) nodes.push(child)
  }
  const keys = tree.select(nodes)
  const below = (path: string) => ({ ...placeholder, path: childOf(path, '-') }) as KeyValue
  return {
    length: keys.length + parents.length,
    at: (i) => (i < keys.length ? keys.at(i) : below(parents[i - keys.length] as string)),
  }
}
