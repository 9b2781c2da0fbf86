/** Lets the Socket.IO adapter send its own queue while a graceful stop releases the peer's locks. */
import { withinOn } from '../async/within.ts'
import type { Jobs } from './jobs.ts'

const maxWaitMs = 30_000

/** How long `runBeforeStop` can take. */
export function beforeStopMs(jobs: Jobs): number {
  return jobs.beforeStop.size > 0 ? maxWaitMs : 0
}

/** Calls the functions, and waits for their promises. Returns undefined if there is none. */
export function runBeforeStop(jobs: Jobs, ended: Promise<void>): Promise<unknown> | undefined {
  const waits = [...jobs.beforeStop].flatMap((fn) => fn() ?? [])
  if (waits.length === 0) return undefined
  return withinOn(jobs.time, maxWaitMs, Promise.race([Promise.allSettled(waits), ended]))
}
