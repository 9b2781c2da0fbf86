/** Signals that limit how long the command waits. */
import { setTimeout } from 'node:timers/promises'
import { realTime } from '@quorate/peer'

/** Runs `work` with a signal that aborts with `signal`, or with `reason()` after `ms`. */
export async function withDeadline<T>(
  { ms, signal, reason }: { ms: number; signal: AbortSignal; reason: () => Error },
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const late = new AbortController()
  const timer = realTime.setTimeout(() => late.abort(reason()), ms)
  try {
    return await work(AbortSignal.any([signal, late.signal]))
  } finally {
    realTime.clearTimeout(timer)
  }
}

/** Resolves after `ms`, or as soon as `signal` aborts. */
export function pause(ms: number, signal?: AbortSignal): Promise<void> {
  return setTimeout(ms, undefined, { signal }).catch(() => {})
}
