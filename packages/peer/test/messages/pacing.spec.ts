import assert from 'node:assert/strict'
import { EventQueue } from '@quorate/kernel/testing'
import { Pacing } from '../../src/messages/pacing.ts'

const mebibyte = new Uint8Array(2 ** 20)

/** A topic on a fake clock, whose handler's calls last until the test ends them. */
function topic() {
  const time = new EventQueue()
  const running: number[] = []
  const seen = { started: [] as string[], lost: [] as string[], stuck: [] as number[] }
  const pacing = new Pacing({
    clock: {
      now: () => time.now,
      setTimer: (at, run) => time.at(at, run),
      soon: (run) => void time.after(0, run),
    },
    calls: { awaits: () => false, awaitsAny: false },
    resume: () => {},
    start: (from, { length }) => {
      seen.started.push(from)
      running.push(length)
      pacing.onBegin(length)
    },
    onLoss: (from) => seen.lost.push(from),
    onStuck: (count) => seen.stuck.push(count),
  })
  return {
    seen,
    pass: (ms: number) => time.runUntil(time.now + ms),
    /** Offers broadcasts of 1 MiB, and returns how many of them left the sender's stream. */
    offer: (from: string, count: number) =>
      Array.from({ length: count }, () => pacing.offer(from, mebibyte)).filter(Boolean).length,
    endCall: () => pacing.onEnd(running.shift()),
    endAllCalls: () => {
      while (running.length > 0) pacing.onEnd(running.shift())
    },
  }
}

describe('the pacing of broadcasts', () => {
  it('starts 16 MiB of calls, and leaves the next broadcast in its stream until one ends', () => {
    const { offer, endCall, seen } = topic()
    assert.equal(offer('a', 20), 16)
    endCall()
    assert.deepEqual([offer('a', 4), seen.started.length, seen.lost], [1, 17, []])
  })

  it('finds a topic stuck one second after the last call ended', () => {
    const { offer, endCall, pass, seen } = topic()
    offer('a', 16)
    pass(600)
    endCall()
    offer('a', 1)
    pass(999)
    assert.deepEqual([seen.stuck, offer('a', 1)], [[], 0])
    pass(1)
    assert.deepEqual([seen.stuck, offer('a', 1)], [[16], 1])
  })

  it('keeps 32 MiB for a stuck topic, and reports a loss at once and again after them', () => {
    const { offer, endAllCalls, pass, seen } = topic()
    offer('running', 16)
    pass(1_000)
    assert.deepEqual([offer('kept', 32), seen.lost], [32, []])
    assert.deepEqual([offer('dropped', 2), seen.lost], [2, ['dropped']])
    endAllCalls()
    assert.deepEqual(seen.started.slice(16), Array(32).fill('kept'))
    assert.deepEqual(seen.lost, ['dropped', 'dropped'])
  })

  it('has the whole backlog again each time that a topic gets stuck', () => {
    const { offer, endAllCalls, pass, seen } = topic()
    for (let round = 1; round <= 3; round++) {
      offer('a', 16)
      pass(1_000)
      offer('a', 32)
      endAllCalls()
      assert.deepEqual([seen.started.length, seen.lost], [48 * round, []])
    }
  })
})
