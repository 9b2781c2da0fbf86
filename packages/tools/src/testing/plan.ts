/** Turns the command line of the test runner into the jobs to run. */
import { availableParallelism } from 'node:os'
import { relative, resolve, sep } from 'node:path'
import { parseArgs } from 'node:util'
import { currentCommit } from '../releases/history.ts'
import { root } from '../root.js'
import {
  allTestFiles,
  isInQuicLane,
  type Job,
  jobsOf,
  partsOf,
  quicJobsOf,
  sampleOf,
} from './jobs.ts'
import { kindOf } from './kinds.ts'
import { isUnchanged } from './unchanged.ts'

export interface Plan {
  readonly jobs: readonly Job[]
  /** The most jobs on real time that run at once, besides one that mostly waits. */
  readonly lanes: number
  readonly mochaArgs: readonly string[]
  /** Whether to print the output of jobs that pass. */
  readonly isVerbose: boolean
  /** Which of their two sizes the costly tests use; see `sized` in `@quorate/kernel/test-size`. */
  readonly size: 'quick' | 'full'
}

const options = {
  /** Runs what `npm test` does not. */
  long: { type: 'boolean' },
  /** With `--long`, also runs the files whose inputs are unchanged, and all of `--quic`. */
  everything: { type: 'boolean' },
  /** Runs the integration tests over QUIC, and nothing else. */
  quic: { type: 'boolean' },
  /** Runs only the quick kinds of the named files and folders. */
  quick: { type: 'boolean' },
  /** Runs the quick suite with all of its seeds and items, as every other run does. */
  full: { type: 'boolean' },
  /** Prints the output of jobs that pass, as naming a path does. */
  verbose: { type: 'boolean', default: false },
  /** With more lanes, a job that starts many peers can get too little of a slow core to keep a leader. */
  lanes: { type: 'string', default: String(availableParallelism() + 1) },
  grep: { type: 'string', short: 'g' },
} as const

export function planOf(
  args: readonly string[],
  hasPassed: (file: string) => boolean = isUnchanged,
): Plan {
  const { values, positionals: paths } = parseArgs({ args, options, allowPositionals: true })
  if (!/^[1-9]\d*$/.test(values.lanes)) {
    throw new Error(`--lanes is "${values.lanes}", but must be a positive whole number`)
  }
  const common = {
    lanes: Number(values.lanes),
    mochaArgs: values.grep === undefined ? [] : ['--grep', values.grep],
    isVerbose: values.verbose || paths.length > 0,
    size: values.full || values.long || values.quic || paths.length > 0 ? 'full' : 'quick',
  } as const
  const files = paths.length > 0 ? [...new Set(paths.flatMap(filesAt))] : defaultFiles()
  if (values.quic) return { ...common, jobs: quicJobsOf(files) }
  // A filter leaves too few tests to split.
  const whole = (job: Job) => (values.grep === undefined ? partsOf(job) : [job])
  if (paths.length > 0 && !values.quick) return { ...common, jobs: jobsOf(files).flatMap(whole) }
  if (!values.long) return { ...common, jobs: jobsOf(files.filter((file) => kindOf(file).isQuick)) }
  const long = jobsOf(files.filter((file) => !kindOf(file).isQuick)).flatMap((job) =>
    !values.everything && hasPassed(job.name) ? [sampleOf(job, currentCommit())] : whole(job),
  )
  const overQuic = quicJobsOf(values.everything ? files : files.filter(isInQuicLane))
  // Without a transport, a suite of `onEachTransport` would run over QUIC in both of its jobs.
  const twice = new Set(overQuic.flatMap((job) => job.files))
  const first = long.map((job): Job => (twice.has(job.name) ? { ...job, transport: 'tcp' } : job))
  return { ...common, jobs: [...first, ...overQuic] }
}

/** `npm run check` runs the tests in `test/repo/tidy`. */
function defaultFiles(): string[] {
  return allTestFiles().filter((file) => !file.startsWith('test/repo/tidy/'))
}

function filesAt(path: string): string[] {
  const wanted = relative(root, resolve(path)).replaceAll(sep, '/')
  const files = allTestFiles().filter((file) => file === wanted || file.startsWith(`${wanted}/`))
  if (files.length > 0) return files
  throw new Error(`${path} has no test file; name a *.spec.ts file or a folder in the repository`)
}
