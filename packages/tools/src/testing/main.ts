/**
 * Runs tests in lanes. The last lines of its output list the failures and count the tests.
 *
 *     npm test                        the quick kinds of files; see `kinds.ts`
 *     npm run test:long               all other files, and the QUIC lane
 *     npm test -- PATH… [-g WORDS]    these files and folders, of any kind, with their whole output
 *
 * If TEST_COUNTS names a file, the results are written to it.
 */
import { chmodSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { installLibrariesFor } from '../releases/libraries.ts'
import { isolationPrefix } from './isolation.ts'
import { reportOf } from './job-report.ts'
import type { Job } from './jobs.ts'
import { kinds } from './kinds.ts'
import { runInLanes } from './lanes.ts'
import { type Plan, planOf } from './plan.ts'
import { Results } from './results.js'
import { runJob } from './run-job.ts'
import { buildShared, envOfBuild } from './shared-build.ts'
import { digestOf, PassedParts, recordFile, recordPass } from './unchanged.ts'

const plan = readPlan()
console.log(`Testing on Node.js ${process.version}`)

installLibrariesFor(plan.jobs.flatMap(({ files }) => files))

// The name is short, because tests create Unix sockets below it.
const directory = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-')))
chmodSync(directory, 0o755)
const cache = join(directory, 'cache')
const env = {
  ...process.env,
  QUORATE_TEST_CACHE: cache,
  QUORATE_TEST_SIZE: plan.size,
  NODE_COMPILE_CACHE: join(cache, 'code'),
}
const isolation = isolationPrefix()
const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => interruption.abort())

const total = new Results()
const passedParts = new PassedParts()
let endedJobs = 0
let processorSeconds = 0
let building: Promise<void> | undefined
try {
  await runInLanes(plan.jobs, { maxShared: plan.lanes, run })
} finally {
  interruption.abort()
  rmSync(directory, { recursive: true, force: true })
}
if (total.passed + total.failed === 0) total.fail('the run, in which no test matched or could run')
console.log(
  `Finished in ${Math.round(process.uptime())} s; the jobs took ${Math.round(processorSeconds)} s of CPU time.`,
)
if (total.leftOut > 0) {
  console.log(`${recordFile} says that the tests left out have passed; --everything runs them.`)
}
total.finish()

function readPlan(): Plan {
  try {
    return planOf(process.argv.slice(2))
  } catch (error) {
    console.error((error as Error).message)
    process.exit(2)
  }
}

async function run(job: Job): Promise<void> {
  // A package's own tests import its internals, so only the tests across packages use the build.
  const needsBuild = job.name.startsWith('test/') && job.kind !== kinds.unit
  if (needsBuild) {
    // Most of a build's time goes into its types, which only the long tests read.
    building ??= buildShared(cache, env, { hasTypes: plan.jobs.some(({ kind }) => !kind.isQuick) })
    await building
  }
  const { signal } = interruption
  if (signal.aborted) {
    if (total.failed === 0) total.fail('the run, which was interrupted')
    return
  }
  const [file = ''] = job.files
  const digest = digestOf(file)
  const outcome = await runJob(job, {
    directory,
    env: needsBuild ? { ...env, ...envOfBuild(cache) } : env,
    mochaArgs: plan.mochaArgs,
    isolation,
    signal,
  })
  console.log(`[${++endedJobs}/${plan.jobs.length}] ${reportOf(job.name, outcome, plan.isVerbose)}`)
  total.add(outcome.results)
  processorSeconds += outcome.processorSeconds ?? 0
  if (outcome.isWholePass && passedParts.add(job, digest) && recordPass(file, digest)) {
    console.log(`Recorded in ${recordFile} that ${file} has passed; commit that.`)
  }
}
