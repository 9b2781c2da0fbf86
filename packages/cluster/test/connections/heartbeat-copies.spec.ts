import assert from 'node:assert/strict'
import { type ElectionEffect, type ElectionMessage, encodeElectionMessage } from '@quorate/election'
import { lanTiming } from '@quorate/kernel'
import { HeartbeatCopies } from '../../src/connections/heartbeat-copies.ts'
import { Inbox } from '../../src/routing/inbox.ts'
import { encodeFrame } from '../../src/wire/frame.ts'
import { encodeHeartbeatCopy } from '../../src/wire/heartbeat-copy.ts'

const { beatMs } = lanTiming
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
function voter(id: string) {
  const inbox = new Inbox()
  const bytes = encodeFrame({ clusterId, bootCounter: 1, parts: [] })
  for (const from of ['a', 'b', 'c']) inbox.read({ from, bytes }, clusterId)
  const sent = []
  const inputs = []
  const marks = []
  const closed = new Set()
  const copies = new HeartbeatCopies({
    id,
    bootCounter: 1,
    timing: lanTiming,
    election: { term, leader: 'a' },
    localStatus: { clusterId },
    inbox,
    context: {
      push: (effect) => sent.push(effect),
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
  return { copies, sent, inputs, marks, closed, copiedAt }
}

function every(ms: number, count: number, from = 0): number[] {
  return Array.from({ length: count }, (_, i) => from + i * ms)
}

function datagram(from: string, message: ElectionMessage, envelope = {}): Uint8Array {
  const parts = [{ kind: 'election', message: encodeElectionMessage(message) }] as const
  const bytes = encodeFrame({ clusterId, bootCounter: 1, parts, ...envelope })
  return encodeHeartbeatCopy({ from, bytes })
}

describe('copies of heartbeats', () => {
  it('are not sent while the link answers', () => {
    const { copies, copiedAt } = voter('a')
    for (const now of every(beatMs, 5)) {
      assert.deepEqual(copiedAt('b', [now]), [])
      copies.onLinkMessage('b', ack(now + 1))
    }
    assert.equal(copies.unansweredMs('b', 5 * beatMs), 0)
  })

  it('start after one unanswered heartbeat, and end after twenty', () => {
    assert.deepEqual(voter('a').copiedAt('b', every(beatMs, 60)), every(beatMs, 20, beatMs))
  })

  it('are sent once in each heartbeat interval, however many rounds reads start', () => {
    assert.deepEqual(voter('a').copiedAt('b', every(1, 3 * beatMs)), [beatMs, 2 * beatMs])
  })

  it('go neither to a learner nor to a peer without a link', () => {
    const { closed, copiedAt } = voter('a')
    closed.add('b')
    for (const to of ['b', 'learner']) assert.deepEqual(copiedAt(to, every(beatMs, 5)), [])
  })

  it('are answered by datagram only, and the same heartbeat over the link is answered there', () => {
    const [leader, follower] = [voter('a'), voter('b')]
    leader.copiedAt('b', [0, beatMs])
    const round = beatMs + 1
    assert.equal(leader.sent[0].to, 'b:7400')
    follower.copies.onDatagram(leader.sent[0].bytes)
    assert.deepEqual(follower.inputs, [{ type: 'message', from: 'a', message: beat(round) }])

    const answer = [send('a', ack(round))]
    assert.deepEqual(follower.copies.divert(answer, 0), [])
    leader.copies.onDatagram(follower.sent[0].bytes)
    assert.deepEqual(leader.inputs, [{ type: 'message', from: 'b', message: ack(round) }])
    assert.equal(leader.copies.unansweredMs('b', 80), 80, 'the link is still silent')

    assert.deepEqual(follower.copies.divert(answer, 1), answer)
    assert.equal(follower.sent.length, 1)
  })

  it('forget a silent voter when it loses its vote, or the leader its role', () => {
    const { copies, copiedAt } = voter('a')
    for (const to of ['b', 'c']) copiedAt(to, [0])
    const silence = () => ['b', 'c'].map((peer) => copies.unansweredMs(peer, 500))
    copies.onVoters(['a', 'c'])
    assert.deepEqual(silence(), [0, 500])
    copies.divert([{ type: 'role', role: 'follower', term }], 500)
    assert.deepEqual(silence(), [0, 0])
  })

  for (const [what, bytes] of Object.entries({
    'a later term': datagram('a', { ...beat(1), term: term + 1 }),
    'an earlier term': datagram('a', { ...beat(1), term: term - 1 }),
    'a peer that is not the known leader': datagram('c', beat(1)),
    'an unknown peer': datagram('x', ack(1)),
    'another cluster': datagram('a', beat(1), { clusterId: 'cd'.repeat(16) }),
    'another process run': datagram('a', beat(1), { bootCounter: 2 }),
    'another kind of message': datagram('a', { type: 'hand-over', term }),
    'no message': datagram('a', beat(1), { parts: [] }),
  })) {
    it(`are ignored if they have ${what}`, () => {
      const { copies, inputs } = voter('b')
      copies.onDatagram(bytes)
      assert.deepEqual(inputs, [])
    })
  }

  it('are dropped and counted if they are cut short', () => {
    const { copies, inputs, marks } = voter('b')
    const whole = datagram('a', beat(1))
    for (let length = 1; length < whole.length; length++) copies.onDatagram(whole.slice(0, length))
    assert.deepEqual(inputs, [])
    assert.deepEqual(new Set(marks), new Set(['datagram-dropped-malformed']))
  })
})
