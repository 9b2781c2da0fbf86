/**
 * Promotion: moves delayed items that are due to the end of `items`. Every worker and every `take`
 * does it, so it needs no leader. The names in `delayed` sort by due time, so only the first is read.
 */

import { type AbortOptions, OperationAbandonedError, type Transaction } from '@quorate/peer'
import { runSerialized } from '../contention/serialize.ts'
import { withTurn } from '../contention/turn.ts'
import { capacityRetryMs, isRefusal } from '../keys/outcomes.ts'
import { confirmClock, dueClockOf } from '../peer/due-clock.ts'
import type { KeyPeer, KeyState } from '../peer/key-peer.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { Waiter } from '../waiting/waiter.ts'
import { warn } from '../warning.ts'
import type { QueueKeys, StoredItem } from './keys.ts'
import { labelOf, newPlace, timeOf } from './labels.ts'
import {
  addAt,
  append,
  empty,
  isConflict,
  maxBatchBytes,
  maxMoves,
  maxWaitMs,
  removeFromPlace,
} from './steps.ts'

/** 100 years. */
export const maxDelayMs = 100 * 365 * 86_400_000

export function isDelay(ms: unknown): ms is number {
  return typeof ms === 'number' && ms >= 0 && ms <= maxDelayMs
}

/** More than one promotion adds to the store. */
const reservedBytes = 12_288

/** A long wait reads the wall clock this often, because it may be set meanwhile. */
const maxSleepMs = 60_000

/**
 * An item takes more space in `items` than in `delayed`, so a store that is full of delayed items
 * could never be emptied. The folder's own key therefore reserves the space for one promotion. It
 * is a container, and goes with the last delayed item.
 */
export async function reserveForPromotion(
  state: KeyState,
  keys: QueueKeys,
  { signal }: AbortOptions,
): Promise<void> {
  const key = state.local.get(keys.delayed)
  if (key !== undefined && key.value.length > 0) return
  const padding = new Uint8Array(reservedBytes)
  try {
    if (key === undefined) await state.create(keys.delayed, padding, { container: true, signal })
    else await state.set(keys.delayed, padding, { ifRevision: key.revision, signal })
  } catch (error) {
    // The caller's own write reports an abort or a stop with the right outcome.
    if (error instanceof OperationAbandonedError || isConflict(error)) return
    // A cluster with very low limits does without the reserve.
    if (!isRefusal(error, 'ERR_QUORATE_VALUE_SIZE')) throw error
  }
}

/** Promotes one batch, if any item is due. */
export async function promoteDue(
  peer: KeyPeer,
  keys: QueueKeys,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { state } = peer
  const isDue = () => msUntilDue(peer, keys) <= 0
  const confirming = confirmIfDelayed(peer, keys, signal)
  if (confirming !== undefined) await confirming
  if (!isDue()) return
  await withTurn(state, { path: keys.items, line: '/due', maxWaitMs, signal }, async (turn) => {
    let limit = maxMoves
    let usesReserve = false
    while (isDue()) {
      await turn.wait(isDue)
      await confirmClock(dueClockOf(peer), signal)
      try {
        const isDone = await runSerialized(state, { path: keys.folder, signal }, async () => {
          const items = dueItems(peer, keys, limit)
          const build = (transaction: Transaction, next: number) => {
            if (usesReserve && state.local.get(keys.delayed)) transaction.set(keys.delayed, empty)
            for (const [i, item] of items.entries()) {
              removeFromPlace(transaction, keys, item)
              const place = newPlace('items', next + i, labelOf(item.name))
              addAt(transaction, keys, { place, value: item.key.value })
            }
          }
          return items.length === 0 || (await append(state, keys, build, { signal }))
        })
        if (isDone) return
        turn.lost()
      } catch (error) {
        const isFull = isRefusal(error, 'ERR_QUORATE_STORE_FULL')
        if (limit > 1 && (isFull || isRefusal(error, 'ERR_QUORATE_TRANSACTION_SIZE'))) limit = 1
        else if (isFull && !usesReserve) usesReserve = true
        else throw error
      }
    }
  })
}

/** Promotes items when they are due, until `signal` aborts or the peer stops. Never rejects. */
export async function keepPromoting(
  peer: KeyPeer,
  keys: QueueKeys,
  signal: AbortSignal,
): Promise<void> {
  const waiter = new Waiter({ state: peer.state, time: peer.jobs.time, signal })
  const isOver = () => signal.aborted || peer.state.session.status === 'closed'
  let hasWarned = false
  while (!isOver()) {
    try {
      const confirming = confirmIfDelayed(peer, keys, signal)
      if (confirming !== undefined) await confirming
      const ms = msUntilDue(peer, keys)
      if (ms > 0) {
        const afterMs = Number.isFinite(ms) ? Math.min(ms, maxSleepMs) : undefined
        await waiter.wait({ paths: [keys.delayed], afterMs })
      } else await promoteDue(peer, keys, signal)
    } catch (err) {
      if (isOver()) return
      if (!hasWarned && !(err instanceof OperationAbandonedError)) {
        hasWarned = true
        warn(peer, `${keys.folder}: due items stay delayed until they can be moved`, { err })
      }
      // Each completed item frees space.
      await waiter.wait({ paths: [keys.items], afterMs: capacityRetryMs })
    }
  }
}

/**
 * Returns undefined if there is nothing to wait for. A queue without delayed items needs no clock. An old
 * comparison will not do even if no item seems due, because the voters' clocks may have been corrected.
 */
function confirmIfDelayed(
  peer: KeyPeer,
  keys: QueueKeys,
  signal: AbortSignal | undefined,
): Promise<void> | undefined {
  const confirming = keys.sizeOf(keys.delayed) > 0 ? dueClockOf(peer).confirm() : undefined
  return confirming && unlessAborted(confirming, signal)
}

function msUntilDue(peer: KeyPeer, keys: QueueKeys): number {
  const first = keys.each('delayed').next().value
  return first ? timeOf(first.name) - dueClockOf(peer).now() : Number.POSITIVE_INFINITY
}

function dueItems(peer: KeyPeer, keys: QueueKeys, limit: number): StoredItem[] {
  const nowMs = dueClockOf(peer).now()
  const items: StoredItem[] = []
  let bytes = 0
  for (const item of keys.each('delayed')) {
    bytes += item.key.value.length
    if (timeOf(item.name) > nowMs || (items.length > 0 && bytes > maxBatchBytes)) break
    if (items.push(item) === limit) break
  }
  return items
}
