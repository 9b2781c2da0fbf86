/**
 * A counter shared by all peers.
 *
 * The log applies each addition, so additions never conflict.
 *
 * No addition is lost or repeated, because an operation is applied at most once. An addition with an
 * unknown outcome is not retried. It rejects with
 * `OperationAbandonedError`, whose `settled` gives the outcome. If the key is deleted or expires
 * concurrently, the log order decides whether the addition applies to the old value or to 0.
 */

import { type AbortOptions, OperationAbandonedError, type QuorateError } from '@quorate/peer'
import { requireFields, requireRule } from '@quorate/peer/stateless'
import { checkOptions, checkPeer } from '../arguments.ts'
import { counterOverflowError, notACounterError } from '../errors.ts'
import { isRefusal, isSessionsEnd } from '../keys/outcomes.ts'
import { recipePath } from '../names/recipe-keys.ts'
import { deferWrite } from '../peer/deferred-writes.ts'
import type { KeyPeer, KeyState } from '../peer/key-peer.ts'

export interface CounterOptions {
  /**
   * Resets the counter to 0 this many milliseconds after its first addition, however busy it is. That
   * addition sets the time, so use the same value everywhere. A counter without an expiry gets one.
   * @default the counter lasts until its key is deleted
   */
  readonly ttlMs?: number | undefined
}

export interface Counter {
  /** Returns the value, or 0n before the first addition. As up to date as `state.get`. */
  get: (options?: AbortOptions) => Promise<bigint>
  /**
   * Adds atomically and resolves with the resulting sum. A negative `delta` subtracts. A number
   * must be a safe integer; the sum is a bigint in any case.
   *
   * @throws QuorateError ERR_QUORATE_COUNTER_OVERFLOW beyond a signed 64-bit number,
   * ERR_QUORATE_NOT_A_COUNTER: nothing has changed
   */
  add: (delta: bigint | number, options?: AbortOptions) => Promise<bigint>
}

/** Returns the cluster-wide counter with this name. */
export function counter(peer: KeyPeer, name: string, options: CounterOptions = {}): Counter {
  checkPeer(peer)
  const { state } = peer
  const path = recipePath('counters', name)
  requireFields(undefined, options, ['ttlMs'])
  const { ttlMs } = options
  // Validate `ttlMs`. Nothing is sent.
  if (ttlMs !== undefined) state.transaction().create(path, new Uint8Array(), { ttlMs })
  const numberOf = (value: Uint8Array | undefined) => parse(path, value)
  return {
    async get(options = {}) {
      checkOptions(options)
      return numberOf((await state.get(path, options))?.value)
    },
    async add(delta, options = {}) {
      checkOptions(options)
      const isWhole = typeof delta === 'bigint' || Number.isSafeInteger(delta)
      requireRule('delta', delta, isWhole, 'a bigint or a whole number up to 2^53 - 1')
      return await addInLog(state, { path, delta: BigInt(delta), ttlMs, signal: options.signal })
    },
  }
}

interface Addition {
  readonly path: string
  readonly delta: bigint
  readonly ttlMs: number | undefined
  readonly signal: AbortSignal | undefined
}

async function addInLog(
  state: KeyState,
  { path, delta, ttlMs, signal }: Addition,
): Promise<bigint> {
  // The log takes no larger addend, and no counter could.
  if (BigInt.asIntN(65, delta) !== delta) {
    throw counterOverflowError(path, parse(path, (await state.get(path, { signal }))?.value), delta)
  }
  using _ = signal && deferWrite(state)
  for (;;) {
    // Wait for a majority before sending, so that a call that times out without one adds nothing.
    if (signal !== undefined) await state.sync({ signal })
    try {
      return (await state.tryAdd(path, delta, { ttlMs, signal })).sum
    } catch (error) {
      if (isRefusal(error, 'ERR_QUORATE_COUNTER_OVERFLOW')) {
        throw counterOverflowError(path, (error as QuorateError).data.value as bigint, delta)
      }
      const isLost = error instanceof OperationAbandonedError && error.outcome === 'not-applied'
      if (!isLost || !isSessionsEnd(error) || signal?.aborted) throw error
    }
  }
}

function isInRange(value: bigint): boolean {
  return BigInt.asIntN(64, value) === value
}

function parse(path: string, value: Uint8Array | undefined): bigint {
  if (value === undefined) return 0n
  // No valid number is longer than this, so the rest is not decoded.
  const text = new TextDecoder().decode(value.subarray(0, 32))
  if (!/^-?\d{1,19}$/.test(text) || !isInRange(BigInt(text))) throw notACounterError(path)
  return BigInt(text)
}
