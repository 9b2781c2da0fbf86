/** Measures what the calling process uses, in all of its threads. */
import { setTimeout as delay } from 'node:timers/promises'
import type { IdleUse } from './protocol.ts'

const rounds = 20
const awaitsPerRound = 100_000

/** The processor time so far. Unlike the clock, it leaves out the waits for a busy machine. */
export function processorMs(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1_000
}

/** Does nothing for this long. A wake-up is a sleep of any thread, as the kernel counts them. */
export async function idleUse(forMs: number): Promise<IdleUse> {
  const sleeps = () => process.resourceUsage().voluntaryContextSwitches
  const before = { at: performance.now(), ms: processorMs(), sleeps: sleeps() }
  await delay(forMs)
  const passedMs = performance.now() - before.at
  return {
    percent: (100 * (processorMs() - before.ms)) / passedMs,
    wakeUpsPerSecond: (1_000 * (sleeps() - before.sleeps)) / passedMs,
  }
}

/**
 * The nanoseconds of one `await` in the quickest round. The others include compiling, collecting
 * garbage or the peer's own work. Rounds are short, so that they do not delay the peer's heartbeats.
 */
export async function awaitNs(): Promise<number> {
  let quickestMs = Number.POSITIVE_INFINITY
  for (let round = 0; round < rounds; round++) {
    const before = processorMs()
    await awaitMany()
    quickestMs = Math.min(quickestMs, processorMs() - before)
    await delay(10)
  }
  return (1e6 * quickestMs) / awaitsPerRound
}

async function awaitMany(): Promise<void> {
  for (let i = 0; i < awaitsPerRound; i++) await echo(i)
}

async function echo(value: number): Promise<number> {
  return value
}
