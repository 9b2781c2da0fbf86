import assert from 'node:assert/strict'
import type { Clock } from '@quorate/kernel'
import { QuorumWatch } from '../../src/index.ts'

const electionTimeoutMs = 400
const sessionTimeoutMs = 5_000

function setUp(heard?: () => Promise<void> | undefined, safetyPeriodMs?: number) {
  let now = 0
  const timers = new Set<{ at: number; callback: () => void }>()
  const clock: Clock = {
    now: () => now,
    wall: () => now,
    setTimer: (at, callback) => {
      const timer = { at, callback }
      timers.add(timer)
      return () => timers.delete(timer)
    },
    soon: (callback) => callback(),
  }
  /** Stalls the process for this long, then runs its timers. */
  const stall = (ms: number) => {
    now += ms
    for (const timer of [...timers]) {
      if (timer.at > now || !timers.delete(timer)) continue
      timer.callback()
    }
  }
  const pass = (ms: number) => {
    for (let left = ms; left > 0; left--) stall(1)
  }
  const reported: boolean[] = []
  const report = (isAvailable: boolean) => void reported.push(isAvailable)
  const timing = { electionTimeoutMs, sessionTimeoutMs, safetyPeriodMs }
  const watch = new QuorumWatch({ clock, timing, onChange: report, heard })
  return { watch, pass, stall, told: reported, timers }
}

describe('quorum watch', () => {
  it('reports nothing up to and including the first quorum', () => {
    const { watch, pass, told: reported, timers } = setUp()
    watch.onLeader(undefined)
    pass(10_000)
    assert.equal(watch.isAvailable, false)
    watch.onLeader('a')
    assert.equal(watch.isAvailable, true)
    assert.deepEqual(reported, [])
    assert.equal(timers.size, 0)
  })

  it('a failover is not a loss, however often the next leader fails', () => {
    const { watch, pass, told: reported } = setUp()
    for (const leader of ['a', 'b', 'a', 'c']) {
      watch.onLeader(leader)
      pass(60_000)
      watch.onLeader(undefined)
      pass(2 * electionTimeoutMs - 1)
    }
    watch.onLeader('a')
    pass(60_000)
    assert.deepEqual(reported, [])
    assert.equal(watch.isAvailable, true)
  })

  it('is lost after two continuous election timeouts without a known leader', () => {
    const { watch, pass, told: reported } = setUp()
    watch.onLeader('a')
    watch.onLeader(undefined)
    pass(electionTimeoutMs)
    // Reported again, as after a failed campaign. The wait does not restart.
    watch.onLeader(undefined)
    pass(electionTimeoutMs - 1)
    assert.deepEqual(reported, [])
    pass(1)
    assert.deepEqual(reported, [false])
    assert.equal(watch.isAvailable, false)
    watch.onLeader(undefined)
    pass(60_000)
    assert.deepEqual(reported, [false], 'once')
    watch.onLeader('b')
    assert.deepEqual(reported, [false, true])
    assert.equal(watch.isAvailable, true)
  })

  it('is lost when a majority has no disk space for as long, even with a leader, and regained with space', () => {
    const { watch, pass, told: reported } = setUp()
    watch.onLeader('a')
    watch.onDiskSpace(false)
    pass(electionTimeoutMs)
    // A change of leader makes no difference.
    watch.onLeader(undefined)
    watch.onLeader('b')
    assert.equal(watch.isVacant, false)
    pass(electionTimeoutMs - 1)
    assert.deepEqual(reported, [])
    pass(1)
    assert.deepEqual(reported, [false])
    watch.onLeader('c')
    assert.deepEqual(reported, [false])
    watch.onLeader(undefined)
    watch.onDiskSpace(true)
    assert.deepEqual(reported, [false], 'now there is no leader')
    watch.onLeader('c')
    assert.deepEqual(reported, [false, true])
    watch.onDiskSpace(false)
    pass(2 * electionTimeoutMs - 1)
    watch.onDiskSpace(true)
    pass(60_000)
    assert.deepEqual(reported, [false, true], 'it was full for a moment')
  })

  it('a stalled process first receives the messages sent meanwhile', () => {
    const { watch, pass, stall, told: reported } = setUp()
    watch.onLeader('a')
    watch.onLeader(undefined)
    stall(20_000)
    assert.deepEqual(reported, [])
    pass(electionTimeoutMs - 1)
    watch.onLeader('b')
    pass(60_000)
    assert.deepEqual(reported, [])
    watch.onLeader(undefined)
    stall(20_000)
    pass(electionTimeoutMs)
    assert.deepEqual(reported, [false], 'it is then lost if no leader was heard')
  })

  it('knows whether there is a leader right now, even before the first quorum', () => {
    const { watch } = setUp()
    assert.equal(watch.isVacant, true)
    watch.onLeader('a')
    assert.equal(watch.isVacant, false)
    watch.onLeader(undefined)
    assert.equal(watch.isVacant, true)
  })

  it('reports that there was no leader only after the safety period, if that is longer', async () => {
    const { watch, pass } = setUp(undefined, 2 * sessionTimeoutMs)
    const early = watch.staysVacant()
    pass(2 * sessionTimeoutMs - 1)
    watch.onLeader('a')
    assert.equal(await early, false)
    watch.onLeader(undefined)
    const whole = watch.staysVacant()
    pass(2 * sessionTimeoutMs)
    assert.equal(await whole, true)
  })

  it('waits for delayed leader changes before it reports that there was no leader', async () => {
    let hear = Promise.withResolvers<void>()
    const { watch, pass } = setUp(() => hear.promise)
    const seen: boolean[] = []
    const ask = () => void watch.staysVacant().then((is) => void seen.push(is))
    const context = () => new Promise((resolve) => setImmediate(resolve))
    ask()
    pass(sessionTimeoutMs)
    await context()
    assert.deepEqual(seen, [])
    watch.onLeader('a')
    watch.onLeader(undefined)
    await context()
    assert.deepEqual(seen, [false])
    const late = hear
    hear = Promise.withResolvers()
    ask()
    // The answer to the previous call does not apply to this one.
    late.resolve()
    pass(sessionTimeoutMs)
    await context()
    assert.deepEqual(seen, [false])
    hear.resolve()
    await context()
    assert.deepEqual(seen, [false, true])
    ask()
    watch.onLeader('a')
    await context()
    assert.deepEqual(seen, [false, true, false])
  })

  it('confirms the absence of a leader after a session timeout, and restarts the wait after a stall', async () => {
    const { watch, pass, stall } = setUp()
    const seen: string[] = []
    const ask = (name: string) =>
      void watch.staysVacant().then((is) => void seen.push(`${name} ${is}`))
    const settled = async (...expected: string[]) => {
      await Promise.resolve()
      await Promise.resolve()
      assert.deepEqual(seen.splice(0), expected)
    }
    ask('new')
    pass(sessionTimeoutMs - 1)
    await settled()
    pass(1)
    await settled('new true')
    watch.onLeader('a')
    watch.onLeader(undefined)
    ask('quiet')
    pass(sessionTimeoutMs - 1)
    await settled()
    pass(1)
    await settled('quiet true')
    ask('often late')
    for (let i = 0; i < 60; i++) {
      stall(300)
      pass(100)
    }
    await settled('often late true')
    ask('stalled')
    pass(sessionTimeoutMs - 1)
    stall(600)
    pass(sessionTimeoutMs - 1)
    await settled()
    watch.onLeader('a')
    await settled('stalled false')
    ask('led')
    await settled('led false')
    watch.onLeader(undefined)
    ask('stopped')
    watch.stop()
    await settled('stopped false')
  })

  it('reports nothing once it has stopped', () => {
    const { watch, pass, told: reported, timers } = setUp()
    watch.onLeader('a')
    watch.onLeader(undefined)
    watch.stop()
    pass(60_000)
    assert.deepEqual(reported, [])
    assert.equal(timers.size, 0)
  })
})
