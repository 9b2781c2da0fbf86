/** Deletes the failed items beyond a worker's `keepFailed`. Their names sort by the time of failure. */
import { OperationAbandonedError, type RealTimer } from '@quorate/peer'
import { JobReporter } from '../../jobs/reporter.ts'
import { capacityRetryMs, isRefusal } from '../../keys/outcomes.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { Waiter } from '../../waiting/waiter.ts'
import { warn } from '../../warning.ts'
import type { QueueKeys, StoredItem } from '../keys.ts'
import { timeOf } from '../labels.ts'
import { deleteItem, isConflict, maxSteps } from '../steps.ts'
import type { KeepFailed } from './options.ts'
import type { WorkerDefinition } from './runner.ts'

/** A worker fails at most this many items in one round trip, so the deletions keep up with it. */
const maxItemsInFlight = 1_000

/** A long wait reads the wall clock this often, because it may be set meanwhile. */
const maxSleepMs = 3_600_000

const warningPauseMs = 60_000

/** Runs until `signal` aborts or the peer stops. Never rejects. */
export async function keepTrimming<T>(
  { peer, keys, name }: WorkerDefinition<T>,
  keep: KeepFailed,
  signal: AbortSignal,
): Promise<void> {
  const { state } = peer
  const { time } = peer.jobs
  const clock = dueClockOf(peer)
  const waiter = new Waiter({ state, time, signal })
  const isOver = () => signal.aborted || state.session.status === 'closed'
  // The deletion of a failed item has up to three steps.
  let perTransaction = Math.floor(maxSteps / 3)
  let hasWarned = false
  using deletions = deletionWarnings(peer, name, keep)
  const deleteAll = async (items: readonly StoredItem[]) => {
    const expiredUntil = clock.now() - (keep.ms ?? Number.POSITIVE_INFINITY)
    const transaction = state.transaction()
    for (const item of items) deleteItem(transaction, keys, item)
    await transaction.commit({ signal })
    deletions.add(items.filter((item) => timeOf(item.name) > expiredUntil).length)
  }
  while (!isOver()) {
    try {
      // One wrong wall clock must not delete items early.
      if (keep.ms !== undefined && keys.sizeOf(keys.failed) > 0) await confirmClock(clock, signal)
      const { items, afterMs } = excessOf(keys, keep, clock.now())
      if (items.length === 0) await waiter.wait({ paths: [keys.failed], afterMs })
      const commits: Promise<void>[] = []
      while (items.length > 0) commits.push(deleteAll(items.splice(0, perTransaction)))
      const failure = (await Promise.allSettled(commits)).find((one) => one.status === 'rejected')
      if (failure !== undefined) throw failure.reason
    } catch (err) {
      if (isOver() || isConflict(err)) continue
      if (isRefusal(err, 'ERR_QUORATE_TRANSACTION_SIZE') && perTransaction > 1) {
        perTransaction >>= 1
        continue
      }
      if (!hasWarned && !(err instanceof OperationAbandonedError)) {
        hasWarned = true
        warn(peer, `${keys.folder}: a worker cannot delete failed items, and keeps trying`, { err })
      }
      await waiter.wait({ afterMs: capacityRetryMs })
    }
  }
}

/** Warns of the items that `count` has deleted: at once, and then with their sum after each pause. */
function deletionWarnings(
  peer: KeyPeer,
  name: string,
  keep: KeepFailed,
): Disposable & { readonly add: (count: number) => void } {
  const { time } = peer.jobs
  let count = 0
  let pause: RealTimer | undefined
  const report = () => {
    time.clearTimeout(pause)
    pause = undefined
    if (count === 0) return
    const text = `deleted ${count} failed item${count === 1 ? '' : 's'} beyond keepFailed.count (${keep.count}); to keep them for a retry, limit their age with keepFailed.ms instead`
    new JobReporter(peer, 'queue', name).warn(text, { count })
    count = 0
    pause = time.setTimeout(report, warningPauseMs)
  }
  return {
    add(more) {
      count += more
      if (pause === undefined) report()
    },
    [Symbol.dispose]() {
      report()
      time.clearTimeout(pause)
    },
  }
}

/** Returns the oldest items that must go, and how long the next one may stay. */
function excessOf(
  keys: QueueKeys,
  { count = Number.POSITIVE_INFINITY, ms }: KeepFailed,
  nowMs: number,
): { readonly items: StoredItem[]; readonly afterMs?: number | undefined } {
  const excess = keys.sizeOf(keys.failed) - count
  const items: StoredItem[] = []
  for (const item of keys.each('failed')) {
    const leftMs = ms === undefined ? undefined : timeOf(item.name) + ms - nowMs
    const stays = items.length >= excess && (leftMs === undefined || leftMs > 0)
    if (stays) return { items, afterMs: leftMs && Math.min(leftMs, maxSleepMs) }
    if (items.push(item) === maxItemsInFlight) break
  }
  return { items }
}
