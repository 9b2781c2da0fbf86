/**
 * Restores queues and schedules beside the running application, which writes their keys by itself.
 * A key that it has written stays. The saved items join the new ones, so that no item is lost.
 *
 * An item's name is its number, and a new cluster starts at 1 again. So the restore first raises the
 * version of the queue's own key, which makes later puts take higher numbers. A saved item whose name
 * is in use by then gets a label, as an item with an id has. The label depends only on the backup, so
 * a repeated restore writes no item twice.
 */
import type { Sliced, Tree } from '@quorate/replicated-state'
import type { Contents, SavedKey } from './contents.ts'

/** Whether the key belongs to a queue, a schedule or a rate limiter. */
export function isOfRunningRecipe(path: string): boolean {
  return /^\/recipes\/(?:escaped\/)?(?:queues|schedules|schedule-runs|rate-limiters)\//.test(path)
}

/** The queue's folder, the subfolder, the label if any, the number, and the rest of the path. */
const itemPath =
  /^(\/recipes\/(?:escaped\/)?queues\/[^/]+)\/(items|taken)\/item-([^/]+-)?(\d{16})(\/.*)?$/

/** Whether it is an item whose name another item can have too. A label has a random part. */
export function isUnlabelledItem(path: string): boolean {
  const [, , folder, label] = itemPath.exec(path) ?? []
  return folder === 'items' && label === undefined
}

/** Returns the own key of each queue that has items, with a version that no item's number exceeds. */
export function* queueKeysOf(keys: readonly SavedKey[]): Sliced<Map<string, SavedKey>> {
  const highest = new Map<string, number>()
  for (const { path } of keys) {
    const [, queue, , , number] = itemPath.exec(path) ?? []
    if (queue !== undefined) highest.set(queue, Math.max(highest.get(queue) ?? 0, Number(number)))
    yield 1
  }
  const own = new Map<string, SavedKey>()
  for (const key of keys) {
    const number = highest.get(key.path)
    if (number !== undefined)
      own.set(key.path, { ...key, version: Math.max(key.version ?? 1, number) })
    yield 1
  }
  return own
}

interface Merge {
  readonly tree: Pick<Tree, 'get' | 'has'>
  /** From `queueKeysOf`, and already written. */
  readonly queues: ReadonlyMap<string, SavedKey>
  /** The backup's checksum. */
  readonly sha256: string
  /** Whether an equal item is one that this restore wrote before it was interrupted. */
  readonly isResumed: boolean
}

/** Returns the contents with those own keys, and with a label for each item whose name is in use. */
export function* besideNewItems({ keys, parents }: Contents, merge: Merge): Sliced<Contents> {
  const { tree, queues, sha256, isResumed } = merge
  const labelled = (number: string) => `item-${number}-0000-${sha256.slice(0, 12)}-${number}`
  const renamed = new Set<string>()
  for (const { path, value } of keys) {
    yield 1
    if (!isUnlabelledItem(path)) continue
    const [, queue = '', , , number = ''] = itemPath.exec(path) ?? []
    const present = tree.get(path)
    const isOwn = present === undefined || (isResumed && Buffer.compare(present.value, value) === 0)
    // A consumer keeps the name of an item that an operator has removed.
    const isHeld = !isResumed && tree.has(`${queue}/taken/item-${number}`)
    const wasRenamed = tree.has(`${queue}/taken/${labelled(number)}`)
    if (!isOwn || isHeld || wasRenamed) renamed.add(queue + number)
  }
  function* merged(all: readonly SavedKey[]): Sliced<SavedKey[]> {
    const result: SavedKey[] = []
    for (const key of all) {
      const [, queue = '', folder, label, number = '', rest = ''] = itemPath.exec(key.path) ?? []
      const isRenamed = label === undefined && renamed.has(queue + number)
      const path = `${queue}/${folder}/${labelled(number)}${rest}`
      result.push(isRenamed ? { ...key, path } : (queues.get(key.path) ?? key))
      yield 1
    }
    return result
  }
  return { keys: yield* merged(keys), ...(parents && { parents: yield* merged(parents) }) }
}
