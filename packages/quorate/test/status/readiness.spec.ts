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
  const arrival = new Readiness(
    clock,
    lanTiming,
    () => hasOtherMembers,
    () => toleratesFailure,
  )
  const meet = () => {
    hasOtherMembers = true
  }
  const spare = (can: boolean) => {
    toleratesFailure = can
  }
  return { arrival, pass, meet, spare, timers }
}

const refusal = new Error('refused by a')

describe('readiness', () => {
  it('rejects if the peer is refused and hears from no other; a later wait can succeed', async () => {
    const { arrival, pass } = setUp()
    const waiting = arrival.wait(undefined)
    assert.equal(arrival.refused(refusal), true)
    assert.equal(arrival.refused(refusal), false, 'a repeated refusal is not new')
    pass(400)
    await assert.rejects(waiting, refusal)
    const again = arrival.wait(undefined)
    pass(5_000)
    arrival.joined()
    await again
    await arrival.wait(undefined)
    assert.ok(arrival.hasJoined)
  })

  it('remembers a bounded number of refusals, however many addresses refuse it', () => {
    const { arrival } = setUp()
    setFlagsFromString('--expose-gc')
    const collect: () => void = runInNewContext('gc')
    const heapUsed = () => {
      collect()
      return process.memoryUsage().heapUsed
    }
    const before = heapUsed()
    const reported = Array.from({ length: 50_000 }, (_, i) =>
      arrival.refused(new Error(`${i} refused it ${'.'.repeat(200)}${i}`)),
    )
    assert.equal(reported.filter((isNew) => isNew).length, 64)
    assert.ok(heapUsed() - before < 5_000_000)
    assert.equal(arrival.hasJoined, false)
  })

  it('does not reject if another peer is heard in time, or after joining', async () => {
    const { arrival, pass, meet, timers } = setUp()
    const waiting = arrival.wait(undefined)
    arrival.refused(refusal)
    meet()
    pass(400)
    arrival.refused(refusal)
    arrival.joined()
    await waiting
    assert.equal(timers.size, 0)
    assert.equal(arrival.refused(refusal), true, 'a refusal after joining is reported again')
    assert.equal(timers.size, 0)
  })

  it('resolves when the cluster can lose a voter, or after two session timeouts', async () => {
    const { arrival, pass, spare, timers } = setUp()
    spare(false)
    let isReady = false
    const waiting = arrival.wait(undefined).then(() => {
      isReady = true
    })
    arrival.joined()
    assert.ok(arrival.hasJoined)
    for (let ms = 0; ms < 1_000; ms += 5) pass(5)
    await Promise.resolve()
    assert.equal(isReady, false)
    spare(true)
    pass(lanTiming.beatMs)
    await waiting
    spare(false)
    await arrival.wait(undefined)
    assert.equal(timers.size, 0)

    const lonely = setUp()
    lonely.spare(false)
    lonely.arrival.joined()
    const inconclusive = lonely.arrival.wait(undefined)
    lonely.pass(2 * lanTiming.sessionTimeoutMs)
    await inconclusive

    const ended = setUp()
    ended.spare(false)
    ended.arrival.joined()
    const stopped = ended.arrival.wait(undefined)
    ended.arrival.stop(new Error('stopped'))
    await assert.rejects(stopped, /stopped/)
    assert.equal(ended.timers.size, 0)
  })

  it('rejects with the reason of the signal, or the reason the peer stopped', async () => {
    const { arrival } = setUp()
    await assert.rejects(arrival.wait(AbortSignal.abort(new Error('too late'))), /too late/)
    const abort = new AbortController()
    const waiting = arrival.wait(abort.signal)
    abort.abort(new Error('given up'))
    await assert.rejects(waiting, /given up/)
    const other = arrival.wait(undefined)
    arrival.stop(new Error('stopped'))
    await assert.rejects(other, /stopped/)
    await assert.rejects(arrival.wait(undefined), /stopped/)
  })
})
