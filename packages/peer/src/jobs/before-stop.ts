/** Lets the Socket.IO adapter send its own queue while a graceful stop releases the peer's locks. */
import type { Jobs } from './jobs.ts'

/** `peer.jobs` has a set of functions under this key, which is not public. */
export const beforeStopKey: unique symbol = Symbol.for('quorate.beforeStop')

const maxWaitMs = 30_000

/** How long `runBeforeStop` can take. */
export function beforeStopMs(jobs: Jobs): number {
  return Reflect.get(jobs, beforeStopKey)?.size > 0 ? maxWaitMs : 0
}

/** Calls the functions, and waits for their promises. Returns undefined if there is none. */
export function runBeforeStop(jobs: Jobs, ended: Promise<void>): Promise<unknown> | undefined {
  const functions: Set<() => Promise<void> | undefined> = Reflect.get(jobs, beforeStopKey)
  const waits = [...functions].flatMap((fn) => fn() ?? [])
  if (waits.length === 0) return undefined
  const late = Promise.withResolvers<void>()
  const timer = jobs.time.setTimeout(late.resolve, maxWaitMs)
  const first = Promise.race([Promise.allSettled(waits), late.promise, ended])
  return first.finally(() => jobs.time.clearTimeout(timer))
}
