/**
 * A caller of a read-write lock has two keys, its twins. One is in the queue of the lock of that name.
 * The other is in a folder of its own, because a peer of 0.10.0 queues only there and would otherwise
 * write beside this caller. One transaction creates both, the lock's key first.
 *
 * This file shows the two keys as one entry, and removes them together.
 */
import type { State } from '@quorate/peer'
import { isRefusal } from '../keys/outcomes.ts'
import { recipeKeys } from '../names/recipe-keys.ts'
import { contenderOf, decodeTag, nearestContenders } from './contenders.ts'
import type { QueueEntry } from './queue-entry.ts'
import { type Contender, readWriteRules } from './rules.ts'

const modes = new Set(Object.keys(readWriteRules))

interface Twin extends Contender {
  readonly folder: string
  readonly isOfLock: boolean
}

/** Returns undefined unless `path` is one of two twins that both exist. */
export function twinOf(local: State['local'], path: string): Twin | undefined {
  const recipe = recipeKeys.parse(path)
  const own = contenderOf('', path.slice(path.lastIndexOf('/') + 1))
  if (own === undefined || (recipe?.kind !== 'locks' && recipe?.kind !== 'read-write-locks'))
    return undefined
  const isOfLock = recipe.kind !== 'locks'
  const folder = recipeKeys.pathOf(isOfLock ? 'locks' : 'read-write-locks', recipe.name)
  const mode = own.mode === 'read' ? 'read' : isOfLock ? 'lock' : 'write'
  const number = `${Number(path.slice(-16)) + (isOfLock ? -1 : 1)}`.padStart(16, '0')
  const twin = `${folder}/${mode}-${number}`
  const attempt = attemptAt(local, twin)
  if (attempt === undefined || attempt !== attemptAt(local, path)) return undefined
  return { path: twin, mode, folder, isOfLock }
}

function attemptAt(local: State['local'], path: string): string | undefined {
  try {
    const key = local.get(path)
    return key && decodeTag(key.value)?.attempt
  } catch (error) {
    // The name of a lock may be too long for the other folder.
    if (isRefusal(error, 'ERR_QUORATE_PATH')) return undefined
    throw error
  }
}

/** Keeps the lock's entry of each pair. It is a holder only if its twin is one too. */
export function joinTwins(local: State['local'], entries: readonly QueueEntry[]): QueueEntry[] {
  return entries.flatMap((entry) => {
    const twin = twinOf(local, entry.path)
    if (twin === undefined) return entry
    if (twin.isOfLock) return []
    const { folder, mode, path: before } = twin
    const earlier = nearestContenders(local, folder, { modes, limit: 1, before })
    if (readWriteRules[mode]?.(earlier).length === 0) return { ...entry, mode }
    return { ...entry, mode, isHolder: false, heldSince: undefined }
  })
}

/** The keys to delete, in order to remove the contender at `path`. */
export function keysOfContender(local: State['local'], path: string): string[] {
  const twin = twinOf(local, path)
  return twin === undefined ? [path] : [path, twin.path]
}
