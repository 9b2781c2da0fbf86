/**
 * The real clock. It is monotonic, and its timers never fire early. Node schedules timers in whole
 * milliseconds against the event loop's cached time, so they can fire up to a millisecond early. A
 * protocol that is ticked before its deadline would spin.
 */
import type { Clock, Instant } from '@quorate/kernel'
import {
  clearTimeout,
  dateNow,
  hrtimeNs,
  performanceNow,
  setImmediate,
  setTimeout,
} from './time/real-time.ts'

/** The maximum delay of setTimeout. A longer delay would fire at once. */
const maxDelayMs = 2 ** 31 - 1

export const realClock: Clock = clockOf(performanceNow)

/**
 * Returns a clock whose instants mean the same in all threads of a process. Each thread has its own
 * `performance.now()`, so this reads the machine's monotonic clock instead. Instants count from
 * `origin`.
 */
export function clockFrom(origin: Instant): Clock {
  return clockOf(() => machineMs() - origin)
}

/**
 * Returns the origin of this thread's `performance.now()` on the machine's monotonic clock. The
 * time between the two readings can only make the origin later, so `clockFrom` never runs ahead of
 * `performance.now()`.
 */
export function performanceOrigin(): Instant {
  let origin = Number.POSITIVE_INFINITY
  for (let attempt = 0; attempt < readings; attempt++) {
    const now = performanceNow()
    origin = Math.min(origin, machineMs() - now)
  }
  return origin
}

const readings = 16
const nanosecondsPerMs = 1e6

function machineMs(): number {
  return Number(hrtimeNs()) / nanosecondsPerMs
}

function clockOf(now: () => Instant): Clock {
  return {
    now,
    wall: dateNow,
    setTimer: (at, callback) => {
      let timer: NodeJS.Timeout | undefined
      const arm = () => {
        // Node counts the delay from the start of the machine's current millisecond.
        const delayMs = Math.ceil(at - now() + (machineMs() % 1))
        timer = setTimeout(onTimer, Math.min(Math.max(delayMs, 0), maxDelayMs))
      }
      const onTimer = () => {
        if (now() < at) arm()
        else callback()
      }
      arm()
      return () => clearTimeout(timer)
    },
    soon: (callback) => {
      setImmediate(callback)
    },
  }
}
