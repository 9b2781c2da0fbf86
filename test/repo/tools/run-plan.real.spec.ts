import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { longestOf } from '@quorate/tools/testing/job-report'
import { kinds } from '@quorate/tools/testing/kinds'
import { failedJobs, recordJob } from '@quorate/tools/testing/last-runs'
import { runPlan } from '@quorate/tools/testing/run-plan'

describe('a test run', function () {
  this.timeout(120_000)
  const failing = `it('first', () => { throw Error('on purpose') }); it('second', () => {})`
  let directory = ''
  let lastRunsFile = ''

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-run-'))
    lastRunsFile = join(directory, 'last-runs.json')
  })
  afterEach(() => rmSync(directory, { recursive: true, force: true }))

  function jobOf(name, source, kind = kinds.smoke) {
    const file = join(directory, `${name}.cjs`)
    writeFileSync(file, source)
    return { name, kind, files: [file] }
  }

  /** Returns each job that ended, with its numbers of passed and failed tests. */
  async function run(jobs, { bails = false } = {}) {
    const interruption = new AbortController().signal
    const plan = { jobs, bails, lanes: 1, size: 'full' }
    const outcomes = await runPlan(plan, { interruption, lastRunsFile, print: () => {} })
    return [...outcomes].map(
      ([{ name }, { results }]) => `${name} ${results.passed} ${results.failed}`,
    )
  }
  const failedNames = () => failedJobs(lastRunsFile).map(({ name }) => name)

  it('ends at the first failure with --bail, and blames no job that it has ended', async () => {
    const endless = jobOf('endless', `it('waits', () => new Promise(() => {}))`, kinds.unit)
    const jobs = [endless, jobOf('bad', failing), jobOf('later', failing)]
    assert.deepEqual(await run(jobs, { bails: true }), ['bad 0 1'])
    assert.deepEqual(failedNames(), ['bad'])
  })

  it('records the times of each job, and its failure until it passes', async () => {
    const passing = `it('passes', () => {})`
    assert.deepEqual(await run([jobOf('bad', failing), jobOf('good', passing)]), [
      'bad 1 1',
      'good 1 0',
    ])
    const { times } = JSON.parse(readFileSync(lastRunsFile, 'utf8'))
    assert.ok(
      [times.bad, times.good].every((one) => one.wallSeconds > 0 && one.processorSeconds > 0),
    )
    assert.deepEqual(failedNames(), ['bad'])
    jobOf('bad', passing)
    assert.deepEqual(await run(failedJobs(lastRunsFile)), ['bad 1 0'])
    assert.deepEqual(failedNames(), [])
  })

  it('keeps a failure if a job passes that may lack the failed test', () => {
    const [a, b] = [jobOf('a', ''), jobOf('b', '')]
    const job = { ...a, files: [...a.files, ...b.files], part: 1, turn: 1, checksEveryStep: true }
    const record = (change, failed) =>
      recordJob({ ...job, ...change }, { results: { failed } }, lastRunsFile)
    record({}, 1)
    const narrower = [
      { files: a.files },
      { part: 2 },
      { turn: 2 },
      { grep: 'x' },
      { slowTests: 'x' },
      { without: 'x' },
      { checksEveryStep: undefined },
      { transport: 'quic' },
    ]
    for (const change of narrower) record(change, 0)
    assert.deepEqual(failedNames(), ['a'])
    record({ part: undefined, turn: undefined }, 0)
    assert.deepEqual(failedNames(), [])
  })

  it('keeps a failure if the job then skips every test, as without root', () => {
    const job = jobOf('bad', '')
    recordJob(job, { results: { passed: 1, failed: 1, skipped: 0 } }, lastRunsFile)
    recordJob(job, { results: { passed: 0, failed: 0, skipped: 2 } }, lastRunsFile)
    assert.deepEqual(failedNames(), ['bad'])
  })

  it('repeats no file that has been deleted', () => {
    const job = jobOf('gone', '')
    recordJob(job, { results: { failed: 1 } }, lastRunsFile)
    rmSync(job.files[0])
    assert.deepEqual(failedNames(), [])
  })

  it('lists its ten longest jobs', () => {
    const times = Array.from({ length: 12 }, (_, i) => [
      { name: `job ${i}` },
      { wallSeconds: i, processorSeconds: 1 },
    ])
    const [, ...lines] = longestOf(new Map(times))
    assert.deepEqual(
      [lines.length, lines[0], lines[9]],
      [10, '  11.0 s, 1.0 s CPU: job 11', '  2.0 s, 1.0 s CPU: job 2'],
    )
  })
})
