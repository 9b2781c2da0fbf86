/**
 * Makes a queue native: enables the feature `queues`, and converts the keys of an earlier release.
 * Any peer may convert, also several at once.
 *
 * - No item is lost or doubled, because one entry deletes its key and imports it. A deletion fails if
 *   the key is gone, and each converter starts at the first key, so the order stays too.
 * - The keys do not change meanwhile. No earlier release has a session once the feature is enabled.
 *   A late put (`old-puts.ts`) needs the queue's own key, which the first entry deletes.
 * - Nothing overtakes them, because no other action is sent while any of the keys is left.
 */
import { type AbortOptions, OperationAbandonedError, QuorateError } from '@quorate/peer'
import { type ImportAction, importOf, type SavedItem, type Step } from '@quorate/peer/stateless'
import type { RecipePeer } from '../../arguments.ts'
import { runSerialized } from '../../contention/serialize.ts'
import { isCapacityError, isRefusal } from '../../keys/outcomes.ts'
import { dueClockOf } from '../../peer/due-clock.ts'
import { refuseIfStopped } from '../../peer/end-of-peer.ts'
import { PeerCache } from '../../peer/peer-cache.ts'
import { pauseOn } from '../../waiting/pause.ts'
import { warn } from '../../warning.ts'
import { portOf } from '../address.ts'
import { oldItems, savedPartOf } from './old-keys.ts'
import { hasOldKeys, OldQueue } from './old-queue.ts'

/** The size of the values after which a batch ends. */
export const maxBatchBytes = 256 * 1_024

/** How often a waiting call checks the peers again. */
export const recheckMs = 500

const warned = new PeerCache<true>('upgrade-warnings')

export function isNative(peer: RecipePeer, path: string): boolean {
  return portOf(peer).isEnabled() && !hasOldKeys(peer, path)
}

/**
 * Resolves once `isNative` holds. With `waits`, it waits for old peers and for space, and warns.
 *
 * @throws QuorateError ERR_QUORATE_STOPPED; the reason of `signal`; and without `waits`,
 * ERR_QUORATE_FEATURE_UNSUPPORTED or an error of capacity
 */
export async function whenNative(
  peer: RecipePeer,
  path: string,
  { signal, waits = false }: AbortOptions & { readonly waits?: boolean } = {},
): Promise<void> {
  while (!isNative(peer, path)) {
    await refuseIfStopped(peer, signal)
    try {
      const line = { path: `${path}/upgrade`, signal }
      await runSerialized(peer.state, line, () => convert(peer, path, signal))
      if (isNative(peer, path)) return
    } catch (error) {
      signal?.throwIfAborted()
      const isBlocked = isCapacityError(error) || isRefusal(error, unsupported)
      if (!(isBlocked ? waits : isConflict(error) || error instanceof OperationAbandonedError))
        throw error
      if (isBlocked) warnOnce(peer, `the jobs of ${path} wait: ${(error as Error).message}`)
    }
    // After a conflict, this pause leaves the work to the other converter.
    await pauseOn(peer.jobs.time, recheckMs, signal)
    signal?.throwIfAborted()
  }
}

const unsupported = 'ERR_QUORATE_FEATURE_UNSUPPORTED'

function unsupportedError(peers: readonly string[]): QuorateError {
  const text = `queues and schedules need every peer to be upgraded; upgrade or remove ${peers.join(', ')}`
  return new QuorateError(unsupported, text, { feature: 'queues', peers })
}

/** Whether a step failed because another peer has changed its key. */
export function isConflict(error: unknown): boolean {
  const codes = ['ERR_QUORATE_KEY_MISSING', 'ERR_QUORATE_KEY_EXISTS'] as const
  return isRefusal(error, 'ERR_QUORATE_VERSION_MISMATCH', ...codes)
}

function warnOnce(peer: RecipePeer, text: string): void {
  warned.get(peer.state, text, () => {
    warn(peer, text)
    return true
  })
}

async function convert(peer: RecipePeer, path: string, signal?: AbortSignal): Promise<void> {
  const queues = portOf(peer)
  const oldPeers = await queues.enable({ signal })
  if (oldPeers.length > 0) throw unsupportedError(oldPeers)
  while (hasOldKeys(peer, path)) {
    const action = nextImport(peer, path)
    if (action === undefined) return
    await queues.submit(path, action, { signal })
  }
}

/** An item's key is about as large as the native item, so the other keys can wait for the last step. */
function nextImport(peer: RecipePeer, path: string): ImportAction | undefined {
  const maxSteps = portOf(peer).limits().transactionSteps
  const old = new OldQueue(peer, path)
  if (old.get(path) !== undefined) return importOf({ steps: [{ type: 'delete', path }] })
  const deletionOf = (at: string): Step => ({ type: 'delete', path: at, recursive: true })
  const [items, steps]: [SavedItem[], Step[]] = [[], []]
  let bytes = 0
  for (const item of oldItems(old, path, dueClockOf(peer).now())) {
    // Its holder joined just as the feature was enabled, and may run it until its session ends.
    if (item.state === 'active') return undefined
    bytes += item.value.length
    if (items.length > 0 && (steps.length + 2 > maxSteps || bytes > maxBatchBytes)) break
    items.push(savedPartOf(item))
    steps.push(deletionOf(item.path))
    if (item.successorPath !== undefined) steps.push(deletionOf(item.successorPath))
  }
  if (items.length > 0) return importOf({ items, steps })
  const { isPaused } = old
  return importOf({ isPaused, steps: [deletionOf(isPaused ? `${path}/paused` : path)] })
}
