import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Election } from '../src/index.ts'
import { Bench } from './support/harness.ts'

const three = ['a', 'b', 'c']
const last = { term: 4, index: 10 }
const { electionTimeoutMs, roundMs } = lanTiming

describe('election: a peer stops joining a cluster before its log arrives', () => {
  it('another peer may lead the same term in the next cluster', () => {
    const bench = new Bench('x').receive('b', { type: 'beat', term: 5, round: 1 }).persisted()
    bench.forget().input({ type: 'given-up' })
    assert.deepEqual(bench.effects(), [{ type: 'leader', leader: undefined, term: 5 }])
    bench.receive('c', { type: 'beat', term: 5, round: 1 })
    assert.equal(bench.election.leader, 'c')
  })
})

describe('election: campaigning', () => {
  it('the highest-ranked voter votes for itself in the step that delivers crash evidence', () => {
    const bench = Bench.follower('b', three, 'c')
    bench.input({ type: 'crashed', peer: 'c' })
    assert.deepEqual(bench.written(), [{ term: 6, vote: 'b' }])
    assert.equal(bench.election.role, 'candidate')
    assert.deepEqual(bench.sent(), [], 'nothing is sent before the vote is durable')
  })

  it('elects a leader in one round after crash evidence, without waiting', () => {
    const bench = Bench.follower('b', three, 'c').input({ type: 'crashed', peer: 'c' })
    bench.forget().persisted()
    assert.deepEqual(bench.sent(), [
      { to: 'a', type: 'vote-request', term: 6, last },
      { to: 'c', type: 'vote-request', term: 6, last },
    ])
    bench.receive('a', { type: 'vote', term: 6, granted: true })
    assert.deepEqual(bench.effects().slice(0, 2), [
      { type: 'role', role: 'leader', term: 6 },
      { type: 'send', to: 'a', message: { type: 'beat', term: 6, round: 1 } },
    ])
  })

  it('reports the winner as leader only once it holds its lease', () => {
    const bench = Bench.follower('b', three, 'c').input({ type: 'crashed', peer: 'c' })
    bench.persisted().receive('a', { type: 'vote', term: 6, granted: true })
    const reported = () => bench.effects().filter(({ type }) => type === 'leader')
    assert.deepEqual(reported(), [{ type: 'leader', leader: undefined, term: 5 }])
    assert.deepEqual([bench.election.role, bench.election.isLeader(bench.now)], ['leader', false])
    bench.forget().receive('a', { type: 'beat-ack', term: 6, round: 1 })
    assert.deepEqual(reported(), [{ type: 'leader', leader: 'b', term: 6 }])
    assert.equal(bench.election.isLeader(bench.now), true)
    bench.forget().receive('c', { type: 'beat-ack', term: 6, round: 1 })
    assert.deepEqual(reported(), [], 'once')
  })

  it('retries quickly after a refusal for lack of evidence, then backs off', () => {
    const bench = Bench.follower('a', three, 'c').input({ type: 'crashed', peer: 'c' })
    bench.wait(roundMs).tick()
    const waits: number[] = []
    for (let attempt = 0; attempt < 6; attempt++) {
      bench.receive('b', { type: 'pre-vote', term: 6, granted: false })
      const wait = (bench.election.deadline() ?? 0) - bench.now
      waits.push(wait)
      bench.wait(wait).forget().tick()
      assert.equal(bench.sent()[0]?.type, 'pre-vote-request', `attempt ${attempt}`)
    }
    assert.deepEqual(waits.slice(0, 4), Array(4).fill(roundMs / 4))
    assert.ok(waits[4] !== undefined && waits[4] >= 0.5 * roundMs && waits[4] < 1.5 * roundMs)
    assert.ok(waits[5] !== undefined && waits[5] >= roundMs && waits[5] < 3 * roundMs)
  })

  it('uses evidence once: a candidate that lost runs a pre-vote before it campaigns again', () => {
    const bench = Bench.follower('b', three, 'c').input({ type: 'crashed', peer: 'c' }).persisted()
    bench.receive('a', { type: 'vote', term: 6, granted: false }).forget()
    assert.equal(bench.election.role, 'follower')
    bench.wait((bench.election.deadline() ?? 0) - bench.now).tick()
    assert.deepEqual([...new Set(bench.sent().map(({ type }) => type))], ['pre-vote-request'])
    assert.equal(bench.election.term, 6)
  })

  it('runs a pre-vote if the evidence is about an earlier leader', () => {
    const bench = Bench.follower('b', three, 'c').wait(electionTimeoutMs).tick()
    bench.receive('a', { type: 'pre-vote', term: 6, granted: true }).persisted()
    bench.receive('a', { type: 'vote', term: 6, granted: true })
    bench.input({ type: 'disconnected', peer: 'c' }).input({ type: 'crashed', peer: 'c' })
    assert.equal(bench.election.role, 'leader')
    bench.input({ type: 'disconnected', peer: 'a' }).forget()
    bench.input({ type: 'connected', peer: 'a' })
    assert.deepEqual([...new Set(bench.sent().map(({ type }) => type))], ['pre-vote-request'])
  })

  it('runs a pre-vote if the evidence became usable only after another voter campaigned', () => {
    const bench = Bench.follower('b', three, 'c').input({ type: 'disconnected', peer: 'a' })
    bench.input({ type: 'disconnected', peer: 'c' }).input({ type: 'crashed', peer: 'c' })
    bench.receive('a', { type: 'stale', term: 7 }).persisted().forget()
    bench.input({ type: 'connected', peer: 'a' })
    assert.deepEqual([...new Set(bench.sent().map(({ type }) => type))], ['pre-vote-request'])
    assert.equal(bench.election.term, 7)
  })

  it('a voter that waits for a candidate that lacks an entry campaigns itself in the next term', () => {
    const bench = Bench.follower('a', three, 'c').input({ type: 'crashed', peer: 'c' })
    assert.deepEqual(bench.sent(), [], 'the higher-ranked voter sees the crash itself')
    const short = { term: 4, index: 9 }
    bench.receive('b', { type: 'vote-request', term: 6, last: short }).persisted()
    assert.equal(bench.election.role, 'candidate')
    assert.deepEqual(bench.sent(), [
      { to: 'b', type: 'vote', term: 6, granted: false },
      { to: 'b', type: 'vote-request', term: 7, last },
      { to: 'c', type: 'vote-request', term: 7, last },
    ])
  })

  it('runs a pre-vote without waiting if others may have elected that candidate', () => {
    const bench = Bench.follower('b', ['a', 'b', 'c', 'd', 'e'], 'c')
    bench.input({ type: 'crashed', peer: 'c' })
    const short = { term: 4, index: 9 }
    bench.receive('e', { type: 'vote-request', term: 6, last: short }).persisted()
    assert.equal(bench.election.role, 'follower')
    assert.deepEqual(
      bench.sent().map(({ to, type }) => `${type} ${to}`),
      ['vote e', ...['a', 'c', 'd', 'e'].map((peer) => `pre-vote-request ${peer}`)],
    )
  })

  it('asks a higher-ranked voter first, and campaigns if that voter no longer outranks it', () => {
    const bench = Bench.follower('a', three, 'c').wait(electionTimeoutMs).tick()
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'ask', term: 5, last }])
    bench.receive('b', { type: 'answer', term: 5, outranks: false })
    assert.equal(bench.sent()[0]?.type, 'pre-vote-request')
  })

  it('a silent higher-ranked voter costs one round', () => {
    const bench = Bench.follower('a', three, 'c').input({ type: 'crashed', peer: 'c' }).forget()
    bench.wait(roundMs - 1).tick()
    assert.deepEqual(bench.sent(), [])
    bench.wait(1).tick()
    assert.equal(bench.sent()[0]?.type, 'pre-vote-request')
  })

  it('an answer defers the campaign once by two rounds, whatever the other voter does', () => {
    const bench = Bench.follower('a', three, 'c').input({ type: 'crashed', peer: 'c' })
    bench.receive('b', { type: 'answer', term: 5, outranks: true }).forget()
    bench.wait(2 * roundMs - 1).tick()
    assert.deepEqual(bench.sent(), [])
    bench.wait(1).tick()
    assert.equal(bench.sent()[0]?.type, 'pre-vote-request')
    // It failed, and does not ask again until there has been a leader.
    for (let i = 0; i < 4; i++) bench.wait((bench.election.deadline() ?? 0) - bench.now).tick()
    assert.deepEqual([...new Set(bench.sent().map(({ type }) => type))], ['pre-vote-request'])
  })

  it('a voter that deferred and then supported a losing candidate campaigns without asking again', () => {
    const bench = Bench.follower('a', three, 'c').input({ type: 'crashed', peer: 'c' })
    bench.receive('b', { type: 'answer', term: 5, outranks: true })
    bench.receive('b', { type: 'vote-request', term: 6, last }).persisted().forget()
    bench.wait((bench.election.deadline() ?? 0) - bench.now).tick()
    assert.equal(bench.sent()[0]?.type, 'pre-vote-request')
  })

  it('does not wait for a higher-ranked voter that is gone, cut off or believed dead', () => {
    for (const type of ['crashed', 'disconnected', 'not-alive'] as const) {
      const bench = Bench.follower('a', ['a', 'b', 'c', 'd', 'e'], 'c')
        .wait(electionTimeoutMs)
        .tick()
      const asked = bench.sent().map(({ to }) => to)
      assert.deepEqual(asked, ['b', 'd', 'e'])
      for (const peer of ['b', 'd'])
        bench.receive(peer, { type: 'answer', term: 5, outranks: false })
      assert.deepEqual(bench.sent(), [])
      bench.input({ type, peer: 'e' })
      assert.equal(bench.sent()[0]?.type, 'pre-vote-request', type)
    }
  })

  it('a voter that is asked answers by its current rank, and campaigns if it lost the leader too', () => {
    const bench = Bench.follower('b', three, 'c')
    bench.receive('a', { type: 'ask', term: 5, last: { term: 4, index: 11 } })
    assert.deepEqual(bench.sent(), [{ to: 'a', type: 'answer', term: 5, outranks: false }])
    bench.receive('a', { type: 'ask', term: 5, last })
    assert.deepEqual(bench.sent(), [{ to: 'a', type: 'answer', term: 5, outranks: true }])
    bench.wait(electionTimeoutMs).tick()
    for (const peer of ['a', 'c']) {
      bench.receive(peer, { type: 'pre-vote', term: 6, granted: false }).forget()
    }
    bench.receive('a', { type: 'ask', term: 5, last })
    assert.deepEqual(
      bench.sent().map(({ type }) => type),
      ['answer', 'pre-vote-request', 'pre-vote-request'],
    )
  })

  it('a longer log outranks a higher id', () => {
    const bench = Bench.follower('a', three, 'c')
    bench.receive('b', { type: 'ask', term: 5, last: { term: 4, index: 9 } }).forget()
    bench.wait(electionTimeoutMs).tick()
    assert.equal(bench.sent()[0]?.type, 'pre-vote-request')
  })

  it('ignores log positions reported before the last leader', () => {
    const bench = Bench.follower('a', three, 'c')
    bench.receive('b', { type: 'ask', term: 5, last: { term: 4, index: 9 } })
    bench.receive('c', { type: 'beat', term: 5, round: 2 }).forget()
    bench.wait(electionTimeoutMs).tick()
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'ask', term: 5, last }])
  })

  it('stickiness ends only on a tick, so heartbeats queued in the sockets come first', () => {
    const bench = Bench.follower('b', three, 'c').wait(electionTimeoutMs + 50)
    bench.receive('c', { type: 'beat', term: 5, round: 2 })
    bench.tick()
    assert.equal(bench.election.leader, 'c')
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'beat-ack', term: 5, round: 2 }])
  })

  it('drops a silent leader after one election timeout, and does not ask it', () => {
    const bench = Bench.follower('b', three, 'c')
    assert.equal(bench.election.deadline(), bench.now + electionTimeoutMs)
    bench.wait(electionTimeoutMs - 1).tick()
    assert.deepEqual(bench.effects(), [])
    bench.wait(1).tick()
    assert.equal(bench.election.leader, undefined)
    assert.equal(bench.sent()[0]?.type, 'pre-vote-request')
  })

  it('a lost ballot keeps the term and backs off for a random time', () => {
    const bench = Bench.voter('c', three)
    bench.tick().receive('a', { type: 'pre-vote', term: 5, granted: true }).persisted()
    for (const peer of ['a', 'b']) bench.receive(peer, { type: 'vote', term: 5, granted: false })
    assert.equal(bench.election.role, 'follower')
    assert.equal(bench.election.term, 5)
    const wait = (bench.election.deadline() ?? 0) - bench.now
    assert.ok(wait >= 0.5 * roundMs && wait < 1.5 * roundMs)
  })

  it('a learner, a removed voter and a voter without links to a majority do not campaign', () => {
    const learner = Bench.voter('z', three).wait(10_000).tick()
    assert.deepEqual(learner.sent(), [])
    assert.equal(learner.election.deadline(), undefined)
    const cut = new Bench('c').input({ type: 'voters', voters: three }).tick()
    assert.deepEqual(cut.sent(), [])
    assert.equal(cut.election.deadline(), undefined)
    assert.equal(cut.input({ type: 'connected', peer: 'a' }).sent()[0]?.type, 'pre-vote-request')
    const removed = Bench.voter('c', three)
      .input({ type: 'voters', voters: ['a', 'b'] })
      .forget()
    assert.deepEqual(removed.wait(10_000).tick().sent(), [])
  })

  it('a sole voter elects itself once its vote is durable', () => {
    const bench = new Bench('a').input({ type: 'voters', voters: ['a'] })
    assert.equal(bench.election.role, 'candidate')
    assert.equal(bench.election.isLeader(bench.now), false)
    bench.persisted()
    assert.equal(bench.election.isLeader(bench.now + 1_000_000), true)
    bench.forget().input({ type: 'confirm', id: 7 })
    assert.deepEqual(bench.effects(), [{ type: 'confirmed', id: 7 }])
  })
})

describe('election: votes', () => {
  const request = { type: 'vote-request', term: 5, last } as const

  it('a vote is durable before it is sent', () => {
    const bench = Bench.voter('b', three).forget().receive('c', request)
    assert.deepEqual(bench.written(), [{ term: 5, vote: 'c' }])
    assert.deepEqual(bench.sent(), [])
    bench.persisted()
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'vote', term: 5, granted: true }])
  })

  it('grants one vote per term, even across a restart, and repeats it when asked again', () => {
    const bench = Bench.voter('b', three, { term: 5, vote: 'c' }).forget().receive('a', request)
    assert.deepEqual(bench.sent(), [{ to: 'a', type: 'vote', term: 5, granted: false }])
    bench.receive('c', request)
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'vote', term: 5, granted: true }])
  })

  it('a candidate counts its own vote only once it is durable', () => {
    const bench = Bench.voter('c', three).tick()
    bench.receive('b', { type: 'pre-vote', term: 5, granted: true })
    assert.equal(bench.election.role, 'candidate')
    bench.receive('b', { type: 'vote', term: 5, granted: true })
    assert.equal(bench.election.role, 'candidate')
    bench.persisted()
    assert.equal(bench.election.role, 'leader')
  })

  it('never sends a vote that a later term superseded', () => {
    const bench = Bench.voter('b', three).receive('c', request)
    bench
      .receive('a', { ...request, term: 6 })
      .forget()
      .persisted()
    assert.deepEqual(bench.sent(), [{ to: 'a', type: 'vote', term: 6, granted: true }])
  })

  it('grants a vote or pre-vote only to a log at least as complete as its accepted log', () => {
    const bench = Bench.voter('b', three).forget()
    const short = { term: 4, index: 9 }
    bench.receive('c', { type: 'pre-vote-request', term: 5, last: short })
    bench.receive('c', { ...request, last: short })
    assert.deepEqual(bench.sent(), [
      { to: 'c', type: 'pre-vote', term: 5, granted: false },
      { to: 'c', type: 'vote', term: 5, granted: false },
    ])
    assert.equal(bench.election.term, 4)
    bench.receive('c', { ...request, last: { term: 5, index: 1 } })
    assert.equal(bench.election.term, 5)
  })

  it('during stickiness, grants no vote or pre-vote and keeps the term', () => {
    const bench = Bench.follower('b', three, 'c').wait(electionTimeoutMs - 1)
    bench.receive('a', { ...request, term: 9 })
    bench.receive('a', { type: 'pre-vote-request', term: 9, last })
    assert.deepEqual(bench.sent(), [{ to: 'a', type: 'pre-vote', term: 9, granted: false }])
    assert.equal(bench.election.term, 5)
    assert.equal(bench.election.leader, 'c')
    bench.wait(1).receive('a', { ...request, term: 9 })
    assert.equal(bench.election.term, 9)
  })

  it('holds a vote request that arrives before the crash evidence, then answers it', () => {
    const bench = Bench.follower('b', three, 'c').receive('a', { ...request, term: 6 })
    assert.deepEqual(bench.sent(), [])
    bench.input({ type: 'crashed', peer: 'c' }).persisted()
    assert.deepEqual(bench.sent(), [
      { to: 'a', type: 'vote', term: 6, granted: true, contactAgeMs: 0 },
    ])
  })

  it('drops a held vote request if the leader is heard again first', () => {
    const bench = Bench.follower('a', three, 'c').receive('b', { ...request, term: 6 })
    bench.receive('c', { type: 'beat', term: 5, round: 2 }).forget()
    bench.input({ type: 'crashed', peer: 'c' })
    assert.deepEqual(bench.sent(), [])
    assert.equal(bench.election.term, 5)
  })

  it('crash evidence ends stickiness only if it is about the leader', () => {
    const bench = Bench.follower('a', ['a', 'b', 'c', 'd', 'e'], 'c')
    bench.input({ type: 'crashed', peer: 'e' }).receive('b', { ...request, term: 6 })
    assert.equal(bench.election.term, 5)
    bench.input({ type: 'crashed', peer: 'c' }).receive('b', { ...request, term: 6 })
    assert.equal(bench.election.term, 6)
  })

  it('ignores late heartbeats from a crashed leader until a link to it opens again', () => {
    const bench = Bench.follower('a', three, 'c').input({ type: 'crashed', peer: 'c' }).forget()
    bench.receive('c', { type: 'beat', term: 5, round: 2 })
    assert.deepEqual(bench.effects(), [])
    bench.input({ type: 'connected', peer: 'c' }).receive('c', { type: 'beat', term: 5, round: 3 })
    assert.equal(bench.election.leader, 'c')
  })

  it('keeps crash evidence for all voters and for the latest thousand other peers', () => {
    const bench = Bench.follower('a', three, 'c').input({ type: 'crashed', peer: 'c' })
    for (let i = 0; i < 1_100; i++) bench.input({ type: 'crashed', peer: `stranger ${i}` })
    bench.forget().receive('c', { type: 'beat', term: 5, round: 2 })
    bench.receive('stranger 1099', { type: 'beat', term: 5, round: 2 })
    assert.deepEqual(bench.effects(), [])
    bench.receive('stranger 0', { type: 'beat', term: 6, round: 1 })
    assert.equal(bench.election.leader, 'stranger 0')
  })

  it('stickiness never refuses the leader that it protects', () => {
    const bench = Bench.follower('b', three, 'c')
    bench.receive('c', { type: 'pre-vote-request', term: 6, last })
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'pre-vote', term: 6, granted: true }])
    bench.receive('c', { ...request, term: 6 })
    assert.equal(bench.election.term, 6)
  })

  it('a restarted voter neither votes nor campaigns for one period, whatever it receives', () => {
    const bench = new Bench('b', { restored: { term: 4 }, hasRestarted: true })
    for (const peer of ['a', 'c']) bench.input({ type: 'connected', peer })
    bench
      .input({ type: 'voters', voters: three })
      .wait(electionTimeoutMs - 1)
      .tick()
    bench.input({ type: 'crashed', peer: 'a' }).receive('c', request)
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'vote', term: 5, granted: false }])
    bench.wait(1).receive('c', request).persisted()
    assert.equal(bench.sent().at(-1)?.type, 'vote')
    assert.equal(bench.election.term, 5)
  })

  it('a peer that knows no voters grants no vote', () => {
    const bench = new Bench('b').receive('c', request)
    bench.receive('c', { type: 'pre-vote-request', term: 5, last })
    assert.deepEqual(bench.sent(), [])
  })

  it('a voter neither campaigns nor grants a pre-vote while its vote is being written', () => {
    const bench = Bench.voter('b', three).receive('c', request).forget()
    bench.wait(4_000).tick().receive('c', { type: 'pre-vote-request', term: 6, last })
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'pre-vote', term: 6, granted: false }])
    assert.deepEqual(bench.persisted().tick().sent(), [
      { to: 'c', type: 'vote', term: 5, granted: true },
    ])
  })

  it('a candidate with a slow disk keeps its ballot open for voters that are alive', () => {
    const candidate = () => {
      const bench = Bench.voter('c', three).receive('a', {
        type: 'pre-vote',
        term: 5,
        granted: true,
      })
      return bench.wait(1_000).persisted().receive('a', { type: 'vote', term: 5, granted: false })
    }
    assert.equal(candidate().wait(2_999).tick().election.role, 'candidate')
    assert.equal(candidate().wait(3_000).tick().election.role, 'follower')
    const deserted = candidate().input({ type: 'not-alive', peer: 'b' })
    assert.equal(deserted.wait(100).tick().election.role, 'follower')
  })

  describe('a vote that arrives after the ballot timed out', () => {
    const vote = { type: 'vote', term: 5, granted: true } as const
    const timedOut = () => {
      const bench = Bench.voter('c', three)
      bench.receive('a', { type: 'pre-vote', term: 5, granted: true }).persisted()
      assert.equal(bench.election.role, 'candidate')
      assert.equal(bench.wait(4_000).tick().election.role, 'follower')
      return bench
    }

    it('does not elect a peer that has asked for pre-votes in the next term', () => {
      const bench = timedOut().forget().wait(1_000).tick()
      assert.equal(bench.sent()[0]?.type, 'pre-vote-request')
      assert.equal(bench.receive('a', vote).election.role, 'follower')
    })

    it('makes the next ballot wait long enough for that voter', () => {
      const bench = timedOut().receive('a', vote).wait(1_000).tick()
      bench.receive('a', { type: 'pre-vote', term: 6, granted: true }).persisted()
      bench
        .wait(4_000)
        .tick()
        .receive('a', { ...vote, term: 6 })
      assert.deepEqual([bench.election.role, bench.election.term], ['leader', 6])
    })
  })

  it('a delayed request from the leader for its own term does not end its protection', () => {
    for (const type of ['vote-request', 'pre-vote-request'] as const) {
      const bench = new Bench('b', { restored: { term: 4 } }).input({
        type: 'voters',
        voters: three,
      })
      bench.receive('c', { type: 'beat', term: 5, round: 1 }).receive('c', { type, term: 5, last })
      assert.equal(bench.election.leader, 'c')
      bench.persisted().receive('a', { type: 'vote-request', term: 6, last }).persisted()
      assert.equal(bench.election.term, 5, 'it voted while the lease of the leader may still run')
    }
  })

  it('a voter that just voted gives its candidate time to win, and refuses pre-votes to rivals', () => {
    const bench = Bench.voter('b', three).receive('c', request).persisted().forget()
    bench.receive('a', { type: 'pre-vote-request', term: 6, last })
    assert.deepEqual(bench.sent(), [{ to: 'a', type: 'pre-vote', term: 6, granted: false }])
    bench.receive('c', { type: 'pre-vote-request', term: 6, last })
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'pre-vote', term: 6, granted: true }])
    bench.input({ type: 'crashed', peer: 'c' })
    assert.equal(bench.sent()[0]?.type, 'pre-vote-request', 'unless that candidate crashes')
  })

  it('of two simultaneous candidates, only the higher-ranked gets the pre-vote of the other', () => {
    const best = Bench.voter('c', three).forget()
    best.receive('b', { type: 'pre-vote-request', term: 5, last })
    assert.deepEqual(best.sent(), [{ to: 'b', type: 'pre-vote', term: 5, granted: false }])
    const other = Bench.voter('b', three)
    other.receive('c', { type: 'answer', term: 4, outranks: false }).forget()
    other.receive('c', { type: 'pre-vote-request', term: 5, last })
    assert.deepEqual(other.sent(), [{ to: 'c', type: 'pre-vote', term: 5, granted: true }])
  })

  it('silent voters are asked again within a ballot', () => {
    const bench = Bench.voter('c', three).forget().wait(roundMs).tick()
    const again = { type: 'pre-vote-request', term: 5, last } as const
    assert.deepEqual(bench.sent(), [
      { to: 'a', ...again },
      { to: 'b', ...again },
    ])
    bench.receive('a', { type: 'pre-vote', term: 5, granted: true }).persisted().forget()
    bench.receive('b', { type: 'vote', term: 5, granted: false }).wait(roundMs).tick()
    assert.deepEqual(bench.sent(), [{ to: 'a', ...request }])
  })

  it('refuses an unknown candidate, unless its longer log may hold a newer voter set', () => {
    const bench = Bench.voter('b', three).forget().receive('x', request)
    assert.deepEqual(bench.sent(), [{ to: 'x', type: 'vote', term: 5, granted: false }])
    bench.receive('x', { ...request, last: { term: 4, index: 11 } }).persisted()
    assert.equal(bench.election.term, 5)
  })

  it('does not count votes from unknown peers', () => {
    const bench = Bench.voter('c', three).tick()
    bench.receive('x', { type: 'pre-vote', term: 5, granted: true })
    assert.equal(bench.election.role, 'follower')
  })

  it('acknowledges heartbeats only once their term is durable', () => {
    const bench = Bench.voter('b', three).forget()
    bench.receive('c', { type: 'beat', term: 7, round: 3 })
    assert.equal(bench.election.leader, 'c')
    assert.deepEqual(bench.sent(), [])
    bench.persisted()
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'beat-ack', term: 7, round: 3 }])
  })

  it('does not follow a second peer that claims to lead the same term', () => {
    const follower = Bench.follower('b', three, 'c').forget()
    follower.receive('a', { type: 'beat', term: 5, round: 1 })
    assert.deepEqual([follower.election.leader, follower.sent()], ['c', []])
    const leader = Bench.leader('c', three).receive('a', { type: 'beat', term: 5, round: 1 })
    assert.equal(leader.election.role, 'leader')
  })

  it('refuses a lease that outlives stickiness', () => {
    const timing = { ...lanTiming, leaseMs: 390 }
    const random = { next: () => 0 }
    const options = { id: 'a', timing, random, hasRestarted: false, now: 0 }
    assert.throws(() => new Election(options), /leaseMs \(390\)/)
  })
})
