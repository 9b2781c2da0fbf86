import assert from 'node:assert/strict'
import { Suspension, suspensionMs, unseenSince } from '../../src/index.ts'

/** Two clocks that the test advances manually. It can script events between two readings. */
class HandClocks {
  monotonic = 1_000
  wallMs = 5_000_000
  /** Runs after the next reading of each. */
  afterNow: (() => void)[] = []
  afterWall: (() => void)[] = []

  now(): number {
    const { monotonic } = this
    this.afterNow.shift()?.()
    return monotonic
  }

  wall(): number {
    const { wallMs } = this
    this.afterWall.shift()?.()
    return wallMs
  }

  /** Advances both clocks. */
  pass(ms: number): void {
    this.monotonic += ms
    this.wallMs += ms
  }

  suspend(ms: number): void {
    this.wallMs += ms
  }

  /** Pauses the process after the wall clock's reading, in every attempt of the next comparison. */
  preemptEveryAttempt(ms: number): void {
    for (let i = 0; i < 5; i++) this.afterWall.push(() => this.pass(ms))
  }
}

function setUp(driftBound = 0.02): { clocks: HandClocks; suspension: Suspension } {
  const clocks = new HandClocks()
  return { clocks, suspension: new Suspension(clocks, driftBound) }
}

describe('suspension', () => {
  it('is not detected while both clocks advance, however rarely they are compared', () => {
    const { clocks, suspension } = setUp()
    for (const ms of [0, 1, 50, 86_400_000]) {
      clocks.pass(ms)
      assert.equal(suspension.unseenMs, 0)
      assert.equal(suspension.observe(), 0)
    }
  })

  it('is a sudden gain of the wall clock, reported once', () => {
    const { clocks, suspension } = setUp()
    clocks.suspend(7_000)
    assert.equal(suspension.unseenMs, 7_000)
    assert.equal(suspension.observe(), 7_000)
    assert.equal(suspension.unseenMs, 0)
    assert.equal(suspension.observe(), 0)
  })

  it('is the same when computed from the baseline in another thread', () => {
    const driftBound = 0.02
    const { clocks, suspension } = setUp(driftBound)
    const elsewhere = () => unseenSince(suspension.baseline, clocks, driftBound)
    for (const ms of [0, 300, 30, 7_000]) {
      clocks.pass(ms)
      clocks.suspend(ms)
      assert.equal(elsewhere(), suspension.unseenMs)
      suspension.observe()
      assert.equal(elsewhere(), suspension.unseenMs)
    }
    const { baseline } = suspension
    clocks.suspend(500)
    suspension.observe()
    // A thread that still has the old baseline detects the suspension itself.
    assert.ok(unseenSince(baseline, clocks, driftBound) > 490)
    assert.ok(elsewhere() < 1)
  })

  it('several add up between observations, and are reported separately otherwise', () => {
    const { clocks, suspension } = setUp(0)
    clocks.suspend(300)
    clocks.pass(10)
    clocks.suspend(400)
    assert.equal(suspension.unseenMs, 700)
    assert.equal(suspension.observe(), 700)
    clocks.suspend(30)
    assert.equal(suspension.observe(), 30)
    clocks.suspend(40)
    assert.equal(suspension.observe(), 40)
  })

  it('is reported above the threshold; smaller losses are tracked but not reported', () => {
    const { clocks, suspension } = setUp(0)
    clocks.suspend(suspensionMs)
    assert.equal(suspension.observe(), 0)
    assert.equal(suspension.unseenMs, suspensionMs)
    clocks.suspend(1)
    assert.equal(suspension.observe(), suspensionMs + 1)
  })

  it('many short ones in a row count as one', () => {
    const { clocks, suspension } = setUp()
    let reported = 0
    for (let i = 0; i < 10; i++) {
      clocks.suspend(20)
      clocks.pass(20)
      reported += suspension.observe()
    }
    // Minus what clocks that drift apart by 2 % would have gained in that time.
    const left = reported + suspension.unseenMs
    assert.ok(left > 195 && left < 200, `${left}`)
  })

  it('is not reported while the wall clock slews within the drift bound, however long', () => {
    const { clocks, suspension } = setUp()
    for (let i = 0; i < 10_000; i++) {
      clocks.monotonic += 98
      clocks.wallMs += 100
      assert.equal(suspension.observe(), 0)
      assert.ok(suspension.unseenMs < 1e-6)
    }
  })

  it('is not reported when the wall clock is set back, and is still detected afterwards', () => {
    const { clocks, suspension } = setUp()
    clocks.wallMs -= 60_000
    assert.equal(suspension.unseenMs, 0)
    assert.equal(suspension.observe(), 0)
    clocks.suspend(500)
    assert.equal(suspension.observe(), 500)
  })

  it('is not seen in an observation that is preempted in every attempt, only in the next', () => {
    const { clocks, suspension } = setUp(0)
    clocks.suspend(100)
    clocks.preemptEveryAttempt(90)
    assert.equal(suspension.observe(), 0)
    assert.equal(suspension.unseenMs, 100, 'the baseline has not moved')
    assert.equal(suspension.observe(), 100)
  })

  it('is not reported for a preemption within an observation', () => {
    const { clocks, suspension } = setUp(0)
    clocks.preemptEveryAttempt(90)
    assert.equal(suspension.observe(), 0)
    assert.equal(suspension.unseenMs, 0)
    assert.equal(suspension.observe(), 0)
  })

  it('leaves no lost time after a short preemption within an observation', () => {
    for (const ms of [0.2, 1, 3, 5]) {
      const { clocks, suspension } = setUp(0)
      clocks.afterWall.push(() => clocks.pass(ms))
      assert.equal(suspension.observe(), 0)
      // The wall clock's rounding can add almost a millisecond.
      clocks.wallMs += 0.9
      assert.equal(suspension.unseenMs, 0, `after ${ms} ms`)
    }
  })

  it('leaves no lost time after a preemption within the first reading', () => {
    const clocks = new HandClocks()
    clocks.afterWall.push(() => clocks.pass(90))
    assert.equal(new Suspension(clocks, 0.02).unseenMs, 0)
  })

  it('is measured by the quickest reading when the clocks are slow to read', () => {
    const { clocks, suspension } = setUp(0)
    for (const ms of [0.06, 0.06, 0.06, 0.06, 30]) {
      clocks.afterNow.push(
        () => clocks.pass(ms),
        () => {},
      )
    }
    assert.equal(suspension.unseenMs, 0)
  })

  it('is detected at once if longer than the preemption, and eventually reported in full', () => {
    const { clocks, suspension } = setUp(0)
    clocks.suspend(1_000)
    clocks.preemptEveryAttempt(90)
    assert.equal(suspension.observe(), 910)
    assert.equal(suspension.unseenMs, 90)
    assert.equal(suspension.observe(), 90)
  })

  it('during an observation is detected in that one or the next', () => {
    const { clocks, suspension } = setUp(0)
    clocks.afterNow.push(() => clocks.suspend(400))
    assert.equal(suspension.observe(), 400)
    clocks.afterWall.push(() => clocks.suspend(400))
    assert.equal(suspension.observe(), 0)
    assert.equal(suspension.observe(), 400)
  })

  it('is not suspected when the process pauses between readings, because it reads again', () => {
    for (const where of ['afterNow', 'afterWall'] as const) {
      const { clocks, suspension } = setUp(0)
      for (let i = 0; i < 3; i++) clocks[where].push(() => clocks.pass(200))
      assert.equal(suspension.unseenMs, 0, where)
      clocks[where].push(() => clocks.pass(200))
      clocks.suspend(300)
      assert.equal(suspension.unseenMs, 300, where)
    }
  })

  it('is suspected when the process pauses between the readings every time', () => {
    const { clocks, suspension } = setUp(0)
    // Each reading of the wall clock is followed by one of the other clock, and so on.
    for (let i = 0; i < 20; i++) clocks.afterNow.push(() => clocks.pass(50))
    assert.equal(suspension.unseenMs, 50)
  })

  it("is not reported for the wall clock's rounding to whole milliseconds", () => {
    const { clocks, suspension } = setUp()
    for (let i = 0; i < 1_000; i++) {
      clocks.pass(0.1)
      const exact = clocks.wallMs
      clocks.wallMs = Math.floor(exact)
      suspension.observe()
      assert.equal(suspension.unseenMs, 0)
      clocks.wallMs = exact
    }
  })

  it('hides no more than the drift bound from the corrected clock, whenever it occurs', () => {
    for (let seed = 1; seed <= 200; seed++) {
      const random = fractions(seed)
      const { clocks, suspension } = setUp()
      const start = { wall: clocks.wallMs, monotonic: clocks.monotonic }
      let reported = 0
      for (let i = 0; i < 200; i++) {
        const ms = 40 * random()
        clocks.monotonic += ms * (0.98 + 0.04 * random())
        clocks.wallMs += ms
        if (random() < 0.2) clocks.suspend(60 * random())
        if (random() < 0.7) reported += suspension.observe()
        const shown = clocks.monotonic - start.monotonic + reported + suspension.unseenMs
        const passed = clocks.wallMs - start.wall
        // Minus what the wall clock's resolution may hide.
        assert.ok(shown >= 0.98 * passed - 1.001, `seed ${seed}: ${shown} of ${passed}`)
      }
    }
  })
})

function fractions(seed: number): () => number {
  let state = seed
  return () => {
    state = (state * 48_271) % 2_147_483_647
    return state / 2_147_483_647
  }
}
