import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { defaultLimits } from '@quorate/replicated-state'
import { Readiness } from '../../src/readiness/readiness.ts'
import { encodeSettings } from '../../src/settings/settings.ts'
import { memberWith, partsWith } from '../builder.ts'

const settings = encodeSettings({
  timing: lanTiming,
  limits: defaultLimits,
  algorithm: 'bully',
  voters: 3,
  isDurable: false,
})

/** The learner `a` has joined three voters in memory at time 0. It is not ready while `d` is down. */
function joined() {
  const members = ['a', 'b', 'c', 'd'].map((id) => memberWith(id))
  const facts = { isDown: true, isSettling: false, reason: undefined }
  const warnings = []
  const parts = partsWith({
    load: facts,
    state: {
      configuration: { voters: ['b', 'c', 'd'], seats: 3, settings, foundingId: 'f' },
      sessions: { of: () => ({}), alive: () => [] },
    },
    membership: { members: () => members, get: (id) => members.find((one) => one.id === id) },
    connections: { isOpen: (id) => id !== 'd' || !facts.isDown, leaderFirst: undefined },
    context: { push: ({ text }) => warnings.push(text) },
  })
  const readiness = new Readiness(parts, { hasBootstrap: true, voteWait: facts })
  readiness.onState({ type: 'session', status: 'opened' }, 0)
  let now = 0
  /** Returns the number of wake-ups. */
  const pass = (ms) => {
    let count = 0
    for (now += ms; readiness.deadline() <= now; count++) readiness.work(readiness.deadline())
    return count
  }
  return { readiness, facts, warnings, pass, parts }
}

describe('the readiness of a peer', () => {
  it('comes when the cluster can lose a voter, and stays', () => {
    const { readiness, facts, warnings, pass } = joined()
    pass(9_000)
    assert.equal(readiness.isReady, false)
    facts.isDown = false
    pass(200)
    facts.isDown = true
    assert.deepEqual([pass(60_000), readiness.isReady, warnings], [0, true, []])
  })

  it('comes after two safety periods with one warning, or without if the votes move at the last moment', () => {
    for (const haveMoved of [false, true]) {
      const { readiness, facts, warnings, pass } = joined()
      pass(9_999)
      facts.isDown = !haveMoved
      pass(1)
      assert.equal(readiness.isReady, true)
      pass(10_000)
      assert.equal(warnings.length, haveMoved ? 0 : 1)
      if (!haveMoved) assert.match(warnings[0], /may leave no majority; end them one at a time/)
    }
  })

  it('never gives up while a vote is moving, and starts its limit afterwards', () => {
    const { readiness, facts, pass } = joined()
    facts.reason = 'a vote moves'
    pass(1_200_000)
    facts.reason = undefined
    pass(9_000)
    assert.equal(readiness.isReady, false)
    pass(1_000)
    assert.equal(readiness.isReady, true)
  })

  for (const settlingMs of [20_000, 59_000]) {
    it(`gives up only after a minute if many replicas join for ${settlingMs} ms, and wakes up rarely`, () => {
      const { readiness, facts, warnings, pass } = joined()
      facts.isSettling = true
      let count = pass(settlingMs)
      facts.isSettling = settlingMs > 20_000
      count += pass(59_000 - settlingMs)
      assert.equal(readiness.isReady, false)
      pass(1_000)
      assert.equal(warnings.length, 1)
      assert.ok(count < 400, `${count} checks`)
    })
  }

  it('leaves no deadline due if the heartbeats get quicker while it waits', () => {
    const { readiness, facts, pass, parts } = joined()
    facts.reason = 'a vote moves'
    pass(60_000)
    parts.timing = { ...lanTiming, heartbeatMs: 15 }
    for (let i = 0; i < 3; i++) {
      const now = readiness.deadline()
      readiness.work(now)
      assert.ok(readiness.deadline() > now)
    }
  })

  it('is checked soon after news', () => {
    const { readiness, facts, pass, parts } = joined()
    pass(0)
    facts.isDown = false
    parts.context.noteNews()
    pass(5)
    assert.equal(readiness.isReady, true)
  })
})
