import assert from 'node:assert/strict'
import {
  type Election,
  type ElectionEffect,
  type ElectionMessage,
  encodeElectionMessage,
} from '@quorate/election'
import { datacenterTiming, lanTiming, localTiming, wanTiming } from '@quorate/kernel'
import { encode } from '@quorate/replicated-state'
import { HeartbeatCopies } from '../../src/connections/heartbeat-copies.ts'
import { Inbox } from '../../src/routing/inbox.ts'
import { datagramKinds } from '../../src/wire/datagram-kinds.ts'
import { encodeFrame } from '../../src/wire/frame.ts'

type Voter = ReturnType<typeof voter>
type Message = Parameters<typeof encode>[0]

const { heartbeatMs } = lanTiming
const clusterId = 'ab'.repeat(16)
const term = 3

const beat = (round: number) => ({ type: 'beat', term, round }) as const
const ack = (round: number) => ({ type: 'beat-ack', term, round }) as const
const send = (to: string, message: ElectionMessage): ElectionEffect => ({
  type: 'send',
  to,
  message,
})

/** One of the voters a, b and c, of which a leads. It has had a frame from each over a link. */
function voter(id: string, timing = lanTiming) {
  const inbox = new Inbox()
  const bytes = encodeFrame({ clusterId, bootCounter: 1, parts: [] })
  for (const from of ['a', 'b', 'c']) inbox.read({ from, bytes }, clusterId)
  const sent: { to: string; bytes: Uint8Array }[] = []
  const inputs: unknown[] = []
  const marks: string[] = []
  const closed = new Set()
  /** The send time of the latest heartbeat that the links have acknowledged. */
  const link = { answeredAt: 0, byPeer: {} as Record<string, number> }
  const linkAcknowledgedAt = (peer: string) => link.byPeer[peer] ?? link.answeredAt
  const linkSilentMs = (peer: string, now: number) => now - linkAcknowledgedAt(peer)
  const leaderLease =
    id === 'a' ? ({ linkAcknowledgedAt, linkSilentMs } as Election['leaderLease']) : undefined
  const election = { term, leader: 'a', leaderLease }
  const copies = new HeartbeatCopies({
    id,
    bootCounter: 1,
    timing,
    election,
    localStatus: { clusterId },
    inbox,
    context: {
      push: (effect) =>
        effect.type === 'mark'
          ? marks.push(effect.mark)
          : sent.push(effect as (typeof sent)[number]),
      mark: (mark) => marks.push(mark),
      to: (_, input) => inputs.push(input),
    },
    addressOf: (peer) => (closed.has(peer) ? undefined : `${peer}:7400`),
  })
  copies.onVoters(['a', 'b', 'c'])
  /** Sends a heartbeat to the peer at each of these times, and returns those that were copied. */
  const copiedAt = (to: string, times: number[]) =>
    times.filter((now) => {
      const before = sent.length
      const effects = [send(to, beat(now + 1))]
      assert.deepEqual(copies.divert(effects, now), effects, 'it also goes over the link')
      return sent.length > before
    })
  return { copies, election, sent, inputs, marks, closed, link, copiedAt }
}

function every(ms: number, count: number, from = 0): number[] {
  return Array.from({ length: count }, (_, i) => from + i * ms)
}

function receive(copies: HeartbeatCopies, bytes: Uint8Array, now: number): void {
  copies.onCopy(datagramKinds.heartbeatCopy.decode(bytes), now)
}

function datagram(from: string, message: ElectionMessage, envelope = {}): Uint8Array {
  const parts = [{ kind: 'election', message: encodeElectionMessage(message) }] as const
  const bytes = encodeFrame({ clusterId, bootCounter: 1, parts, ...envelope })
  return datagramKinds.heartbeatCopy.encode({ from, frame: bytes })
}

describe('copies of heartbeats', () => {
  it('are not sent while the link answers, also with the longest round trip of a WAN', () => {
    for (const [timing, inFlight] of [
      [lanTiming, 1],
      [wanTiming, 2],
    ] as const) {
      const { link, copiedAt } = voter('a', timing)
      for (const now of every(timing.heartbeatMs, 5)) {
        link.answeredAt = now - inFlight * timing.heartbeatMs
        assert.deepEqual(copiedAt('b', [now]), [])
      }
    }
  })

  it('start after one unanswered heartbeat, and end after twenty', () => {
    for (const timing of [lanTiming, localTiming]) {
      const copied = voter('a', timing).copiedAt('b', every(timing.heartbeatMs, 60))
      assert.deepEqual(copied, every(timing.heartbeatMs, 19, 2 * timing.heartbeatMs))
    }
  })

  it('end sooner if sessions are short', () => {
    const { copiedAt } = voter('a', { ...lanTiming, sessionTimeoutMs: 1_200 })
    assert.deepEqual(copiedAt('b', every(heartbeatMs, 60)), [100, 150, 200])
  })

  it('are sent once in each heartbeat interval, however many rounds reads start', () => {
    assert.deepEqual(voter('a').copiedAt('b', every(1, 4 * heartbeatMs)), [
      2 * heartbeatMs,
      3 * heartbeatMs,
    ])
  })

  it('go neither to a learner nor to a peer without a link', () => {
    const { closed, copiedAt } = voter('a')
    closed.add('b')
    for (const to of ['b', 'learner']) assert.deepEqual(copiedAt(to, every(heartbeatMs, 5)), [])
  })

  it('are answered by datagram only, and the same heartbeat over the link is answered there', () => {
    const [leader, follower] = [voter('a'), voter('b')]
    leader.copiedAt('b', [100])
    const round = 101
    assert.equal(leader.sent[0]?.to, 'b:7400')
    receive(follower.copies, leader.sent[0]!.bytes, 0)
    assert.deepEqual(follower.inputs, [
      { type: 'message', from: 'a', message: beat(round), isCopy: true },
    ])

    const answer = [send('a', ack(round))]
    assert.deepEqual(follower.copies.divert(answer, 0), [])
    receive(leader.copies, follower.sent[0]!.bytes, 0)
    assert.deepEqual(leader.inputs, [
      { type: 'message', from: 'b', message: ack(round), isCopy: true },
    ])

    assert.deepEqual(follower.copies.divert(answer, 1), answer)
    assert.equal(follower.sent.length, 1)
  })

  for (const [what, bytes] of Object.entries({
    'a later term': datagram('a', { ...beat(1), term: term + 1 }),
    'an earlier term': datagram('a', { ...beat(1), term: term - 1 }),
    'a peer that is not the known leader': datagram('c', beat(1)),
    'an unknown peer': datagram('x', ack(1), { bootCounter: 0 }),
    'another cluster': datagram('a', beat(1), { clusterId: 'cd'.repeat(16) }),
    'another process run': datagram('a', beat(1), { bootCounter: 2 }),
    'another kind of message': datagram('a', { type: 'hand-over', term }),
  })) {
    it(`are ignored and counted if they have ${what}`, () => {
      const { copies, inputs, marks } = voter('b')
      receive(copies, bytes, 0)
      assert.deepEqual([inputs, marks], [[], ['heartbeat-copy-ignored']])
    })
  }
})

describe('copies with a safety period', () => {
  const keepAlive = { type: 'keep-alive', cluster: '', term, session: 7, id: 1 } as const
  const answer = { type: 'keep-alive-ack', cluster: '', term, session: 7, id: 1 } as const

  /** The leader, whose link to voter c always answers. */
  function leader(timing = datacenterTiming) {
    const peer = voter('a', timing)
    peer.link.byPeer.c = Number.POSITIVE_INFINITY
    return peer
  }

  function isCopied({ copies, sent }: Voter, to: string, message: Message, now: number): boolean {
    const before = sent.length
    copies.onState({ type: 'send', to, message }, now)
    return sent.length > before
  }

  function isAccepted(
    { copies, inputs }: Voter,
    from: string,
    message: Message,
    now: number,
  ): boolean {
    const parts = [{ kind: 'state', message: encode(message) }] as const
    const bytes = encodeFrame({ clusterId, bootCounter: 1, parts })
    const before = inputs.length
    receive(copies, datagramKinds.heartbeatCopy.encode({ from, frame: bytes }), now)
    return inputs.length > before
  }

  it('go to a voter and a learner for the period minus the session timeout', () => {
    assert.deepEqual(leader().copiedAt('b', every(30, 200)), every(30, 132, 60))
    assert.deepEqual(leader().copiedAt('learner', every(90, 60)), every(90, 43, 180))
  })

  it('end early if no majority answers over links', () => {
    const blocked = () => voter('a', datacenterTiming)
    assert.deepEqual(blocked().copiedAt('b', every(30, 200)), every(30, 7, 60))
    assert.deepEqual(blocked().copiedAt('learner', every(90, 60)), [180])
  })

  it('do not go to learners that have answered, however late the next heartbeat is', () => {
    const { link, copiedAt } = leader()
    copiedAt('one', [0])
    for (const now of every(150, 5, 150)) {
      for (const to of ['one', 'two']) assert.deepEqual(copiedAt(to, [now]), [])
      link.answeredAt = now
    }
  })

  it('return only a learner to its last leader, and only in the same term', () => {
    const isAcceptedAfterTimeout = (id: string, from: string, currentTerm = term) => {
      const { copies, election, inputs } = voter(id, datacenterTiming)
      for (const leader of ['a', undefined]) copies.divert([{ type: 'leader', leader, term }], 0)
      Object.assign(election, { leader: undefined, term: currentTerm })
      receive(copies, datagram(from, { ...beat(1), term: currentTerm }), 0)
      return inputs.length > 0
    }
    assert.equal(isAcceptedAfterTimeout('learner', 'a'), true)
    assert.equal(isAcceptedAfterTimeout('b', 'a'), false)
    assert.equal(isAcceptedAfterTimeout('learner', 'c'), false)
    assert.equal(isAcceptedAfterTimeout('learner', 'a', term + 1), false)
  })

  it('include keep-alives for one lease after a heartbeat came by datagram', () => {
    for (const [timing, expected] of [
      [datacenterTiming, [true, false]],
      [lanTiming, [false, false]],
    ] as const) {
      const holder = voter('b', timing)
      assert.equal(isCopied(holder, 'a', keepAlive, 0), false)
      receive(holder.copies, datagram('a', beat(1)), 0)
      const times = [timing.leaseMs - 1, timing.leaseMs]
      assert.deepEqual(
        times.map((now) => isCopied(holder, 'a', keepAlive, now)),
        expected,
      )
    }
  })

  it('include the answers to keep-alives while the link is silent, and no other message', () => {
    const copied = [30, 100, 4_001].map((now) => isCopied(leader(), 'b', answer, now))
    assert.deepEqual(copied, [false, true, false])
    assert.equal(isCopied(leader(lanTiming), 'b', answer, 100), false)
    assert.equal(
      isCopied(leader(), 'b', { type: 'read-reply', cluster: '', term, id: 1, index: 1 }, 100),
      false,
    )
  })

  it('renew a session only in the current term, and not long after the link fell silent', () => {
    assert.equal(isAccepted(leader(), 'b', keepAlive, 3_999), true)
    assert.equal(isAccepted(leader(), 'b', keepAlive, 4_000), false)
    assert.equal(isAccepted(leader(), 'b', { ...keepAlive, term: term - 1 }, 100), false)
    assert.equal(isAccepted(leader(), 'b', answer, 100), false)
    assert.equal(isAccepted(leader(lanTiming), 'b', keepAlive, 100), false)
  })

  it('answer a holder only if they come from its leader, in the current term', () => {
    const holder = voter('b', datacenterTiming)
    assert.equal(isAccepted(holder, 'a', answer, 0), true)
    assert.equal(isAccepted(holder, 'c', answer, 0), false)
    assert.equal(isAccepted(holder, 'a', { ...answer, term: term + 1 }, 0), false)
    assert.equal(isAccepted(holder, 'a', keepAlive, 0), false)
    assert.deepEqual(holder.marks, Array(3).fill('heartbeat-copy-ignored'))
  })
})
