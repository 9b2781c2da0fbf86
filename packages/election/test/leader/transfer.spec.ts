import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { Bench } from '../support/harness.ts'
import { Network, noFaults, type Peer } from '../support/network.ts'

const three = ['a', 'b', 'c']
const last = { term: 4, index: 10 }
const { roundMs, electionTimeoutMs } = lanTiming

/** A leader of term 5 with a valid lease. */
function leader(): Bench {
  return Bench.leader('c', three).receive('a', { type: 'beat-ack', term: 5, round: 1 })
}

/** The same leader, after b has proven that it reaches a majority. */
function quiescing(): Bench {
  const bench = leader().input({ type: 'transfer', to: 'b' })
  return bench.receive('b', { type: 'prepared', term: 5, isReady: true }).forget()
}

function outcomes(bench: Bench): string[] {
  return bench.effects().flatMap((effect) => (effect.type === 'transfer' ? [effect.outcome] : []))
}

describe('transfer: at the leader', () => {
  it('asks the target, stops appends, steps down, and only then hands over', () => {
    const bench = leader().forget().input({ type: 'transfer', to: 'b' })
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'prepare', term: 5 }])
    bench.receive('b', { type: 'prepared', term: 5, isReady: true })
    assert.deepEqual(bench.effects(), [{ type: 'quiesce', target: 'b' }])
    assert.equal(bench.election.isLeader(bench.now), true)
    bench.input({ type: 'quiesced', target: 'b' })
    assert.equal(bench.election.isLeader(bench.now), false)
    assert.deepEqual(bench.effects(), [
      { type: 'transfer', target: 'b', outcome: 'handed-over' },
      { type: 'role', role: 'follower', term: 5 },
      { type: 'leader', leader: undefined, term: 5 },
      { type: 'send', to: 'b', message: { type: 'hand-over', term: 5 } },
    ])
  })

  it('keeps leading if the target does not answer or reaches no majority', () => {
    const silent = leader().input({ type: 'transfer', to: 'b' }).forget()
    assert.ok((silent.election.deadline() ?? Number.NaN) <= silent.now + 6 * roundMs)
    silent.wait(6 * roundMs - 1).tick()
    assert.deepEqual(outcomes(silent), [])
    silent.wait(1).tick()
    assert.deepEqual(outcomes(silent), ['unreachable'])
    const alone = leader().input({ type: 'transfer', to: 'b' }).forget()
    alone.receive('b', { type: 'prepared', term: 5, isReady: false })
    assert.deepEqual(outcomes(alone), ['unreachable'])
    for (const bench of [silent, alone]) assert.equal(bench.election.isLeader(bench.now), true)
  })

  it('keeps leading and resumes appends if the target does not catch up in four rounds', () => {
    const bench = quiescing()
      .wait(4 * roundMs - 1)
      .tick()
    assert.deepEqual(outcomes(bench), [])
    bench.wait(1).tick()
    assert.deepEqual(
      bench.effects().filter(({ type }) => type === 'quiesce' || type === 'transfer'),
      [
        { type: 'quiesce', target: undefined },
        { type: 'transfer', target: 'b', outcome: 'behind' },
      ],
    )
    bench.input({ type: 'quiesced', target: 'b' })
    assert.equal(bench.election.role, 'leader', 'too late')
  })

  it('accepts an answer only from the target and for the current term', () => {
    const bench = leader().input({ type: 'transfer', to: 'b' }).forget()
    bench.receive('a', { type: 'prepared', term: 5, isReady: true })
    bench.receive('b', { type: 'prepared', term: 4, isReady: true })
    bench.input({ type: 'quiesced', target: 'b' })
    assert.deepEqual(bench.effects(), [])
    bench.receive('b', { type: 'prepared', term: 5, isReady: true })
    bench.forget().input({ type: 'quiesced', target: 'a' })
    assert.equal(bench.election.role, 'leader')
  })

  it('refuses at a non-leader, to a non-voter, to itself, and during another transfer', () => {
    const follower = Bench.follower('b', three, 'c').input({ type: 'transfer', to: 'a' })
    assert.deepEqual(outcomes(follower), ['not-leader'])
    const bench = leader()
      .input({ type: 'learners', learners: ['z'] })
      .forget()
    for (const to of ['z', 'x', 'c']) bench.input({ type: 'transfer', to })
    bench.input({ type: 'transfer', to: 'b' }).input({ type: 'transfer', to: 'a' })
    assert.deepEqual(outcomes(bench), ['not-a-voter', 'not-a-voter', 'not-a-voter', 'busy'])
  })

  it('merges a repeated request into the transfer in progress', () => {
    for (const bench of [leader().input({ type: 'transfer', to: 'b' }), quiescing()]) {
      bench.forget().input({ type: 'transfer', to: 'b' })
      assert.deepEqual(bench.effects(), [])
    }
    const bench = quiescing().input({ type: 'transfer', to: 'b' }).forget()
    bench.input({ type: 'quiesced', target: 'b' })
    assert.deepEqual(outcomes(bench), ['handed-over'])
  })

  it('reports an interruption when leadership ends for another reason', () => {
    const bench = quiescing().receive('a', { type: 'stale', term: 8 })
    assert.deepEqual(outcomes(bench), ['interrupted'])
    bench.forget().input({ type: 'quiesced', target: 'b' })
    assert.deepEqual(bench.sent(), [])
  })

  it('gives the target time to win, then campaigns again in a later term', () => {
    const bench = quiescing().input({ type: 'quiesced', target: 'b' }).forget()
    bench.receive('a', { type: 'pre-vote-request', term: 6, last })
    assert.deepEqual(bench.sent(), [{ to: 'a', type: 'pre-vote', term: 6, granted: false }])
    bench.wait(3 * roundMs).tick()
    assert.deepEqual(bench.sent()[0], { to: 'a', type: 'pre-vote-request', term: 6, last })
  })

  it('waits longer for a target that confirms the hand-over, but less than an election timeout', () => {
    const handedOver = () => quiescing().input({ type: 'quiesced', target: 'b' }).forget()
    const waitMs = (bench: ReturnType<typeof handedOver>) => bench.election.deadline()! - bench.now
    const confirmation = { type: 'prepared', term: 5, isReady: true } as const
    assert.equal(waitMs(handedOver().receive('b', confirmation)), 0.75 * electionTimeoutMs)
    assert.ok(waitMs(handedOver().receive('a', confirmation)) <= 3 * roundMs)
    assert.ok(waitMs(handedOver().receive('b', { ...confirmation, term: 4 })) <= 3 * roundMs)
  })

  it('votes for the target', () => {
    const bench = quiescing().input({ type: 'quiesced', target: 'b' }).forget()
    bench.receive('b', { type: 'vote-request', term: 6, last, handedOver: 5 }).persisted()
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'vote', term: 6, granted: true }])
  })
})

describe('transfer: at the target', () => {
  const target = () => Bench.follower('b', three, 'c')

  it('proves that it reaches a majority without raising the term, and reports it', () => {
    const bench = target().receive('c', { type: 'prepare', term: 5 })
    const request = { type: 'pre-vote-request', term: 6, last, transferOf: 5 } as const
    assert.deepEqual(bench.sent(), [
      { to: 'a', ...request },
      { to: 'c', ...request },
    ])
    bench.receive('a', { type: 'pre-vote', term: 6, granted: true, transferOf: 5 })
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'prepared', term: 5, isReady: true }])
    assert.equal(bench.election.term, 5)
    assert.equal(bench.election.leader, 'c')
  })

  it('reports that it reaches no majority, based on links, refusals or a timeout', () => {
    const no = [{ to: 'c', type: 'prepared', term: 5, isReady: false }]
    const cut = target()
    for (const peer of ['a', 'c']) cut.input({ type: 'disconnected', peer })
    assert.deepEqual(cut.forget().receive('c', { type: 'prepare', term: 5 }).sent(), no)
    const refused = target().receive('c', { type: 'prepare', term: 5 }).forget()
    for (const peer of ['a', 'c']) {
      refused.receive(peer, { type: 'pre-vote', term: 6, granted: false, transferOf: 5 })
    }
    assert.deepEqual(refused.sent(), no)
    const silent = target().receive('c', { type: 'prepare', term: 5 }).forget()
    assert.deepEqual(
      silent
        .wait(4 * roundMs)
        .tick()
        .sent(),
      no,
    )
  })

  it('keeps ordinary pre-votes and transfer pre-votes apart', () => {
    const bench = target().receive('c', { type: 'prepare', term: 5 }).forget()
    bench.receive('a', { type: 'pre-vote', term: 6, granted: true })
    assert.deepEqual(bench.sent(), [])
    const candidate = Bench.voter('c', three).forget()
    candidate.receive('a', { type: 'pre-vote', term: 5, granted: true, transferOf: 4 })
    assert.equal(candidate.election.role, 'follower')
  })

  it('campaigns immediately when told to, and its requests name the transferred term', () => {
    const bench = target().receive('c', { type: 'hand-over', term: 5 })
    assert.deepEqual(bench.written(), [{ term: 6, vote: 'b' }])
    assert.equal(bench.forget().election.role, 'candidate')
    bench.persisted()
    const request = { type: 'vote-request', term: 6, last, handedOver: 5 }
    assert.deepEqual(bench.sent(), [
      { to: 'a', ...request },
      { to: 'c', ...request },
    ])
    bench.wait(roundMs).tick()
    assert.deepEqual(bench.sent()[0], { to: 'a', ...request }, 'the repeated request names it too')
    bench.receive('a', { type: 'vote', term: 6, granted: true })
    assert.equal(bench.election.role, 'leader')
  })

  it('confirms a hand-over before its vote is durable', () => {
    const bench = target().receive('c', { type: 'hand-over', term: 5 })
    assert.deepEqual(bench.sent(), [{ to: 'c', type: 'prepared', term: 5, isReady: true }])
  })

  it('ignores a hand-over that is late, duplicated or not from the leader of its term', () => {
    const bench = target()
    bench.receive('a', { type: 'hand-over', term: 5 }).receive('c', { type: 'hand-over', term: 4 })
    bench.receive('c', { type: 'hand-over', term: 6 }).receive('a', { type: 'prepare', term: 5 })
    assert.deepEqual(bench.effects(), [])
    bench.receive('c', { type: 'beat', term: 7, round: 1 }).persisted().forget()
    bench.receive('c', { type: 'hand-over', term: 5 })
    assert.equal(bench.election.leader, 'c')
    bench.receive('c', { type: 'hand-over', term: 7 }).forget()
    bench.receive('c', { type: 'hand-over', term: 7 })
    assert.deepEqual(bench.effects(), [])
    assert.equal(bench.election.term, 8)
  })

  it('a later ordinary campaign does not name the hand-over', () => {
    const bench = target().receive('c', { type: 'hand-over', term: 5 }).persisted()
    for (const peer of ['a', 'c']) bench.receive(peer, { type: 'vote', term: 6, granted: false })
    bench.wait((bench.election.deadline() ?? 0) - bench.now).tick()
    bench.receive('c', { type: 'answer', term: 6, outranks: false })
    bench.receive('a', { type: 'pre-vote', term: 7, granted: true }).forget().persisted()
    assert.deepEqual(bench.sent()[0], { to: 'a', type: 'vote-request', term: 7, last })
  })
})

describe('transfer: at the other voters', () => {
  const voter = () => Bench.follower('a', three, 'c')

  it('grants a transfer pre-vote despite a lease and regardless of the log', () => {
    const bench = voter()
    const short = { term: 1, index: 1 }
    bench.receive('b', { type: 'pre-vote-request', term: 6, last: short, transferOf: 5 })
    assert.deepEqual(bench.sent(), [
      { to: 'b', type: 'pre-vote', term: 6, granted: true, transferOf: 5 },
    ])
    bench.receive('b', { type: 'vote-request', term: 6, last })
    assert.deepEqual(bench.sent(), [])
    assert.equal(bench.election.leader, 'c')
  })

  it('refuses a transfer pre-vote to unknown peers and for a stale term', () => {
    const bench = voter()
    bench.receive('x', { type: 'pre-vote-request', term: 6, last, transferOf: 5 })
    bench.receive('b', { type: 'pre-vote-request', term: 5, last, transferOf: 4 })
    const granted = bench.sent().map((message) => message.type === 'pre-vote' && message.granted)
    assert.deepEqual(granted, [false, false])
  })

  it('votes only for a candidate that names the term of the leader it follows', () => {
    const bench = voter().receive('b', { type: 'vote-request', term: 6, last, handedOver: 5 })
    bench.persisted()
    assert.equal(bench.election.leader, undefined)
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'vote', term: 6, granted: true }])
  })

  it('a hand-over of an earlier term does not release the leader of a later one', () => {
    const bench = voter().receive('b', { type: 'vote-request', term: 6, last, handedOver: 4 })
    assert.deepEqual(bench.sent(), [])
    assert.equal(bench.election.leader, 'c')
    bench.receive('b', { type: 'pre-vote-request', term: 6, last })
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'pre-vote', term: 6, granted: false }])
  })

  it('a hand-over does not release a restarted voter, which has forgotten its leader', () => {
    const bench = new Bench('a', { restored: { term: 5 }, hasRestarted: true })
    bench.input({ type: 'voters', voters: three }).wait(electionTimeoutMs - 1)
    bench.receive('b', { type: 'vote-request', term: 6, last, handedOver: 5 })
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'vote', term: 6, granted: false }])
  })

  it('an incomplete log gets no vote, even after a hand-over', () => {
    const short = { term: 4, index: 9 }
    const bench = voter()
    bench.receive('b', { type: 'vote-request', term: 6, last: short, handedOver: 5 })
    assert.deepEqual(bench.sent(), [{ to: 'b', type: 'vote', term: 6, granted: false }])
  })
})

for (const algorithm of ['bully', 'ring'] as const) {
  describe(`transfer in a network (${algorithm})`, () => {
    function leadership(seed: number): [Network, Peer, string] {
      const network = new Network({ seed, voters: three, drift: true, algorithm })
      assert.ok(network.run(3_000, () => network.leaders().length === 1))
      network.run(300)
      const leader = network.leaders()[0] ?? assert.fail('expected a leader')
      const target = three.find((id) => id !== leader.id) ?? ''
      return [network, leader, target]
    }

    it('takes milliseconds and one term, regardless of rank', () => {
      for (let seed = 1; seed <= 50; seed++) {
        const [network, leader, target] = leadership(seed)
        const { term } = leader.election
        const start = network.now
        network.input(leader.id, { type: 'transfer', to: target })
        const isDone = () => network.isLeader(network.peer(target))
        assert.ok(network.run(100, isDone), `seed ${seed}`)
        assert.ok(network.now - start < 6, `seed ${seed}: ${network.now - start} ms`)
        assert.equal(network.peer(target).election.term, term + 1)
      }
    })

    it('keeps the leader if the target is gone', () => {
      const [network, leader, target] = leadership(1)
      const { term } = leader.election
      network.peer(target).crash()
      network.input(leader.id, { type: 'transfer', to: target })
      network.run(1_000)
      assert.deepEqual(network.leaders(), [leader])
      assert.equal(leader.election.term, term)
      assert.deepEqual(network.transfers.at(-1)?.outcome, 'unreachable')
    })

    it('a lost hand-over costs a few rounds', () => {
      for (let seed = 1; seed <= 50; seed++) {
        const [network, leader, target] = leadership(seed)
        network.input(leader.id, { type: 'transfer', to: target })
        network.run(100, () => network.transfers.length > 0)
        network.cut(leader.id, target)
        const start = network.now
        assert.ok(
          network.run(1_000, () => network.leaders().length === 1),
          `seed ${seed}`,
        )
        assert.ok(network.now - start < 8 * roundMs, `seed ${seed}: ${network.now - start} ms`)
      }
    })

    it('never allows two leases, and ends with a leader, despite lost, duplicate and late messages', () => {
      for (let seed = 1; seed <= 100; seed++) {
        const [network] = leadership(seed)
        network.faults = { ...noFaults, loss: 0.2, doubled: 0.3, delayMs: [0.2, 60] }
        for (let i = 0; i < 20; i++) {
          for (const { id } of network.leaders()) {
            const to = three[Math.floor(3 * network.random.next())] ?? 'a'
            network.input(id, { type: 'transfer', to })
          }
          network.run(100)
        }
        network.faults = noFaults
        assert.ok(
          network.run(2_000, () => network.leaders().length === 1),
          `seed ${seed}`,
        )
      }
    })
  })
}
