import assert from 'node:assert/strict'
import { DeadlineTimer } from '../../../src/worker/main/deadline-timer.ts'

/** Held until a deadline that the test moves. */
class Example {
  now = 0
  until: number | undefined = 100
  readonly passedAt: number[] = []
  timers = new Set<{ readonly at: number; readonly callback: () => void }>()
  readonly limit = new DeadlineTimer({
    clock: {
      now: () => this.now,
      setTimer: (at, callback) => {
        const timer = { at, callback }
        this.timers.add(timer)
        return () => this.timers.delete(timer)
      },
    },
    until: () => this.until,
    passed: () => this.passedAt.push(this.now),
  })

  pass(ms: number): void {
    for (let i = 0; i < ms; i++) {
      this.now++
      for (const timer of this.timers) {
        if (timer.at <= this.now && this.timers.delete(timer)) timer.callback()
      }
    }
  }
}

describe('the lease timer', () => {
  it('fires once, at the deadline, if there is no renewal', () => {
    const example = new Example()
    example.limit.watch()
    example.limit.watch()
    example.pass(300)
    example.limit.watch()
    example.pass(300)
    assert.deepEqual(example.passedAt, [100])
  })

  it('follows a deadline that moves without notice', () => {
    const example = new Example()
    example.limit.watch()
    example.pass(90)
    example.until = 200
    example.pass(100)
    assert.deepEqual(example.passedAt, [])
    example.until = 300
    example.pass(200)
    assert.deepEqual(example.passedAt, [300])
  })

  it('also fires if the lease is no longer held', () => {
    const example = new Example()
    example.limit.watch()
    example.until = undefined
    example.pass(300)
    assert.deepEqual(example.passedAt, [100])
  })

  it('does not fire for an unlimited lease, or after stop', () => {
    const example = new Example()
    example.until = Number.POSITIVE_INFINITY
    example.limit.watch()
    assert.equal(example.timers.size, 0)
    example.until = 100
    example.limit.watch()
    example.limit.stop()
    example.limit.watch()
    assert.equal(example.timers.size, 0)
  })
})
