import assert from 'node:assert/strict'
import { TokenBucket } from '../../src/net/token-bucket.ts'
import { repeat } from '../../src/time/repeat.ts'
import { OngoingWarning } from '../../src/warnings.ts'
import { manualClock } from '../support/manual-clock.ts'

describe('repeat', () => {
  it('acts after each pause, and the last pause repeats', async () => {
    const clock = manualClock()
    const at: number[] = []
    const end = repeat(clock, [0, 100, 1_000], () => void at.push(clock.now()))
    await clock.advance(3_500)
    assert.deepEqual(at, [0, 100, 1_100, 2_100, 3_100])
    end()
    await clock.advance(10_000)
    assert.equal(at.length, 5)
    assert.equal(clock.armed(), 0)
  })

  it('starts the pause when a slow action completes, unless it was stopped', async () => {
    const clock = manualClock()
    const acts: PromiseWithResolvers<void>[] = []
    const end = repeat(clock, [10], () => {
      acts.push(Promise.withResolvers())
      return acts.at(-1)?.promise
    })
    await clock.advance(100)
    assert.equal(acts.length, 1)
    acts[0]?.resolve()
    await clock.advance(0)
    await clock.advance(10)
    assert.equal(acts.length, 2)
    end()
    acts[1]?.resolve()
    await clock.advance(1_000)
    assert.equal(acts.length, 2)
    assert.equal(clock.armed(), 0)
  })
})

describe('rate limit', () => {
  it("allows a burst of one second's worth, then the steady rate", async () => {
    const clock = manualClock()
    const limit = new TokenBucket(clock, 10)
    const taken = (tries: number) =>
      Array.from({ length: tries }, () => limit.take()).filter(Boolean)
    assert.equal(taken(100).length, 10)
    await clock.advance(300)
    assert.equal(taken(100).length, 3)
    await clock.advance(60_000)
    assert.equal(taken(100).length, 10)
  })
})

describe('an ongoing warning', () => {
  it('is emitted once, and again after it changes or has ended', () => {
    const reported: string[] = []
    const problem = new OngoingWarning(({ message }) => reported.push(message))
    for (const message of ['a', 'a', 'b', 'b']) problem.raise(new Error(message))
    assert.equal(problem.now, 'b')
    problem.clear()
    assert.equal(problem.now, undefined)
    problem.raise(new Error('b'))
    assert.deepEqual(reported, ['a', 'b', 'b'])
  })
})
