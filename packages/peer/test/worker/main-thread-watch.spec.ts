import assert from 'node:assert/strict'
import { MainThreadWatch } from '../../src/worker/main-thread-watch.ts'

class Example {
  now = 0
  pings = 0
  timer: { at: number; callback: () => void } | undefined
  readonly reports: number[] = []
  readonly watch = new MainThreadWatch({
    clock: {
      now: () => this.now,
      setTimer: (at, callback) => {
        this.timer = { at, callback }
        return () => {
          this.timer = undefined
        }
      },
    },
    ping: () => this.pings++,
    report: (seconds) => this.reports.push(seconds),
  })

  constructor() {
    this.watch.start()
  }

  blockFor(seconds: number): void {
    for (let i = 0; i < seconds; i++) {
      this.now += 1_000
      if (this.timer !== undefined && this.timer.at <= this.now) this.timer.callback()
    }
  }
}

describe('the watch on the main thread', () => {
  it('reports a block every ten seconds, and its end, with one message queued', () => {
    const example = new Example()
    example.blockFor(35)
    example.watch.onAnswer()
    assert.deepEqual(example.reports, [10, 20, 30, 0])
    assert.equal(example.pings, 1)
  })

  it('does not add up short blocks', () => {
    const example = new Example()
    for (let i = 0; i < 5; i++) {
      example.blockFor(9)
      example.watch.onAnswer()
    }
    assert.deepEqual(example.reports, [])
  })

  it('does not count a pause of the whole process', () => {
    const example = new Example()
    example.blockFor(1)
    example.now += 60_000
    example.blockFor(1)
    assert.deepEqual(example.reports, [])
  })

  it('reports nothing after it has stopped', () => {
    const example = new Example()
    example.blockFor(11)
    example.watch.stop()
    example.blockFor(30)
    example.watch.onAnswer()
    assert.deepEqual(example.reports, [10])
  })
})
