/** The released differences between the kinds of job, as the job runner applies them. */
import assert from 'node:assert/strict'
import type { RealTime } from '@quorate/peer'
import { grantUntil, type RunningAttempt, startAttempt } from '../../src/jobs/attempt.ts'
import { backoffAfter } from '../../src/jobs/backoff.ts'
import { type JobKind, policies } from '../../src/jobs/policy.ts'

/** Starts a function that ends when the test says so. `fire` runs the timers of this length. */
function started(kind: JobKind, timeoutMs?: number) {
  const timers = new Set<{ ms: number; callback: () => void; unref: () => unknown }>()
  const time = {
    dateNow: () => 0,
    setTimeout(callback: () => void, ms: number) {
      const timer = { ms, callback, unref: () => timer }
      timers.add(timer)
      return timer
    },
    clearTimeout: (timer: never) => timers.delete(timer),
  } as unknown as RealTime
  const jobs = { time, call: async <T>(fn: () => T): Promise<Awaited<T>> => await fn() }
  const stop = new AbortController()
  const grant = { ...grantUntil(stop.signal), endReason: () => 'ended' }
  const overdue: string[] = []
  const finish = Promise.withResolvers<void>()
  let attempt!: RunningAttempt
  const { ended } = startAttempt(
    { kind, name: 'job', jobs, grant, timeoutMs, onOverdue: ({ cause }) => overdue.push(cause) },
    (running) => {
      attempt = running
      return finish.promise
    },
  )
  const fire = (ms: number) => {
    for (const timer of [...timers]) if (timer.ms === ms && timers.delete(timer)) timer.callback()
  }
  return { attempt, ended, finish, stop, fire, overdue, timers }
}

describe('an attempt', () => {
  const rows = [
    ['queue', 'interrupted', undefined],
    ['schedule', 'succeeded', 'stop'],
    ['shards', 'interrupted', 'ended'],
    ['election', 'interrupted', 'stop'],
  ] as const
  for (const [kind, ifUnread, reasonAfterEnd] of rows) {
    it(`${kind}: a late return is ${ifUnread}, or interrupted if it read the signal`, async () => {
      const [unread, read] = [started(kind), started(kind)]
      const { signal } = read.attempt
      for (const { stop, finish } of [unread, read]) {
        stop.abort('stop')
        finish.resolve()
      }
      const outcomes = [(await unread.ended).outcome, (await read.ended).outcome]
      assert.deepEqual([outcomes, signal.reason], [[ifUnread, 'interrupted'], 'stop'])
      assert.equal(read.timers.size, 0)
    })

    it(`${kind}: after the end and a stop, the signal's reason is ${reasonAfterEnd}`, async () => {
      const { attempt, ended, finish, stop } = started(kind)
      const { signal } = attempt
      finish.resolve()
      assert.equal((await ended).outcome, 'succeeded')
      stop.abort('stop')
      assert.equal(signal.reason, reasonAfterEnd)
    })
  }

  it('of a queue outlasts its timeout, becomes overdue, and fails although it returns', async () => {
    const { attempt, ended, finish, fire, overdue } = started('queue', 50)
    fire(50)
    fire(1_000)
    assert.deepEqual(
      [attempt.hasEnded, attempt.signal.aborted, overdue],
      [false, true, ['timeout']],
    )
    finish.resolve()
    assert.equal((await ended).outcome, 'failed')
  })

  it('keeps both the interruption and what the function threw after it', async () => {
    const { ended, finish, stop } = started('shards')
    stop.abort('stop')
    finish.reject('boom')
    const { error, thrown } = await ended
    assert.deepEqual([error, thrown], ['stop', { err: 'boom' }])
  })
})

describe('a backoff', () => {
  it('doubles up to the limit, and keeps a first delay of 0 or above the limit', () => {
    const { shards, schedule } = policies
    const delays = [1, 2, 9, 10].map((failures) => backoffAfter(failures, shards.backoff))
    assert.deepEqual(delays, [100, 200, 25_600, 30_000])
    assert.equal(backoffAfter(1_000_000, schedule.backoff, 0), 0)
    assert.equal(backoffAfter(3, schedule.backoff, 7_200_000), 7_200_000)
  })
})
