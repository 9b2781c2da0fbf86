import assert from 'node:assert/strict'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { type Clock, lanTiming } from '@quorate/kernel'
import { Readiness } from '../../src/status/readiness.ts'

function setUp() {
  let now = 0
  let hasOtherMembers = false
  let toleratesFailure = true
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
  const pass = (ms: number) => {
    now += ms
    for (const timer of timers) {
      if (timer.at > now) continue
      timers.delete(timer)
      timer.callback()
    }
  }
  const warnings = []
  const readiness = new Readiness(
    clock,
    lanTiming,
    () => hasOtherMembers,
    () => toleratesFailure,
    (text) => warnings.push(text),
  )
  const meet = () => {
    hasOtherMembers = true
  }
  const setTolerance = (can: boolean) => {
    toleratesFailure = can
  }
  return { readiness, pass, meet, setTolerance, timers, warnings }
}

const refusal = new Error('refused by a')

describe('readiness', () => {
  it('never gives up while a vote is moving, and starts its limit afterwards', () => {
    const { readiness, pass, setTolerance, timers, warnings } = setUp()
    setTolerance('moving')
    readiness.joined()
    for (let i = 0; i < 6_000; i++) pass(200)
    setTolerance(false)
    pass(9_000)
    assert.deepEqual([timers.size, warnings], [1, []])
    setTolerance(true)
    pass(200)
    assert.deepEqual([timers.size, warnings], [0, []])
  })

  it('gives up after a minute, with a warning, if replicas keep joining', () => {
    const { readiness, pass, setTolerance, warnings } = setUp()
    setTolerance('later')
    readiness.joined()
    pass(59_000)
    assert.equal(warnings.length, 0)
    pass(1_000)
    assert.equal(warnings.length, 1)
  })

  it('does not give up while many replicas join, and checks less often the longer it waits', () => {
    const { readiness, pass, setTolerance, timers, warnings } = setUp()
    const armed = new Set()
    const wait = (seconds) => {
      for (let n = 0; n < 100 * seconds; n++) {
        pass(10)
        for (const timer of timers) armed.add(timer)
      }
    }
    setTolerance('later')
    readiness.joined()
    wait(20)
    setTolerance(false)
    wait(39)
    assert.deepEqual(warnings, [])
    wait(1)
    assert.equal(warnings.length, 1)
    assert.ok(armed.size < 400, `${armed.size} checks`)
  })

  it('rejects if the peer is refused and hears from no other; a later wait can succeed', async () => {
    const { readiness, pass } = setUp()
    const waiting = readiness.wait(undefined)
    assert.equal(readiness.refused(refusal), true)
    assert.equal(readiness.refused(refusal), false, 'a repeated refusal is not new')
    pass(400)
    await assert.rejects(waiting, refusal)
    const again = readiness.wait(undefined)
    pass(5_000)
    readiness.joined()
    await again
    await readiness.wait(undefined)
    assert.ok(readiness.hasJoined)
  })

  it('remembers a bounded number of refusals, however many addresses refuse it', () => {
    const { readiness } = setUp()
    setFlagsFromString('--expose-gc')
    const collect: () => void = runInNewContext('gc')
    const heapUsed = () => {
      collect()
      return process.memoryUsage().heapUsed
    }
    const before = heapUsed()
    const reported = Array.from({ length: 50_000 }, (_, i) =>
      readiness.refused(new Error(`${i} refused it ${'.'.repeat(200)}${i}`)),
    )
    assert.equal(reported.filter((isNew) => isNew).length, 64)
    assert.ok(heapUsed() - before < 5_000_000)
    assert.equal(readiness.hasJoined, false)
  })

  it('does not reject if another peer is heard in time, or after joining', async () => {
    const { readiness, pass, meet, timers } = setUp()
    const waiting = readiness.wait(undefined)
    readiness.refused(refusal)
    meet()
    pass(400)
    readiness.refused(refusal)
    readiness.joined()
    await waiting
    assert.equal(timers.size, 0)
    assert.equal(readiness.refused(refusal), true, 'a refusal after joining is reported again')
    assert.equal(timers.size, 0)
  })

  it('resolves when the cluster can lose a voter, or after two session timeouts', async () => {
    const { readiness, pass, setTolerance, timers } = setUp()
    setTolerance(false)
    let isReady = false
    const waiting = readiness.wait(undefined).then(() => {
      isReady = true
    })
    readiness.joined()
    assert.ok(readiness.hasJoined)
    for (let ms = 0; ms < 1_000; ms += 5) pass(5)
    await Promise.resolve()
    assert.equal(isReady, false)
    setTolerance(true)
    pass(lanTiming.beatMs)
    await waiting
    setTolerance(false)
    await readiness.wait(undefined)
    assert.equal(timers.size, 0)

    const lonely = setUp()
    lonely.setTolerance(false)
    lonely.readiness.joined()
    const inconclusive = lonely.readiness.wait(undefined)
    lonely.pass(2 * lanTiming.sessionTimeoutMs)
    await inconclusive

    const ended = setUp()
    ended.setTolerance(false)
    ended.readiness.joined()
    const stopped = ended.readiness.wait(undefined)
    ended.readiness.stop(new Error('stopped'))
    await assert.rejects(stopped, /stopped/)
    assert.equal(ended.timers.size, 0)
  })

  it('warns once if it gives up the wait for the votes, but not if they move at the last moment', async () => {
    for (const haveMoved of [false, true]) {
      const { readiness, pass, setTolerance, warnings } = setUp()
      setTolerance(false)
      readiness.joined()
      setTolerance(haveMoved)
      pass(2 * lanTiming.sessionTimeoutMs)
      await readiness.wait(undefined)
      pass(2 * lanTiming.sessionTimeoutMs)
      assert.equal(warnings.length, haveMoved ? 0 : 1)
      if (!haveMoved) assert.match(warnings[0], /may leave no majority; end them one at a time/)
    }
  })

  it('rejects with the reason of the signal, or the reason the peer stopped', async () => {
    const { readiness } = setUp()
    await assert.rejects(readiness.wait(AbortSignal.abort(new Error('too late'))), /too late/)
    const abort = new AbortController()
    const waiting = readiness.wait(abort.signal)
    abort.abort(new Error('given up'))
    await assert.rejects(waiting, /given up/)
    const other = readiness.wait(undefined)
    readiness.stop(new Error('stopped'))
    await assert.rejects(other, /stopped/)
    await assert.rejects(readiness.wait(undefined), /stopped/)
  })
})
