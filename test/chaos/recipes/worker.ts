/** A process that uses all recipes at once and reports the results. */
import { once } from 'node:events'
import { runProcess } from '../process.ts'
import type { Report } from './fact.ts'
import { campaign, meet, ownShards, readAndWrite, takePermits } from './holding-jobs.ts'
import { announce, keepTime } from './long-running-jobs.ts'
import { configure, count, pass, sumOf, work } from './value-jobs.ts'

const jobs = [
  campaign,
  readAndWrite,
  takePermits,
  meet,
  count,
  configure,
  pass,
  work,
  keepTime,
  ownShards,
]

await runProcess<Report>(async (processContext) => {
  const { sum, stop } = processContext.phases
  const status = announce(processContext)
  await Promise.race([status, Promise.all(jobs.map((job) => job(processContext)))])
  processContext.report({ type: 'rested' })
  if (!sum.aborted) await once(sum, 'abort')
  processContext.report(await sumOf(processContext))
  if (!stop.aborted) await once(stop, 'abort')
  await status
})
