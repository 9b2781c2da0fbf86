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
  const readiness = new Readiness(
    clock,
    () => hasOtherMembers,
    () => toleratesFailure,
  )
  const meet = () => {
    hasOtherMembers = true
  }
  const setTolerance = (can: boolean) => {
    toleratesFailure = can
  }
  return { readiness, pass, meet, setTolerance, timers }
}

const refusal = new Error('refused by a')

describe('readiness', () => {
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

  it('resolves when the cluster says so', async () => {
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
    pass(lanTiming.heartbeatMs)
    await waiting
    setTolerance(false)
    await readiness.wait(undefined)
    assert.equal(timers.size, 0)

    const ended = setUp()
    ended.setTolerance(false)
    ended.readiness.joined()
    const stopped = ended.readiness.wait(undefined)
    ended.readiness.stop(new Error('stopped'))
    await assert.rejects(stopped, /stopped/)
    assert.equal(ended.timers.size, 0)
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
