import assert from 'node:assert/strict'
import { lanTiming, leaseMsAt } from '@quorate/kernel'
import { Bench } from '../support/harness.ts'

const three = ['a', 'b', 'c']
const last = { term: 4, index: 10 }
const { electionTimeoutMs, heartbeatMs } = lanTiming
const leaseMs = leaseMsAt(lanTiming)

for (const algorithm of ['bully', 'ring'] as const) {
  describe(`election: the lease (${algorithm})`, () => {
    it('counts from the send time of the heartbeat that a majority acknowledged, not from the ack', () => {
      const bench = Bench.leader('c', three, algorithm)
      const sentAt = bench.now
      assert.equal(bench.election.isLeader(bench.now), false)
      bench.wait(40).receive('a', { type: 'beat-ack', term: 5, round: 1 })
      assert.equal(bench.election.leaseUntil, sentAt + leaseMs)
      assert.equal(bench.election.isLeader(sentAt + leaseMs - 1), true)
      assert.equal(bench.election.isLeader(sentAt + leaseMs), false)
    })

    it('needs a majority of five', () => {
      const bench = Bench.leader('e', ['a', 'b', 'c', 'd', 'e'], algorithm)
      const sentAt = bench.now
      bench.receive('a', { type: 'beat-ack', term: 5, round: 1 })
      bench.receive('a', { type: 'beat-ack', term: 5, round: 1 })
      assert.equal(bench.election.isLeader(bench.now), false)
      bench.wait(heartbeatMs).tick().receive('b', { type: 'beat-ack', term: 5, round: 2 })
      // Two others have acknowledged round 1 or a later one.
      assert.equal(bench.election.leaseUntil, sentAt + leaseMs)
    })

    it('is not extended by a learner, an unknown peer, another term or a round never sent', () => {
      const bench = Bench.leader('c', three, algorithm).input({ type: 'learners', learners: ['z'] })
      bench.receive('z', { type: 'beat-ack', term: 5, round: 1 })
      bench.receive('x', { type: 'beat-ack', term: 5, round: 1 })
      bench.receive('a', { type: 'beat-ack', term: 4, round: 1 })
      bench.receive('a', { type: 'beat-ack', term: 5, round: 2 })
      assert.equal(bench.election.isLeader(bench.now), false)
    })

    it('sends a due heartbeat on any input, and none once the lease has ended', () => {
      const bench = Bench.leader('c', three, algorithm)
      const heartbeats = () => bench.sent().filter(({ type }) => type === 'beat').length
      bench.wait(heartbeatMs - 1).input({ type: 'alive', peer: 'a' })
      assert.equal(heartbeats(), 0)
      bench.wait(1).input({ type: 'alive', peer: 'a' })
      assert.equal(heartbeats(), 2)
      bench.input({ type: 'alive', peer: 'a' })
      assert.equal(heartbeats(), 0, 'the next one is not due')
      bench.wait(leaseMs).input({ type: 'alive', peer: 'a' })
      assert.equal(heartbeats(), 0, 'it is about to step down')
    })

    it('on expiry, the leader steps down, fails pending confirmations and stops heartbeats', () => {
      const bench = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      const end = bench.election.leaseUntil
      bench.input({ type: 'confirm', id: 1 })
      while (bench.now < end - heartbeatMs) bench.wait(heartbeatMs).tick()
      bench.forget().wait(end - bench.now)
      assert.equal(bench.election.isLeader(bench.now), false)
      bench.tick()
      const effects = bench.effects()
      assert.ok(effects.some((effect) => effect.type === 'unconfirmed' && effect.id === 1))
      assert.ok(effects.some((effect) => effect.type === 'role' && effect.role === 'follower'))
      assert.equal(bench.election.leader, undefined)
      assert.equal(bench.election.term, 5)
      bench.wait(1_000).tick()
      assert.ok(bench.sent().every(({ type }) => type !== 'beat'))
    })

    it('a new leader without any acknowledgement steps down after one lease', () => {
      const bench = Bench.leader('c', three, algorithm).wait(leaseMs)
      assert.equal(bench.tick().election.role, 'follower')
    })

    it('is not extended when only the target number of voters changes', () => {
      const bench = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      const end = bench.election.leaseUntil
      while (bench.now < end - heartbeatMs) bench.wait(heartbeatMs).tick()
      bench.wait(end - 1 - bench.now).input({ type: 'voters', voters: [...three] })
      assert.equal(bench.election.leaseUntil, end)
      assert.equal(bench.wait(1).tick().election.role, 'follower')
    })

    it('an acknowledgement that was queued during a stall keeps the leadership', () => {
      const bench = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      bench
        .wait(leaseMs - 10)
        .tick()
        .wait(20)
      assert.equal(bench.election.isLeader(bench.now), false)
      bench.receive('a', { type: 'beat-ack', term: 5, round: 2 }).tick()
      assert.equal(bench.election.isLeader(bench.now), true)
    })

    it('ends when the links to a majority close, on a suspension, and on resigning', () => {
      const links = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      links.input({ type: 'disconnected', peer: 'a' })
      assert.equal(links.election.isLeader(links.now), true)
      links.input({ type: 'disconnected', peer: 'b' })
      assert.equal(links.election.isLeader(links.now), false)
      assert.ok(links.marks().includes('step-down-links'))
      const resumed = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      assert.equal(resumed.input({ type: 'resumed' }).election.isLeader(resumed.now), false)
      const resigned = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      resigned.input({ type: 'resign' })
      assert.equal(resigned.election.role, 'follower')
      assert.deepEqual(resigned.forget().wait(10_000).tick().sent(), [])
    })

    it('no longer counts a removed voter, and needs the acknowledgement of an added one', () => {
      const bench = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      bench.input({ type: 'voters', voters: ['b', 'c'] })
      assert.equal(bench.election.isLeader(bench.now), false)
      bench.receive('a', { type: 'beat-ack', term: 5, round: 2 })
      assert.equal(bench.election.isLeader(bench.now), false)
      bench.receive('b', { type: 'beat-ack', term: 5, round: 2 })
      assert.equal(bench.election.isLeader(bench.now), true)
    })

    it('sends heartbeats to voters, every third to learners too, and extra rounds only to voters', () => {
      const bench = Bench.leader('c', three, algorithm).input({
        type: 'learners',
        learners: ['z', 'a'],
      })
      const reported = () => bench.sent().map(({ to }) => to)
      const heartbeats = Array.from({ length: 6 }, () => {
        bench.wait(heartbeatMs).tick()
        return reported()
      })
      const voters = ['a', 'b']
      const all = [...voters, 'z']
      assert.deepEqual(heartbeats, [voters, voters, all, voters, voters, all])
      bench.input({ type: 'confirm', id: 1 })
      assert.deepEqual(reported(), voters)
    })
  })

  describe(`election: terms (${algorithm})`, () => {
    it('a leader that learns of a higher term campaigns above it, and its followers allow that', () => {
      const bench = Bench.leader('c', three, algorithm).receive('a', {
        type: 'beat-ack',
        term: 5,
        round: 1,
      })
      bench.forget().receive('b', { type: 'stale', term: 7 })
      assert.equal(bench.election.isLeader(bench.now), false)
      assert.deepEqual(bench.written(), [{ term: 7 }])
      assert.deepEqual(bench.sent()[0], { to: 'a', type: 'pre-vote-request', term: 8, last })
    })

    it('a higher term from an unknown peer does not disturb the leader', () => {
      const bench = Bench.leader('c', three, algorithm).input({ type: 'learners', learners: ['z'] })
      bench.receive('x', { type: 'stale', term: 7 })
      bench.input({ type: 'observe', from: 'x', term: 8, leads: false })
      assert.equal(bench.election.role, 'leader')
    })

    it('a learner with a higher term than its leader is not left behind forever', () => {
      // The learner heard from a candidate that reached a higher term than all others and then
      // died.
      const bench = Bench.leader('c', three, algorithm).input({ type: 'learners', learners: ['z'] })
      bench.forget().receive('z', { type: 'stale', term: 7 })
      assert.equal(bench.election.term, 7)
      assert.deepEqual(bench.sent()[0], { to: 'a', type: 'pre-vote-request', term: 8, last })
    })

    it('answers a message from a stale term with the current term', () => {
      const bench = Bench.follower('b', three, 'c', algorithm)
      bench.receive('a', { type: 'beat', term: 4, round: 1 })
      bench.receive('a', { type: 'pre-vote-request', term: 5, last })
      bench.input({ type: 'observe', from: 'a', term: 3, leads: false })
      const stale = { to: 'a', type: 'stale', term: 5 }
      assert.deepEqual(bench.sent(), [stale, stale, stale])
    })

    it('a follower with a live leader ignores higher terms that have no leader', () => {
      const bench = Bench.follower('b', three, 'c', algorithm).receive('a', {
        type: 'stale',
        term: 9,
      })
      assert.equal(bench.election.term, 5)
      bench.input({ type: 'observe', from: 'a', term: 9, leads: true })
      assert.equal(bench.election.term, 9)
      assert.equal(bench.election.leader, 'a')
    })

    it('a candidate that learns of a higher term campaigns above it next time', () => {
      const bench = Bench.voter('c', three, undefined, algorithm)
        .tick()
        .receive('a', { type: 'token', term: 4, origin: 'c', last })
        .forget()
        .receive('a', { type: 'stale', term: 9 })
      assert.deepEqual(bench.sent()[0], { to: 'a', type: 'pre-vote-request', term: 10, last })
    })

    it('appends and snapshots from the leader count as heartbeats', () => {
      const bench = Bench.follower('b', three, 'c', algorithm).wait(electionTimeoutMs - 1)
      bench.input({ type: 'observe', from: 'c', term: 5, leads: true }).wait(electionTimeoutMs - 1)
      assert.deepEqual(bench.tick().effects(), [])
    })
  })

  describe(`election: confirmations (${algorithm})`, () => {
    const answers = (bench: Bench) => bench.effects().filter(({ type }) => type !== 'leader')

    it('a round confirms only requests made before it was sent', () => {
      const bench = Bench.leader('c', three, algorithm).input({ type: 'confirm', id: 1 })
      bench.input({ type: 'confirm', id: 2 }).input({ type: 'confirm', id: 3 }).forget()
      bench.receive('a', { type: 'beat-ack', term: 5, round: 1 })
      assert.deepEqual(answers(bench), [])
      bench.receive('a', { type: 'beat-ack', term: 5, round: 2 })
      const heartbeat = { type: 'beat', term: 5, round: 3 } as const
      assert.deepEqual(answers(bench), [
        { type: 'confirmed', id: 1 },
        { type: 'send', to: 'a', message: heartbeat },
        { type: 'send', to: 'b', message: heartbeat },
      ])
      bench.receive('b', { type: 'beat-ack', term: 5, round: 3 })
      assert.deepEqual(answers(bench), [
        { type: 'confirmed', id: 2 },
        { type: 'confirmed', id: 3 },
      ])
    })

    it('a patient request waits for the next regular heartbeat, and no longer', () => {
      const bench = Bench.leader('c', three, algorithm).forget()
      bench.input({ type: 'confirm', id: 1, isPatient: true })
      assert.deepEqual(answers(bench), [])
      bench.wait(heartbeatMs).tick().forget()
      bench.receive('a', { type: 'beat-ack', term: 5, round: 1 })
      assert.deepEqual(answers(bench), [], 'that heartbeat was sent before the request')
      bench.receive('b', { type: 'beat-ack', term: 5, round: 2 })
      assert.deepEqual(answers(bench), [{ type: 'confirmed', id: 1 }])
    })

    it('a patient request shares the round of an urgent one', () => {
      const bench = Bench.leader('c', three, algorithm)
      bench.input({ type: 'confirm', id: 1, isPatient: true })
      bench.input({ type: 'confirm', id: 2 }).forget()
      bench.receive('a', { type: 'beat-ack', term: 5, round: 2 })
      assert.deepEqual(answers(bench), [
        { type: 'confirmed', id: 1 },
        { type: 'confirmed', id: 2 },
      ])
    })

    it('the next regular heartbeat replaces a lost round', () => {
      const bench = Bench.leader('c', three, algorithm).input({ type: 'confirm', id: 1 })
      bench.input({ type: 'confirm', id: 2 }).wait(heartbeatMs).tick().forget()
      bench.receive('a', { type: 'beat-ack', term: 5, round: 3 })
      assert.deepEqual(answers(bench), [
        { type: 'confirmed', id: 1 },
        { type: 'confirmed', id: 2 },
      ])
    })

    it('fails the request at a peer that is not the leader or loses leadership', () => {
      const follower = Bench.follower('b', three, 'c', algorithm).input({ type: 'confirm', id: 1 })
      assert.deepEqual(follower.effects(), [{ type: 'unconfirmed', id: 1 }])
      const leader = Bench.leader('c', three, algorithm).input({ type: 'confirm', id: 1 })
      leader.input({ type: 'confirm', id: 2 }).forget().receive('a', { type: 'stale', term: 6 })
      const ids = leader
        .effects()
        .flatMap((effect) => (effect.type === 'unconfirmed' ? effect.id : []))
      assert.deepEqual(ids, [1, 2])
    })
  })
}
