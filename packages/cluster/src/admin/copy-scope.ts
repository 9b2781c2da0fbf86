/** Selects the keys and queues of a partial copy, in time that does not depend on the other keys. */
import {
  childOf,
  type KeyValue,
  type SnapshotWriter,
  type StateCopy,
} from '@quorate/replicated-state'
import type { Scope } from '../wire/generated/admin.js'

type Part = ConstructorParameters<typeof SnapshotWriter>[2]

/** The keys are selected in one step, which must not hold up the leader's heartbeats. */
export const maxScopeNodes = 20_000

/** Stands for all keys below the lowest level, so that implicit parents exist in the copy too. */
const placeholder = { value: new Uint8Array(0), version: 1, revision: 0 }

/** Returns undefined if the scope is too large. Only a whole subtree includes its queues. */
export function partIn(copy: StateCopy, { paths, depth }: Scope): Part {
  const { tree } = copy
  const queues = [...(depth === 'subtree' ? copy.queues : [])].filter((queue) =>
    paths.some((path) => path === '/' || `${queue.path}/`.startsWith(`${path}/`)),
  )
  const records = queues.reduce(
    (sum, { items, schedules }) => sum + 1 + items.size + schedules.size,
    0,
  )
  const countBelow = (path: string) =>
    depth === 'key' ? 0 : depth === 'children' ? tree.countChildren(path) : tree.countBelow(path)
  if (paths.reduce((sum, path) => sum + countBelow(path), records) > maxScopeNodes) return undefined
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
  const at = (i: number) =>
    i < keys.length ? keys.at(i) : below(parents[i - keys.length] as string)
  return {
    keys: { length: keys.length + parents.length, at },
    queues: queues.map((queue) => queue.record),
  }
}
