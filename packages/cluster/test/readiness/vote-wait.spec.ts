import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { defaultLimits } from '@quorate/replicated-state'
import { PeerFacts } from '../../src/autopilot/peer-facts.ts'
import { VoteWait } from '../../src/readiness/vote-wait.ts'
import { encodeSettings } from '../../src/settings/settings.ts'
import { memberWith, partsWith } from '../builder.ts'

const settings = encodeSettings({
  timing: lanTiming,
  limits: defaultLimits,
  algorithm: 'bully',
  voters: 5,
  isDurable: true,
})

/** The replica `a` has joined the voters b, c and d at time 0. */
function joined(leaderTags = {}, { voters = ['b', 'c', 'd'], hasLog = false, stored } = {}) {
  const [election, load, effects] = [{ leader: 'b' }, {}, []]
  const members = ['a', 'b', 'c', 'd', 'e', 'f'].map((id) =>
    memberWith(id, {
      isDurable: true,
      boot: 1,
      claimsVote: true,
      movesVotes: id === 'a',
      ...(id === 'b' && leaderTags),
    }),
  )
  const down = new Set()
  const sent = []
  const state = {
    configuration: hasLog ? { voters: ['a', 'b', 'c'] } : undefined,
    log: { configurationIndex: 7 },
    sessions: { of: () => ({}) },
  }
  const parts = partsWith({
    state,
    election,
    load,
    context: { push: (effect) => effects.push(effect) },
    membership: { members: () => members, get: (id) => members.find((one) => one.id === id) },
    connections: { isOpen: (id) => !down.has(id), sendAdmin: (...args) => sent.push(args) },
  })
  const peers = new PeerFacts(parts)
  const replica = new VoteWait(parts, peers, undefined, stored)
  const configure = (voters) => {
    state.configuration = { voters, seats: 5, settings, foundingId: 'f' }
    replica.onConfiguration(state.configuration)
  }
  configure(voters)
  replica.onState({ type: 'session', status: 'opened' }, 0)
  const reply = (from, heardReply) =>
    replica.onMessage(from, { type: 'admin', message: { heardReply } }, 0)
  return { replica, peers, down, sent, configure, reply, election, load, effects, members }
}

describe('a replica on an empty disk', () => {
  it('believes only the leader, and only about the voter set that it has', () => {
    const { replica, reply } = joined({ reportsHeard: true })
    const voters = ['b', 'c', 'd']
    reply('c', { configurationIndex: 7, voters })
    reply('b', { configurationIndex: 6, voters })
    assert.match(replica.reason, /the leader has not confirmed/)
    reply('b', { configurationIndex: 7, voters })
    assert.equal(replica.reason, undefined)
    assert.equal(replica.deadline(), undefined)
  })

  it('does not count a voter without `movesVotes` after its drain, until it has restarted', () => {
    const { replica, peers, reply } = joined({ reportsHeard: true })
    peers.onMember(memberWith('c', { isDraining: true, boot: 1 }), 0)
    reply('b', { configurationIndex: 7, voters: ['b', 'c', 'd'] })
    assert.match(replica.reason, /missing or stopping: c;/)
    peers.onMember(memberWith('c', {}, { status: 'left' }), 0)
    reply('b', { configurationIndex: 7, voters: ['b', 'c', 'd'] })
    assert.equal(replica.reason, undefined)
  })

  it('asks a leader that does not answer at most five times a second', () => {
    const { replica, sent } = joined({ reportsHeard: true })
    for (let now = 0; now < 100_000; now += 10) replica.work(now)
    assert.ok(sent.length > 490 && sent.length <= 502, `${sent.length} questions`)
    assert.notEqual(replica.reason, undefined)
  })

  it('watches the voters itself for a safety period under a leader without `movesVotes`', () => {
    const { replica, sent } = joined()
    replica.work(4_700)
    assert.notEqual(replica.reason, undefined)
    replica.work(5_000)
    assert.deepEqual([replica.reason, sent], [undefined, []])
  })

  it('does not wait for a full voter, which such a leader never replaces', () => {
    const { replica } = joined({ isFull: true })
    replica.work(5_000)
    assert.equal(replica.reason, undefined)
  })

  it('waits for as long as such a leader takes to replace a missing voter', () => {
    const { replica, down, configure } = joined()
    down.add('d')
    for (let now = 0; now < 600_000; now += 1_000) replica.work(now)
    assert.match(replica.reason, /1 of 3 voters are missing or stopping: d;/)
    configure(['b', 'c', 'e'])
    replica.work(600_000)
    assert.equal(replica.reason, undefined)
  })
})

describe('a replica that waits for a vote that does not move', () => {
  const current = { reportsHeard: true, movesVotes: true }

  /** `runUntil` returns the second in which the wait has ended, or undefined. */
  function waiting(leaderTags = current) {
    const all = joined(leaderTags)
    all.down.add('d')
    let now = 0
    const runUntil = (seconds) => {
      for (; now < 1_000 * seconds && all.replica.reason !== undefined; now += 50)
        all.replica.work(now)
      return all.replica.reason === undefined ? Math.floor(now / 1_000) : undefined
    }
    return { ...all, runUntil }
  }

  it('gives up after four safety periods with one warning, even if the leader never answers', () => {
    const { runUntil, effects } = waiting()
    assert.equal(runUntil(60), 20)
    assert.equal(effects.length, 1)
    assert.match(effects[0].text, /no vote has moved, and the leader has not confirmed/)
  })

  it('begins again at each change of the voters, but not at a snapshot that repeats them', () => {
    const { runUntil, configure } = waiting()
    assert.equal(runUntil(19), undefined)
    configure(['b', 'c'])
    runUntil(30)
    configure(['b', 'c'])
    assert.equal(runUntil(60), 39)
  })

  it('does not count the time without a leader, or while many replicas join', () => {
    const { runUntil, election, load } = waiting()
    runUntil(10)
    election.leader = undefined
    assert.equal(runUntil(100), undefined)
    election.leader = 'b'
    load.isSettling = true
    assert.equal(runUntil(200), undefined)
    load.isSettling = false
    assert.equal(runUntil(300), 210)
  })

  it('gives a leader without `movesVotes` ten minutes more, and its upgraded successor the rest', () => {
    assert.equal(waiting({}).runUntil(1_000), 620)
    const { runUntil, members } = waiting({})
    runUntil(310)
    members[1] = memberWith('b', { isDurable: true, boot: 2, ...current })
    assert.equal(runUntil(1_000), 320)
  })
})

describe('a replica that restarts', () => {
  const current = { reportsHeard: true, movesVotes: true }

  it('waits if it has lost its vote meanwhile, and not if it still votes', () => {
    assert.notEqual(joined(current, { hasLog: true }).replica.reason, undefined)
    const voter = joined(current, { hasLog: true, voters: ['a', 'b', 'c'] })
    assert.equal(voter.replica.reason, undefined)
  })

  it('waits under a leader without `movesVotes` only if it was waiting before', () => {
    const stored = { values: new Map([['awaits-voters', Uint8Array.of(1)]]) }
    assert.equal(joined({ reportsHeard: true }, { hasLog: true }).replica.reason, undefined)
    const waiting = joined({ reportsHeard: true }, { hasLog: true, stored })
    assert.notEqual(waiting.replica.reason, undefined)
  })
})

describe('a learner beside five voters, of which one is missing', () => {
  function reasonUnder(leaderTags) {
    const { replica, reply } = joined(leaderTags, { voters: ['b', 'c', 'd', 'e', 'f'] })
    reply('b', { configurationIndex: 7, voters: ['b', 'c', 'd', 'e'] })
    return replica.reason
  }

  it('waits for that vote, unless the leader is without `movesVotes`', () => {
    assert.match(reasonUnder({ reportsHeard: true, movesVotes: true }), /1 of 5 voters .*: f;/)
    assert.equal(reasonUnder({ reportsHeard: true }), undefined)
  })
})
