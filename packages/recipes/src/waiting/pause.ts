/** The delay between two attempts. Safety never depends on it. */
import { onAbort, type RealTime, realTime } from 'quorate'

/** Resolves after `ms`, or early when the signal aborts. */
export type Pause = (ms: number, signal?: AbortSignal) => Promise<void>

export const pause: Pause = (ms, signal) => pauseOn(realTime, ms, signal)

/** Like `pause`, with the given timers. Pass `jobs.time` for a delay that a test cluster may skip. */
export async function pauseOn(time: RealTime, ms: number, signal?: AbortSignal): Promise<void> {
  if (signal?.aborted) return
  const { promise, resolve } = Promise.withResolvers<void>()
  const timer = time.setTimeout(resolve, ms)
  const cancel = signal && onAbort(signal, resolve)
  await promise
  time.clearTimeout(timer)
  cancel?.()
}
