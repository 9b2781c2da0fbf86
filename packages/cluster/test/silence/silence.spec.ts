import assert from 'node:assert/strict'
import { datacenterTiming, lanTiming, never, wanTiming } from '@quorate/kernel'
import { PathWatch } from '../../src/connections/path-watch.ts'
import { Silence } from '../../src/silence/silence.ts'
import { partsWith } from '../builder.ts'

const voters = ['a', 'b', 'c']

/** The peer `id`, whose facts a test may change. Its session was renewed at time 0. */
function peerWith({ id = 'a', timing = lanTiming, ...given } = {}) {
  const facts = {
    isolation: { isCutOff: false, heardAgainAt: never },
    election: { leader: 'b', leaderLease: undefined },
    load: { isLarge: false, hasUrgentWork: false },
    loadFactor: 1,
    isOverloaded: false,
    hasEnded: false,
    ...given,
  }
  const inputs = []
  const parts = partsWith({
    id,
    timing,
    election: facts.election,
    load: facts.load,
    membership: {
      isolation: facts.isolation,
      loadFactor: () => facts.loadFactor,
      isOverloaded: () => facts.isOverloaded,
    },
    state: {
      configuration: { voters },
      session: { renewedAt: 0, deadline: timing.sessionTimeoutMs },
    },
    context: { to: (_, input) => inputs.push(input) },
  })
  const silence = new Silence({ ...parts, hasEnded: () => facts.hasEnded, relayOf: () => 'relay' })
  const at = (now) => {
    silence.begin(now)
    return silence
  }
  const dueAt = (now) => [...voters, 'relay'].filter((peer) => at(now).rulesOf(peer).test)
  return { facts, parts: { ...parts, silence }, inputs, at, dueAt }
}

function leaderWith(linkMs, anyMs, timing = lanTiming) {
  const leaderLease = { linkSilentMs: () => linkMs, silentMs: () => anyMs }
  return peerWith({ timing, election: { leader: 'a', leaderLease } })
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

  it('grows while the backlog of an outage lasts', () => {
    const { at, inputs } = peerWith({ loadFactor: 2, isolation: { heardAgainAt: 0 } })
    at(2_499)
    assert.deepEqual(inputs, [longer])
    at(2_500)
    assert.deepEqual(inputs, [longer, { type: 'overload' }])
  })
})

describe('a link of a short session that stalls while datagrams pass', () => {
  function isReplaced({ silentMs = 1_000, peer = 'b', ...given } = {}) {
    const leaderLease = { linkSilentMs: () => silentMs, silentMs: () => 0 }
    const election = { leader: 'a', leaderLease }
    const { parts, at } = peerWith({ timing: datacenterTiming, election, ...given })
    const replaced = []
    const connections = { replace: (one) => replaced.push(one), links: { wanted: [] } }
    at(0)
    const effect = { type: 'mark', mark: 'path-returned', peer }
    new PathWatch({ ...parts, connections }).onMembership(effect, 0)
    return replaced.includes(peer)
  }

  it('stays open for the copies of heartbeats', () => assert.ok(!isReplaced()))

  it('is replaced right after an outage', () => {
    assert.ok(isReplaced({ isolation: { heardAgainAt: 0 } }))
  })

  it('is replaced once the copies no longer keep the session', () => {
    assert.ok(isReplaced({ silentMs: 4_250 }))
  })

  it('is replaced if it does not lead to the leader', () => {
    assert.ok(isReplaced({ election: { leader: 'b', leaderLease: undefined }, peer: 'c' }))
  })

  it('is replaced with a timing that has no such copies', () => {
    assert.ok(isReplaced({ timing: lanTiming }))
  })
})

describe("the state of a leader's link", () => {
  for (const [linkMs, anyMs, expected, timing] of [
    [99, 99, 'answering'],
    [149, 0, 'answering'],
    [100, 100, 'late'],
    [150, 150, 'overdue'],
    [150, 0, 'bridged'],
    [1_250, 1_250, 'silent'],
    [1_250, 0, 'silent'],
    [4_249, 0, 'bridged', datacenterTiming],
    [4_250, 0, 'silent', datacenterTiming],
  ]) {
    it(`is ${expected} after ${linkMs} ms, if the latest answer by any path is ${anyMs} ms old`, () => {
      assert.equal(leaderWith(linkMs, anyMs, timing).at(0).stateOf('b'), expected)
    })
  }

  it('gets time to answer a new leader, unless its election has waited for an outage to end', () => {
    const calm = leaderWith(Infinity, Infinity)
    calm.at(0).onLeader(undefined)
    assert.deepEqual([calm.dueAt(849), calm.dueAt(850)], [[], ['b', 'c', 'relay']])
    const late = leaderWith(Infinity, Infinity)
    late.facts.isolation.heardAgainAt = 0
    late.at(0).onLeader(undefined)
    assert.deepEqual(late.dueAt(0), ['b', 'c', 'relay'])
  })
})

describe('the links that a peer tests if it does not lead', () => {
  function afterLeader(options) {
    const peer = peerWith(options)
    peer.at(0).onLeader(undefined)
    peer.facts.election.leader = undefined
    peer.at(400).onLeader('b')
    return peer
  }

  it("are the leader's and its relay's, once its keep-alives go unanswered", () => {
    const { at, dueAt } = peerWith()
    at(0).onLeader(undefined)
    assert.deepEqual([dueAt(1_749), dueAt(1_750)], [[], ['b', 'relay']])
  })

  it('are those to the other voters, for a voter without a leader', () => {
    const { dueAt } = afterLeader()
    assert.deepEqual([dueAt(1_249), dueAt(1_250)], [[], ['b', 'c']])
  })

  it('wait until the session is ending, for a learner without a leader', () => {
    const { dueAt } = afterLeader({ id: 'learner' })
    assert.deepEqual([dueAt(4_100), dueAt(4_200)], [[], ['b', 'relay']])
  })

  it('wait until the session is ending, for a learner with the backlog of an outage', () => {
    const dueAfterOutage = (loadFactor, now) => {
      const { at, dueAt, facts } = peerWith({ id: 'learner', loadFactor })
      at(0).onLeader(undefined)
      facts.isolation.heardAgainAt = 4_000
      return dueAt(now)
    }
    assert.deepEqual(dueAfterOutage(1, 4_100), ['b', 'relay'])
    assert.deepEqual([dueAfterOutage(2, 4_100), dueAfterOutage(2, 4_200)], [[], ['b', 'relay']])
  })

  it('are none for a session timeout after the leader of a large group has crashed', () => {
    const { dueAt } = afterLeader({ hasEnded: true, load: { isLarge: true } })
    assert.deepEqual([dueAt(5_399), dueAt(5_400)], [[], ['b', 'c']])
  })
})

describe('a voter that misses heartbeats', () => {
  /** When a peer that leads from time 0 asks for probes, if `c` has never answered it. */
  function probeTimes(timing, untilMs) {
    const silentMs = (peer) => (peer === 'b' ? timing.heartbeatMs : Infinity)
    const election = { leader: 'a', leaderLease: { silentMs, linkSilentMs: silentMs } }
    const { parts, inputs, at } = peerWith({ timing, election })
    const watch = new PathWatch(parts)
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
