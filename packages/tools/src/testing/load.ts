/** Measures how much of the processor the work of normal priority takes. */
import { cpus } from 'node:os'

/** Returns a function that gives that work's share of all cores since its last call, from 0 to 1. */
export function loadMeter(): () => number {
  let last = processorTimes()
  return () => {
    const before = last
    last = processorTimes()
    return (last.busyMs - before.busyMs) / Math.max(1, last.totalMs - before.totalMs)
  }
}

const sampleMs = 5_000

/**
 * Calls `onEnd` once the processor has been free for `limitMs` in all. A job of low priority runs
 * only in that time, so other jobs cannot use up its limit. `clearTimeout` cancels the call.
 */
export function afterFreeTime(
  onEnd: () => void,
  limitMs: number,
  load: () => number = loadMeter(),
): NodeJS.Timeout {
  let freeMs = 0
  const timer = setInterval(() => {
    freeMs += sampleMs * (1 - load())
    if (freeMs < limitMs) return
    clearInterval(timer)
    onEnd()
  }, sampleMs)
  return timer
}

/** The system counts time at a low priority as `nice`, so such jobs do not add to `busyMs`. */
function processorTimes(): { busyMs: number; totalMs: number } {
  let [busyMs, totalMs] = [0, 0]
  for (const { user, sys, irq, nice, idle } of cpus().map(({ times }) => times)) {
    busyMs += user + sys + irq
    totalMs += user + sys + irq + nice + idle
  }
  return { busyMs, totalMs }
}
