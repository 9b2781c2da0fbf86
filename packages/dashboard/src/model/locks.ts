/** The view of locks, semaphores and elections, with their holders and waiters. */

import {
  type CopyView,
  isLockKind,
  type LockKind,
  lockQueue,
  modesOf,
  type Reading,
  shownKind,
} from '@quorate/inspect'
import { type QueueEntry, recipeKeys } from '@quorate/recipes'
import type { Contender, Listing, Resource } from '../protocol.ts'
import { ownerAt } from './keys.ts'
import { eachGroup, entryOf } from './recipe-keys.ts'

const maxRows = 100

/** In the order of the page. */
const kinds = {
  elections: 'election',
  locks: 'lock',
  'read-write-locks': 'read-write lock',
  semaphores: 'semaphore',
} as const satisfies Record<LockKind, Resource['kind']>

export function isContenderPath(path: string): boolean {
  return entryOf(path) !== undefined && isLockKind(recipeKeys.parse(path)?.kind ?? '')
}

export async function listLocks(reading: Reading, filter: string): Promise<Listing<Resource>> {
  const { peer } = reading
  const rows: Resource[] = []
  for (const folder of Object.keys(kinds) as LockKind[]) {
    const groups = eachGroup(reading, { folder, modes: modesOf(folder), filter })
    for await (const { name, path, entries, count } of groups) {
      await reading.pace()
      const queue = lockQueue(peer, folder, entries).map((entry) => contenderOf(peer, entry))
      if (queue.length === 0) continue
      if (rows.length === maxRows) return { rows, hasMore: true }
      const kind = kinds[shownKind(folder, queue)]
      const queueLength = count - (entries.length - queue.length)
      rows.push({ kind, name, path, queue, queueLength })
    }
  }
  return { rows, hasMore: false }
}

function contenderOf(peer: CopyView, entry: QueueEntry): Contender {
  const { path, mode, isHolder, since, heldSince } = entry
  const { name = 'no session', isDead } = ownerAt(peer, path)
  return {
    path,
    mode,
    isHolder,
    peer: name,
    isDead,
    since: since?.getTime(),
    heldSince: heldSince?.getTime(),
  }
}
