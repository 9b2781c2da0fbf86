import assert from 'node:assert/strict'
import type { RealTime, RealTimer } from '../../src/async/real-time.ts'
import { RunningJobs } from '../../src/jobs/running-jobs.ts'

function setUp() {
  let now = 0
  const timers = new Map<RealTimer | undefined, { at: number; callback: () => void }>()
  const time: RealTime = {
    dateNow: () => now,
    setTimeout(callback, ms) {
      const timer: RealTimer = { unref: () => timer }
      timers.set(timer, { at: now + ms, callback })
      return timer
    },
    clearTimeout: (timer) => void timers.delete(timer),
  }
  const advance = (ms: number) => {
    now += ms
    for (const [timer, { at, callback }] of timers)
      if (at <= now && timers.delete(timer)) callback()
  }
  const warnings: string[] = []
  const jobs = new RunningJobs(undefined, time, (text) => warnings.push(text))
  return { jobs, advance, timers, warnings }
}

describe('the drain of running jobs', () => {
  it('aborts after 20 s, gives up 5 s later, and reports both', async () => {
    const { jobs, advance, warnings, timers } = setUp()
    const [endQuick, endPolite] = ['quick', 'polite', 'deaf'].map(jobs.begin)
    const drained = jobs.drain(undefined)
    endQuick?.()
    advance(19_999)
    assert.deepEqual([jobs.draining.aborted, jobs.drainDeadline.aborted], [true, false])
    advance(1)
    assert.equal(jobs.drainDeadline.aborted, true)
    advance(4_999)
    endPolite?.()
    advance(1)
    assert.deepEqual(await drained, { interrupted: ['polite', 'deaf'], unfinished: ['deaf'] })
    assert.equal(warnings.length, 2)
    assert.match(warnings.join('\n'), /20000 ms, and aborts polite, deaf;.*\n.*waiting for deaf;/)
    assert.equal(timers.size, 0)
  })

  it('counts the time of closing toward its deadline, and refuses no job before it begins', async () => {
    const { jobs, advance, warnings } = setUp()
    const end = jobs.begin('a')
    jobs.beginClosing(30_000)
    advance(8_000)
    assert.deepEqual([jobs.closing.aborted, jobs.draining.aborted], [true, false])
    const drained = jobs.drain(undefined)
    advance(21_999)
    assert.equal(jobs.drainDeadline.aborted, false)
    advance(1)
    assert.match(warnings.join(), /deadline of 30000 ms/)
    end()
    await drained
  })

  it('is announced once, and only while it waits for jobs', async () => {
    for (const hasJob of [true, false]) {
      const { jobs } = setUp()
      const announced: boolean[] = []
      const end = hasJob ? jobs.begin('a') : undefined
      const calls = [1, 2].map(() => jobs.drain(undefined, (is) => announced.push(is)))
      end?.()
      await Promise.all(calls)
      assert.deepEqual(announced, hasJob ? [true, false] : [])
    }
  })

  it('leaves the rest of its time to the stop, unless the stop cuts it off', async () => {
    const { jobs, advance } = setUp()
    assert.equal(jobs.leftMs, 0)
    await jobs.drain(undefined)
    advance(5_000)
    await jobs.drain(60_000)
    jobs.stop()
    assert.equal(jobs.leftMs, 15_000)
    const busy = setUp().jobs
    busy.begin('a')
    void busy.drain(undefined)
    busy.stop()
    assert.equal(busy.leftMs, 0)
  })

  it('is shared by all calls, of which only an earlier explicit deadline counts', async () => {
    const { jobs, advance, warnings, timers } = setUp()
    const end = jobs.begin('a')
    const calls = [jobs.drain(60_000), jobs.drain(undefined), jobs.drain(90_000)]
    advance(30_000)
    assert.equal(jobs.drainDeadline.aborted, false)
    calls.push(jobs.drain(0), jobs.drain(0))
    advance(0)
    end()
    for (const call of calls) assert.deepEqual(await call, { interrupted: ['a'], unfinished: [] })
    assert.deepEqual(await jobs.drain(5), { interrupted: ['a'], unfinished: [] })
    assert.deepEqual([warnings.length, timers.size], [1, 0])
  })

  it('waits for a job that begins as the last one ends', async () => {
    const { jobs } = setUp()
    const end = jobs.begin('a')
    const drained = jobs.drain(undefined)
    end()
    jobs.begin('b')
    await Promise.resolve()
    jobs.stop()
    assert.deepEqual((await drained).unfinished, ['b'])
  })

  it('ends at once after a stop, which by itself aborts no signal', async () => {
    const { jobs, warnings, timers } = setUp()
    jobs.begin('a')
    jobs.stop()
    assert.equal(jobs.draining.aborted, false)
    assert.deepEqual(await jobs.drain(undefined), { interrupted: ['a'], unfinished: ['a'] })
    assert.deepEqual([warnings, timers.size], [[], 0])
  })

  it('names only the first jobs in a warning', () => {
    const { jobs, advance, warnings } = setUp()
    for (let i = 0; i < 1_000; i++) jobs.begin(`job ${i}`)
    void jobs.drain(0)
    advance(0)
    assert.match(warnings[0] ?? '', /job 9 and 990 more;/)
  })
})
