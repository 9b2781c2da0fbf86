import assert from 'node:assert/strict'
import type { Clock } from '@quorate/kernel'
import { AuthProber } from '../../src/auth/auth-probe.ts'

function setUp(heard: readonly string[] = [], hasHeardOthers = false, isLocal = false) {
  let now = 0
  const timers: { at: number; callback: () => void }[] = []
  const clock: Clock = {
    now: () => now,
    wall: () => now,
    setTimer: (at, callback) => {
      const timer = { at, callback }
      timers.push(timer)
      return () => timers.splice(timers.indexOf(timer), 1)
    },
    soon: (callback) => callback(),
  }
  const probed: string[] = []
  const done: (() => void)[] = []
  const authProber = new AuthProber({
    clock,
    isLocal,
    isHeard: (address) => heard.includes(address),
    hasHeard: () => hasHeardOthers || heard.includes('other:1'),
    probe: (address) => {
      probed.push(address)
      return new Promise<void>((resolve) => done.push(resolve))
    },
  })
  const pass = (ms: number) => {
    now += ms
    for (const timer of timers.filter(({ at }) => at <= now)) {
      timers.splice(timers.indexOf(timer), 1)
      timer.callback()
    }
  }
  return { authProber, probed, pass, timers, done }
}

describe('the authentication prober', () => {
  it('probes an address that stays silent, at most once a second', () => {
    const { authProber, probed, pass } = setUp()
    authProber.discovered('a:1')
    assert.deepEqual(probed, [])
    authProber.discovered('a:1')
    pass(200)
    assert.deepEqual(probed, ['a:1'])
    authProber.discovered('a:1')
    pass(300)
    assert.deepEqual(probed, ['a:1'])
    pass(600)
    authProber.discovered('a:1')
    pass(200)
    assert.deepEqual(probed, ['a:1', 'a:1'])
  })

  it('does not probe an address that was heard before or meanwhile, nor after close', () => {
    const heard = ['a:1']
    const { authProber, probed, pass, timers } = setUp(heard)
    authProber.discovered('a:1')
    authProber.discovered('b:1')
    heard.push('b:1')
    pass(500)
    authProber.discovered('c:1')
    authProber.close()
    assert.deepEqual(timers, [])
    authProber.discovered('d:1')
    pass(500)
    assert.deepEqual(probed, [])
  })

  it('does not probe an address that was heard while queued, nor after close', async () => {
    const heard: string[] = []
    const { authProber, probed, pass, timers, done } = setUp(heard)
    for (let i = 0; i < 40; i++) authProber.discovered(`a:${i}`)
    pass(200)
    pass(1_000)
    heard.push('a:32')
    authProber.discovered('a:33')
    done.shift()?.()
    await new Promise(setImmediate)
    assert.deepEqual(probed.slice(32), ['a:33'])
    authProber.discovered('a:33')
    assert.deepEqual(timers, [], 'it is probed once, however often it is discovered meanwhile')
    authProber.close()
    for (const end of done) end()
    await new Promise(setImmediate)
    assert.equal(probed.length, 33)
  })

  it('waits longer and probes one address at a time once other peers were heard', async () => {
    const { authProber, probed, pass, done } = setUp([], true)
    authProber.discovered('a:1')
    authProber.discovered('a:2')
    pass(4_999)
    assert.deepEqual(probed, [])
    pass(1)
    assert.deepEqual(probed, ['a:1'])
    done.shift()?.()
    await new Promise(setImmediate)
    assert.deepEqual(probed, ['a:1', 'a:2'])
  })

  it('waits longer on one machine if another peer is heard during the short wait', () => {
    const heard: string[] = []
    const { authProber, probed, pass } = setUp(heard, false, true)
    authProber.discovered('a:1')
    heard.push('other:1')
    pass(200)
    pass(4_799)
    assert.deepEqual(probed, [])
    pass(1)
    assert.deepEqual(probed, ['a:1'])
  })

  it('limits concurrent probes and tracked addresses', async () => {
    const { authProber, probed, pass, timers, done } = setUp()
    for (let i = 0; i < 1_000; i++) authProber.discovered(`a:${i}`)
    assert.equal(timers.length, 256)
    pass(200)
    assert.equal(probed.length, 32)
    // Queued addresses go first, however often the earlier ones are discovered again.
    pass(1_000)
    for (let i = 0; i < 32; i++) authProber.discovered(`a:${i}`)
    pass(200)
    // Queued addresses still count towards the limit, so a new one is ignored.
    authProber.discovered('c:1')
    pass(200)
    while (probed.length < 256) {
      const before: number = probed.length
      for (const end of done.splice(0)) end()
      await new Promise(setImmediate)
      assert.equal(probed.length, Math.min(before + 32, 288))
    }
    assert.equal(new Set(probed).size, 256)
    while (done.length > 0) {
      for (const end of done.splice(0)) end()
      await new Promise(setImmediate)
    }
    assert.equal(probed.length, 288)
    pass(1_000)
    authProber.discovered('b:1')
    pass(200)
    assert.equal(probed.at(-1), 'b:1')
  })
})
