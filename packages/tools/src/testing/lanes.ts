/**
 * Decides when each job starts. Jobs on real time mostly wait, so several run at once, but only as
 * many as leave the processor room for their deadlines. One extra lane takes those that need almost
 * no processor time. Beside them, one computing job runs on each core.
 */
import { availableParallelism } from 'node:os'
import { IdleGate } from './idle-gate.ts'
import type { Job } from './jobs.ts'

export interface Lanes {
  /** The most jobs on real time that run at once, besides the extra lane. 1 has no extra lane. */
  readonly maxShared: number
  readonly run: (job: Job) => Promise<void>
  /** Resolves when the processor has time for another job. @default measures the machine's load */
  readonly untilIdle?: () => Promise<void>
}

export async function runInLanes(jobs: readonly Job[], lanes: Lanes): Promise<void> {
  const { maxShared, run } = lanes
  const gate = new IdleGate()
  const untilIdle = lanes.untilIdle ?? (() => gate.untilIdle())
  const jobsIn = (name: Job['kind']['lanes']) => jobs.filter(({ kind }) => kind.lanes === name)
  const onRealTime = async () => {
    const start = (job: Job) => {
      gate.onStart()
      return run(job)
    }
    await runAtMost(maxShared, jobsIn('shared'), start, untilIdle).finally(() => gate.close())
    await runAtMost(1, jobsIn('exclusive'), run)
  }
  await Promise.all([runAtMost(availableParallelism(), jobsIn('computing'), run), onRealTime()])
}

async function runAtMost(
  width: number,
  jobs: readonly Job[],
  run: Lanes['run'],
  untilIdle?: () => Promise<void>,
): Promise<void> {
  const left = new Set(jobs)
  const running = new Map<Job, Promise<unknown>>()
  const next = () => nextJob([...left], [...running.keys()], width)
  while (left.size > 0) {
    while (next() === undefined) await Promise.race(running.values())
    // On a machine that stays busy, the jobs still run one at a time.
    if (untilIdle && running.size > 0) {
      await Promise.race([untilIdle(), Promise.all(running.values())])
    }
    const job = next()
    if (job === undefined) continue
    left.delete(job)
    const ended = run(job).finally(() => running.delete(job))
    running.set(job, ended)
  }
  await Promise.all(running.values())
}

/** Returns the job to start now, or undefined while all lanes are taken. */
function nextJob(left: readonly Job[], running: readonly Job[], width: number): Job | undefined {
  const mostlyWaits = (job: Job) => job.mostlyWaits && width > 1
  const isExtraTaken = running.some(mostlyWaits)
  const forExtra = isExtraTaken ? undefined : left.find(mostlyWaits)
  if (forExtra !== undefined) return forExtra
  if (running.length >= width + Number(isExtraTaken)) return undefined
  return left.find((job) => !mostlyWaits(job)) ?? left[0]
}
