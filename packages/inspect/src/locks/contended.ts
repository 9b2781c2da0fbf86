/** Finds every lock, semaphore and election that has a holder. It reads all of them in one step. */
import { type QueueEntry, recipeKeys } from '@quorate/recipes'
import { inLogOrder, listContenders, shortPath } from '@quorate/recipes/internal'
import type { CopyView } from '../outage/copy-view.ts'
import { isLockKind, type LockKind, lockQueue, modesOf, shownKind } from './lock-queue.ts'

export interface Contended {
  readonly kind: LockKind
  readonly name: string
  /** Whether `name` is only the start of a very long name. */
  readonly isTruncated: boolean
  readonly queue: readonly QueueEntry[]
}

/** With `name`, finds only the resources of that name. */
export function findContended(view: CopyView, name?: string): Contended[] {
  const ephemeral = view.subtree('/recipes').filter(({ owner }) => owner !== undefined)
  const keyByFolder = new Map(
    ephemeral.map(({ path }) => [path.slice(0, path.lastIndexOf('/')), path]),
  )
  const found: Contended[] = []
  for (const [folder, path] of keyByFolder) {
    const recipe = recipeKeys.parse(path)
    if (recipe === undefined || !isLockKind(recipe.kind)) continue
    const { kind } = recipe
    const wanted = name ?? recipe.name
    if (recipeKeys.pathOf(kind, wanted) === folder) {
      // The holder of a lock with a long name also has a key at its short path.
      const short = kind === 'locks' ? shortPath(kind, wanted) : undefined
      const queue = queueIn(view, kind, short === undefined ? [folder] : [short, folder])
      found.push({ kind, name: wanted, isTruncated: false, queue })
    } else if (name === undefined && recipe.isTruncated) {
      found.push({ kind, name: wanted, isTruncated: true, queue: queueIn(view, kind, [folder]) })
    }
  }
  return joinLocks(found.filter(({ queue }) => queue.length > 0))
}

/** A lock and a read-write lock of one name are one resource, although 0.10.0 queues them apart. */
function joinLocks(found: readonly Contended[]): Contended[] {
  const groups = Map.groupBy(found, (one) =>
    one.kind.endsWith('locks') && !one.isTruncated ? one.name : one,
  )
  return Array.from(groups.values(), (group) => {
    const [first, second] = group as [Contended, Contended?]
    const queue = second ? [...first.queue, ...second.queue].sort(inLogOrder) : first.queue
    return { ...first, kind: shownKind(first.kind, queue), queue }
  })
}

function queueIn(view: CopyView, kind: LockKind, folders: readonly string[]): QueueEntry[] {
  const modes = new Set(modesOf(kind))
  return folders.flatMap((folder) =>
    lockQueue(view, kind, listContenders(view.state, folder, modes)),
  )
}
