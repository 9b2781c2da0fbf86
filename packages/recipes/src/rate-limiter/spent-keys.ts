/**
 * Merges and deletes the keys of a peer's closed batches. Their TTL deletes them too, but a second or
 * more later, so a peer sets a timer only where that second matters.
 *
 * In a long window, batches of about the same age share a key. A peer then has about 40 keys, even
 * for a million single grants a day.
 */
import { onAbort } from '@quorate/peer'
import type { KeyState } from '../peer/key-peer.ts'
import { peerTables } from '../peer/peer-cache.ts'
import { pauseOn } from '../waiting/pause.ts'
import { type BatchKey, type LimiterKeys, removeKey } from './keys.ts'
import type { Timing } from './timing.ts'

/** For all limiters of a peer. Beyond it, the oldest keys are left to their TTL. */
const maxTimers = 10_000

/** The functions that cancel the timers, by the key's path, oldest first. */
const cancelsOf = peerTables<() => void>()

export class SpentKeys {
  readonly #state: KeyState
  readonly #keys: LimiterKeys
  readonly #timing: Timing
  #previous = Promise.resolve()

  constructor(state: KeyState, keys: LimiterKeys, timing: Timing) {
    this.#state = state
    this.#keys = keys
    this.#timing = timing
  }

  /** Takes the key of a batch that has just closed. Resolves when only its deletion is left. */
  keep(key: Promise<BatchKey | undefined>): Promise<void> {
    this.#previous = this.#keepAfter(this.#previous, key)
    return this.#previous
  }

  /** Keys go in order, so that a merged key is deleted a window after its latest batch. */
  async #keepAfter(previous: Promise<void>, shrunk: Promise<BatchKey | undefined>): Promise<void> {
    const timing = this.#timing
    // The window starts after the callers have seen their grants, even if one of them computes long.
    await pauseOn(timing.time, 0)
    const closedAt = timing.now()
    const [key] = await Promise.all([shrunk, previous])
    if (key === undefined) return
    const since = closedAt - timing.openMs - timing.spanMs
    const merged = timing.isShortWindow ? undefined : await this.#keys.merge(key, since)
    if (!timing.isLeftToTtl) deleteAt(this.#state, timing, merged ?? key, closedAt + timing.keepMs)
  }
}

/** The timer does not refer to the issuer. It ends with the session, so none outlives its peer. */
function deleteAt(state: KeyState, timing: Timing, key: BatchKey, at: number): void {
  const { signal } = state.session
  if (signal.aborted) return
  const cancels = cancelsOf(state)
  cancels.get(key.path)?.()
  if (cancels.size >= maxTimers) cancels.values().next().value?.()
  const cancel = () => {
    cancels.delete(key.path)
    timing.time.clearTimeout(timer)
    unsubscribe()
  }
  const onTimer = () => {
    cancel()
    // A timer may fire early, so only the clock decides.
    if (timing.now() < at) deleteAt(state, timing, key, at)
    else void removeKey(state, key)
  }
  const timer = timing.time.setTimeout(onTimer, Math.max(0, Math.ceil(at - timing.now())))
  timer.unref()
  const unsubscribe = onAbort(signal, cancel)
  cancels.set(key.path, cancel)
}
