/**
 * Decides when each job starts. Jobs on real time mostly wait, so several run at once, but only as
 * many as leave the processor room for their deadlines. Beside them, one computing job runs on
 * each core.
 */
import { availableParallelism, cpus } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import type { Job } from './jobs.ts'

export interface Lanes {
  /** The most jobs on real time that run at once. */
  readonly maxShared: number
  readonly run: (job: Job) => Promise<void>
}

/** Another job starts only while work of normal priority takes less than this share of all cores. */
const maxLoad = 0.6
const sampleMs = 500

export async function runInLanes(jobs: readonly Job[], lanes: Lanes): Promise<void> {
  const { maxShared, run } = lanes
  const jobsIn = (name: Job['kind']['lanes']) => jobs.filter(({ kind }) => kind.lanes === name)
  const onRealTime = async () => {
    await runAtMost(1, jobsIn('exclusive'), run)
    await runAtMost(maxShared, jobsIn('shared'), run, untilLoadIsLow)
  }
  await Promise.all([runAtMost(availableParallelism(), jobsIn('computing'), run), onRealTime()])
}

async function runAtMost(
  width: number,
  jobs: readonly Job[],
  run: Lanes['run'],
  untilIdle?: () => Promise<void>,
): Promise<void> {
  const running = new Set<Promise<unknown>>()
  for (const job of jobs) {
    if (running.size >= width) await Promise.race(running)
    // On a machine that stays busy, the jobs still run one at a time.
    if (untilIdle && running.size > 0) await Promise.race([untilIdle(), Promise.all(running)])
    const ended: Promise<unknown> = run(job).finally(() => running.delete(ended))
    running.add(ended)
  }
  await Promise.all(running)
}

async function untilLoadIsLow(): Promise<void> {
  for (;;) {
    const before = processorTimes()
    // The timer must not keep a finished run alive.
    await delay(sampleMs, undefined, { ref: false })
    const after = processorTimes()
    if (after.busyMs - before.busyMs <= maxLoad * (after.totalMs - before.totalMs)) return
  }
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
