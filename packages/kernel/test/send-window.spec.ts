import assert from 'node:assert/strict'
import { lanTiming, SendWindow } from '../src/index.ts'

const kib = 1024

/** Sends messages of 16 KiB through one queue for three seconds, as fast as the windows allow. */
function saturate({ mbit, roundTripMs = 1, receivers = 1 }) {
  const shared = new SendWindow(lanTiming)
  const windows = Array.from({ length: receivers }, () => new SendWindow(lanTiming, shared))
  const answers = []
  let [now, freeAt, mark, longestQueueMs, delivered] = [0, 0, 0, 0, 0]
  while (now < 3_000) {
    for (let tried = 0; tried < receivers && shared.room(now) > 0; tried++) {
      const window = windows[mark % receivers]
      mark++
      if (window.room(now) <= 0) continue
      window.onSent(mark, 16 * kib, now)
      freeAt = Math.max(freeAt, now) + (16 * kib) / (125 * mbit)
      longestQueueMs = Math.max(longestQueueMs, freeAt - now)
      answers.push({ window, mark, at: freeAt + roundTripMs })
      tried = -1
    }
    const answer = answers.shift()
    now = answer.at
    answer.window.onAcknowledged(answer.mark, now)
    if (now > 2_000) delivered += 16 * kib
  }
  return { longestQueueMs, used: delivered / (125_000 * mbit) }
}

describe('a send window', () => {
  for (const path of [
    { mbit: 10 },
    { mbit: 10, receivers: 30 },
    { mbit: 1_000, receivers: 300 },
    { mbit: 200, roundTripMs: 100 },
  ]) {
    it(`fills the path and keeps its queue short: ${JSON.stringify(path)}`, () => {
      const { longestQueueMs, used } = saturate(path)
      assert.ok(longestQueueMs < lanTiming.leaseMs / 2, `the queue reached ${longestQueueMs} ms`)
      assert.ok(used > 0.95, `${used} of the bandwidth is used`)
    })
  }

  it('does not grow from small messages, however fast they arrive', () => {
    const window = new SendWindow(lanTiming)
    const initial = window.size(0)
    for (let i = 0; i < 1_000; i++) {
      window.onSent(i, 4 * kib, i)
      window.onAcknowledged(i, i)
    }
    assert.equal(window.size(1_000), initial)
  })

  it('forgets a fast path that it has not used for a while', () => {
    const window = new SendWindow(lanTiming)
    const initial = window.size(0)
    window.onSent(1, 256 * kib, 0)
    window.onAcknowledged(1, 1)
    assert.equal(window.size(1), 1024 * kib)
    assert.equal(window.size(1_000), initial)
  })

  it('frees the shared window of a silent receiver once, also if the answer comes later', () => {
    const shared = new SendWindow(lanTiming)
    const window = new SendWindow(lanTiming, shared)
    window.onSent(1, 64 * kib, 0)
    assert.equal(shared.room(0), 0)
    window.release()
    window.release()
    window.onSent(2, kib, 200)
    assert.deepEqual([window.bytesInFlight, shared.bytesInFlight], [65 * kib, kib])
    window.onAcknowledged(1, 300)
    assert.deepEqual([window.bytesInFlight, shared.bytesInFlight], [kib, kib])
    window.clear()
    assert.deepEqual([window.bytesInFlight, shared.bytesInFlight], [0, 0])
  })
})

/** A window with a lease of 400 ms, whose messages are answered when the test says. */
function scripted({ baseMs = 0, isSmall = false } = {}) {
  const window = new SendWindow({ leaseMs: 400 })
  if (isSmall) window.initialShare = 0
  let [now, mark] = [0, 0]
  /** Sends `count` messages, which are answered together. Returns the size afterwards, in KiB. */
  const round = (count, eachKib, ms) => {
    for (let i = 0; i < count; i++) window.onSent(++mark, eachKib * kib, now)
    now += ms
    window.onAcknowledged(mark, now)
    return window.size(now) / kib
  }
  /** Fills the window, and returns how many messages that took. */
  const fill = (eachKib) => {
    while (window.room(now) > 0) window.onSent(++mark, eachKib * kib, now)
    return window.messagesInFlight
  }
  round(1, 1, baseMs)
  return { round, fill }
}

describe('the rules of a send window', () => {
  it('adds no second large message where small ones may still grow', () => {
    const [large, small] = [scripted(), scripted()]
    large.round(1, 64, 60)
    assert.equal(large.fill(64), 1, 'two would queue for 120 ms')
    small.round(8, 8, 60)
    assert.equal(small.fill(8), 13, 'they queue for a quarter of the lease')
  })

  it('falls from two large messages to one after an answer that is only slightly late', () => {
    const { round, fill } = scripted()
    assert.equal(round(1, 64, 40), 128)
    round(2, 64, 90)
    assert.equal(fill(64), 1)
  })

  it('shrinks when answers take longer than the lease, even if the empty path is nearly as long', () => {
    const { round } = scripted({ baseMs: 380 })
    assert.ok(round(6, 8, 440) < 48)
  })

  it('doubles in each round trip of a long path while nothing queues', () => {
    const { round } = scripted({ baseMs: 250 })
    assert.deepEqual([round(4, 16, 255), round(8, 16, 255)], [128, 256])
  })

  it('tries two messages after steady late answers to one, but only once in eight leases', () => {
    const { round } = scripted()
    const sizes = Array.from({ length: 20 }, () => round(1, 64, 200))
    assert.deepEqual(
      sizes.flatMap((size, i) => (size === 128 ? [i] : [])),
      [1, 17],
    )
  })

  it('starts with its share of the assumed rate, and always has room for a small message', () => {
    assert.equal(scripted().fill(4), 15)
    assert.equal(scripted({ isSmall: true }).fill(4), 4)
    assert.equal(scripted().round(4, 16, 10_000), 16)
  })

  it('does not keep a large size alive with small messages', () => {
    const { round } = scripted()
    assert.equal(round(4, 64, 1), 1_024)
    assert.ok(Array.from({ length: 50 }, () => round(1, 1, 20)).at(-1) < 64)
  })

  it('does not take a message that overtook others as proof of their speed', () => {
    const shared = new SendWindow(lanTiming)
    const [slow, fast] = [0, 1].map(() => new SendWindow(lanTiming, shared))
    slow.onSent(1, 64 * kib, 0)
    fast.onSent(1, kib, 0)
    fast.onAcknowledged(1, 1)
    assert.equal(shared.size(1), 68 * kib)
  })

  it('does not take an answer that queued behind later messages for the empty path', () => {
    const window = new SendWindow(lanTiming)
    window.onSent(1, kib, 0)
    window.onSent(2, 256 * kib, 0)
    window.onAcknowledged(1, 200)
    assert.equal(window.isPrompt, false)
  })
})
