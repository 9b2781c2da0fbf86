import assert from 'node:assert/strict'
import { lanTiming, never, wanTiming } from '@quorate/kernel'
import { lateVoters } from '../../src/health/late-voters.ts'
import { Silence } from '../../src/silence/silence.ts'
import { partsWith } from '../builder.ts'

const voters = ['a', 'b', 'c']

/** The peer `id`, whose facts a test may change. */
function peerWith({ id = 'a', timing = lanTiming, ...given } = {}) {
  const facts = {
    isolation: { isCutOff: false, heardAgainAt: never },
    election: { leader: 'b', leaderLease: undefined },
    load: { isLarge: false, hasUrgentWork: false },
    loadFactor: 1,
    localStatus: { invited: [] },
    isOverloaded: false,
    state: { configuration: { voters }, session: {} },
    ...given,
  }
  const inputs = []
  const parts = partsWith({
    id,
    timing,
    election: facts.election,
    load: Object.defineProperty(facts.load, 'isOverloaded', { get: () => facts.loadFactor > 1 }),
    membership: {
      isolation: facts.isolation,
      isOverloaded: () => facts.isOverloaded,
    },
    state: facts.state,
    localStatus: facts.localStatus,
    context: { to: (_, input) => inputs.push(input) },
  })
  const silence = new Silence(parts)
  const at = (now) => {
    silence.begin(now)
    return silence
  }
  return { facts, parts: { ...parts, silence }, inputs, at }
}

describe('the state of a peer', () => {
  it('is cut off whatever else holds', () => {
    const isolation = { isCutOff: true, heardAgainAt: 0 }
    assert.equal(peerWith({ isolation, loadFactor: 2 }).at(0).state, 'cutOff')
  })

  it('is busy only if it is slow and has urgent work', () => {
    const stateWith = (loadFactor, hasUrgentWork) =>
      peerWith({ loadFactor, load: { hasUrgentWork } }).at(0).state
    assert.deepEqual(
      [stateWith(1, true), stateWith(2, false), stateWith(2, true)],
      ['healthy', 'slow', 'busy'],
    )
  })

  it('counts a cut-off or a stalled link for half a session timeout', () => {
    const cutOff = peerWith({ isolation: { isCutOff: false, heardAgainAt: 100 } })
    const stalled = peerWith()
    stalled.at(100).stalledAt = 100
    for (const { at } of [cutOff, stalled])
      assert.deepEqual([at(2_599).state, at(2_600).state], ['recovering', 'healthy'])
  })

  it('is backlogged if it is slow after a cut-off, but after a stalled link only if it is busy', () => {
    const { facts, at } = peerWith({ loadFactor: 2 })
    at(0).stalledAt = 0
    assert.equal(at(1).state, 'recovering')
    facts.load.hasUrgentWork = true
    assert.equal(at(2).state, 'backlogged')
    facts.load.hasUrgentWork = false
    facts.isolation.heardAgainAt = 2
    assert.equal(at(3).state, 'backlogged')
  })
})

describe('the election timeout', () => {
  const longer = { type: 'overload', electionTimeoutMs: lanTiming.sessionTimeoutMs / 3 }

  for (const [what, given, expected] of [
    ['grows while the peer is overloaded', { isOverloaded: true }, [longer]],
    [
      'grows while a stall comes with work',
      { election: { isStalledByWork: () => true } },
      [longer],
    ],
    ['stays for a peer that is only slow', { loadFactor: 2 }, []],
    ['stays for a peer that only recovers', { isolation: { heardAgainAt: 0 } }, []],
  ]) {
    it(what, () => {
      const { at, inputs } = peerWith(given)
      at(0)
      assert.deepEqual(inputs, expected)
    })
  }

  it('grows at once for excess calls, until none has been reported for 3 s', () => {
    const { at, inputs } = peerWith()
    at(0).onInput({ type: 'excess-calls' }, 0)
    at(2_999)
    assert.deepEqual(inputs, [{ ...longer, expectsStalls: true }])
    at(3_000)
    assert.deepEqual(inputs.slice(1), [{ type: 'overload' }])
  })

  it('grows at once for an overloaded peer without a session, until it has had one for 3 s', () => {
    const { facts, at, inputs } = peerWith({ isOverloaded: true, state: { session: undefined } })
    at(0)
    facts.state.session = {}
    at(2_999)
    assert.deepEqual(inputs, [{ ...longer, expectsStalls: true }])
    at(3_000)
    assert.deepEqual(inputs.slice(1), [longer])
  })

  it('grows while the backlog of an outage lasts, and for 3 s more', () => {
    const { at, inputs } = peerWith({ loadFactor: 2, isolation: { heardAgainAt: 0 } })
    const precaution = { ...longer, expectsStalls: true }
    for (const now of [2_499, 5_498]) at(now)
    assert.deepEqual(inputs, [precaution])
    at(5_499)
    assert.deepEqual(inputs, [precaution, { type: 'overload' }])
  })
})

describe('a voter that misses heartbeats', () => {
  /** When a peer that leads from time 0 asks for probes, if `c` has never answered it. */
  function probeTimes(timing, untilMs) {
    const silentMs = (peer) => (peer === 'b' ? timing.heartbeatMs : Infinity)
    const election = { leader: 'a', term: 1, leaderLease: { silentMs } }
    const { parts, inputs, at } = peerWith({ timing, election })
    const watch = lateVoters(parts)
    const times = []
    for (let now = 0; now <= untilMs; now += timing.heartbeatMs) {
      at(now)
      watch.work(now)
      for (const input of inputs.splice(0)) {
        assert.deepEqual(input, { type: 'silent', peer: 'c' })
        times.push(now)
      }
    }
    return times
  }

  it('is probed once in each probe interval, after it has had time to answer a new leader', () => {
    assert.deepEqual(probeTimes(lanTiming, 600), [100, 300, 500])
    assert.deepEqual(probeTimes(wanTiming, 4_000), [1_000, 3_500])
  })
})
