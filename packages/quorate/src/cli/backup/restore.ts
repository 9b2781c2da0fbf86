/**
 * Writes a checked backup to a running cluster. The store can be far larger than a transaction, so
 * a restore is not atomic. Instead every step can be repeated, and a marker key shows until the
 * last step that the restore is unfinished.
 */
import type { Peer } from '../../peer.ts'
import { realTime } from '../../real-time.ts'
import { exitCodes, Failure, failureOf, hasCode } from '../failure.ts'
import { readSubtree } from '../subtree.ts'
import type { Backup, SavedKey } from './format.ts'
import { restoreMarker, restoreOwner } from './markers.ts'
import { planRestore, refusal } from './plan.ts'
import { countersFor } from './tokens.ts'

type AbortOptions = { readonly signal: AbortSignal }

export interface Restoring {
  readonly peer: Peer
  readonly backup: Backup
  readonly mayReplace: boolean
  /** A fencing token that all later ones must exceed. */
  readonly aboveToken: bigint | undefined
  /** Runs one request with a time limit. */
  readonly ask: <T>(request: (options: AbortOptions) => Promise<T>) => Promise<T>
  readonly progress: (what: string, done: number, total: number) => void
}

/** How much is in flight at once. More would delay the application's own writes. */
const maxBatch = { keys: 512, bytes: 2 * 1024 * 1024 }

export async function restore(restoring: Restoring): Promise<void> {
  const { peer, backup, mayReplace, aboveToken, ask } = restoring
  const { state } = peer
  requireFit(peer, backup.keys)
  await ask((options) =>
    state.create(restoreOwner, new Uint8Array(), { ...options, ephemeral: true }),
  ).catch((error) => {
    throw hasCode(error, 'ERR_QUORATE_KEY_EXISTS') ? refusal('another restore is running') : error
  })
  const session = state.session.signal
  const { keys, cursor } = await ask((options) => readSubtree(peer, '/', options))
  const maxStoreBytes = peer.inspect().store.bytesAtMost
  const obsolete = planRestore(backup, { keys, maxStoreBytes, mayReplace })
  // Tokens rise first, so that no holder ever sees restored data with a token from before.
  const target = { ...cursor, sequence: peer.inspect().log.sequence }
  const counters = countersFor({
    header: backup.header,
    target,
    aboveToken,
    nowMs: realTime.dateNow(),
  })
  if (counters !== undefined) await ask((options) => peer.advance({ ...counters, ...options }))
  // Without its session this restore no longer excludes another.
  const owning: Restoring = {
    ...restoring,
    ask: (request) => ask(({ signal }) => request({ signal: AbortSignal.any([signal, session]) })),
  }
  try {
    await owning.ask((options) => state.set(restoreMarker, Buffer.from(backup.sha256), options))
    await replaceKeys(owning, obsolete)
    await owning.ask((options) => state.delete(restoreMarker, options))
  } catch (error) {
    const { exitCode, message } = failureOf(error)
    const text = `the restore is unfinished: ${message}. Run the same command again to finish it`
    throw new Failure(exitCode || exitCodes.failed, text)
  }
}

/** Checks each key against the cluster's limits, by building a step that is never committed. */
function requireFit({ state }: Peer, keys: readonly SavedKey[]): void {
  for (const { path, value, isContainer, ttlMs } of keys) {
    try {
      state.transaction().create(path, value, { container: isContainer, ttlMs })
    } catch (error) {
      throw refusal(`${failureOf(error).message}; see \`quorate reconfigure --limits\``)
    }
  }
}

async function replaceKeys(restoring: Restoring, obsolete: readonly string[]): Promise<void> {
  const { peer, backup } = restoring
  const { state } = peer
  const deletions = obsolete.map((path) => ({ path, value: new Uint8Array() }))
  await inBatches(restoring, 'Deleting', deletions, ({ path }, options) =>
    // A container goes with its last key, and a TTL key may expire.
    state.delete(path, options).catch((error) => {
      if (!hasCode(error, 'ERR_QUORATE_KEY_MISSING')) throw error
    }),
  )
  // Values that shrink go first, so that the store never exceeds its final size.
  const grows = ({ path, value }: SavedKey) =>
    value.length >= (state.local.get(path)?.value.length ?? 0)
  const groups = Object.groupBy(backup.keys, (key) => (grows(key) ? groupOf(key) : 'first'))
  const ordered = (['first', 'other', 'items', 'delayed'] as const).flatMap(
    (one) => groups[one] ?? [],
  )
  await inBatches(restoring, 'Restoring', ordered, (key, options) => write(peer, key, options))
}

/**
 * A running worker may finish a queue's item as soon as it exists. Items therefore go last, or their
 * other keys would be written after that, and stay for ever.
 */
function groupOf({ path }: SavedKey): 'items' | 'delayed' | 'other' {
  const folder = /^\/recipes\/(?:escaped\/)?queues\/[^/]+\/(items|delayed)\//.exec(path)?.[1]
  return folder === 'items' || folder === 'delayed' ? folder : 'other'
}

/** Never uses a plain `set`, which would make a persistent key of a TTL key that has just expired. */
async function write({ state }: Peer, key: SavedKey, options: AbortOptions): Promise<unknown> {
  const { path, value, isContainer, ttlMs } = key
  for (;;) {
    const present = state.local.get(path)
    // Leave an equal key alone, so that its watchers see no change.
    if (present && ttlMs === undefined && Buffer.compare(present.value, value) === 0) return
    try {
      return present === undefined
        ? await state.create(path, value, { ...options, container: isContainer, ttlMs })
        : await state.set(path, value, { ...options, ifVersion: present.version })
    } catch (error) {
      const isRace =
        hasCode(error, 'ERR_QUORATE_KEY_EXISTS') || hasCode(error, 'ERR_QUORATE_VERSION_MISMATCH')
      if (!isRace) throw error
    }
  }
}

async function inBatches<K extends Pick<SavedKey, 'value'>>(
  { ask, progress }: Restoring,
  what: string,
  keys: readonly K[],
  change: (key: K, options: AbortOptions) => Promise<unknown>,
): Promise<void> {
  for (let done = 0; done < keys.length; ) {
    const batch: K[] = []
    let bytes = 0
    for (const key of keys.slice(done, done + maxBatch.keys)) {
      if (bytes >= maxBatch.bytes) break
      bytes += key.value.length
      batch.push(key)
    }
    await ask((options) => Promise.all(batch.map((key) => change(key, options))))
    done += batch.length
    progress(what, done, keys.length)
  }
}
