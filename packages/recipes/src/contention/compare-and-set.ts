/**
 * Reads a key, computes a write, and commits it only if the key is unchanged. Retries on conflict.
 *
 * Safety: the write checks the revision that was read, so it never overwrites an unseen change,
 * even if the key was deleted and recreated. Versions can repeat, but revisions repeat only after a
 * recovery, and then the key is read again. When a write is rejected, the copy has applied the
 * conflicting change, so the next read sees it. A write with an unknown outcome is never retried.
 *
 * Fairness: the calls of one process run in order, and competing processes take turns (`turn.ts`).
 */
import { type KeyValue, realTime, type Transaction } from '@quorate/peer'
import { contendedError } from '../errors.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { deferWrite, stallWrites } from '../peer/deferred-writes.ts'
import type { KeyState } from '../peer/key-peer.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { type Turn, withTurn } from './turn.ts'

/** Each failed attempt means that another writer has succeeded. */
export const maxAttempts = 1_000

/** How long one call may block later ones. Application code may hang, or wait for one of them. */
const turnMs = 5_000

/** Other peers' turns take no longer than this, unless their functions wait. */
const usualTurnMs = 100

interface Target {
  readonly path: string
  readonly signal: AbortSignal | undefined
}

/** Inspects the key and returns the function that writes. An error ends the operation. */
type Prepare<T> = (key: KeyValue | undefined) => Promise<() => Promise<T>>

export async function compareAndSet<T>(
  state: KeyState,
  place: Target,
  prepare: Prepare<T>,
): Promise<T> {
  using _ = deferWrite(state, place.path)
  await state.sync({ signal: place.signal })
  const whileBehind = <U>(wait: Promise<U>): Promise<U> =>
    stallingAfter(usualTurnMs, state, place.path, wait)
  const options = { ...place, turnMs, maxWaitMs: turnMs, whileBehind }
  return await withTurn(state, options, (turn) => attempt(state, { ...place, turn }, prepare))
}

async function attempt<T>(
  state: KeyState,
  { path, signal, turn }: Target & { readonly turn: Turn },
  prepare: Prepare<T>,
): Promise<T> {
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    await turn.wait()
    const { epoch } = state.cursor
    const preparing = unlessAborted(prepare(state.local.get(path)), signal)
    const write = await stallingAfter(0, state, path, preparing)
    // Revisions may be reused in a new epoch.
    if (state.cursor.epoch !== epoch) continue
    // Check first, so that an abort reason is not mistaken for a refusal of the operation.
    signal?.throwIfAborted()
    try {
      return await write()
    } catch (error) {
      const codes = ['ERR_QUORATE_VERSION_MISMATCH', 'ERR_QUORATE_KEY_MISSING'] as const
      if (!isRefusal(error, ...codes)) throw error
      turn.lost()
    }
  }
  throw contendedError(path, maxAttempts)
}

/**
 * Lets this peer's releases pass once `work` has taken `ms`. Application code, here or at the peer
 * whose turn it is, can hang, or wait for a lock that this peer is releasing.
 */
async function stallingAfter<T>(
  ms: number,
  state: KeyState,
  path: string,
  work: Promise<T>,
): Promise<T> {
  let stall: Disposable | undefined
  const timer = realTime.setTimeout(() => (stall = stallWrites(state, path)), ms)
  try {
    return await work
  } finally {
    realTime.clearTimeout(timer)
    stall?.[Symbol.dispose]()
  }
}

interface Setting {
  readonly path: string
  readonly value: Uint8Array
  readonly read: Pick<KeyValue, 'revision'> | undefined
}

/** Sets the key only if it is unchanged since `read`. Undefined means that it did not exist. */
export function setIfSame(
  transaction: Pick<Transaction, 'check' | 'set'>,
  { path, value, read }: Setting,
): void {
  transaction.check(path, { revision: read?.revision ?? 0 })
  transaction.set(path, value)
}
