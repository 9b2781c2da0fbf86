/** From when a new leader may count the sessions of earlier leaders (S2). */
import assert from 'node:assert/strict'
import { lanTiming, seededRandom } from '@quorate/kernel'
import {
  decodeElectionMessage,
  Election,
  type ElectionEffect,
  type ElectionInput,
  type ElectionMessage,
  encodeElectionMessage,
} from '../../src/index.ts'

describe('the last contact with a leader', () => {
  const last = { term: 1, index: 1 }

  /** Peer `e`, whose disk is instant. It hears the leader `a` at `heardAt`. */
  function voter(voters: string[], heardAt?: number) {
    const random = seededRandom(1)
    const election = new Election({
      id: 'e',
      timing: lanTiming,
      random,
      now: 0,
      hasRestarted: false,
    })
    const effects: ElectionEffect[] = []
    const step = (input: ElectionInput, now: number) => {
      for (const effect of election.step(input, now)) {
        effects.push(effect)
        if (effect.type === 'persist') step({ type: 'persisted', token: effect.token }, now)
      }
    }
    const receive = (from: string, sent: ElectionMessage, now: number) => {
      const message = decodeElectionMessage(encodeElectionMessage(sent)) ?? assert.fail()
      step({ type: 'message', from, message }, now)
    }
    step({ type: 'position', last }, 0)
    step({ type: 'voters', voters }, 0)
    if (heardAt !== undefined) receive('a', { type: 'beat', term: 1, round: 1 }, heardAt)
    return { election, effects, step, receive }
  }

  /** Elects `e` among five voters at 1,000 ms, with votes that report these ages. */
  function elected(heardAt: number | undefined, ages: (number | undefined)[]) {
    const peer = voter(['a', 'b', 'c', 'd', 'e'], heardAt)
    const term = peer.election.term + 1
    for (const other of ['b', 'c']) peer.step({ type: 'connected', peer: other }, 1_000)
    for (const from of ['b', 'c'])
      peer.receive(from, { type: 'pre-vote', term, granted: true }, 1_000)
    for (const [i, from] of ['b', 'c'].entries()) {
      const contactAgeMs = ages[i]
      const age = contactAgeMs !== undefined && { contactAgeMs }
      peer.receive(from, { type: 'vote', term, granted: true, ...age }, 1_000)
    }
    return peer
  }

  function boundOf({ effects }: ReturnType<typeof voter>) {
    const won = effects
      .filter((one) => one.type === 'role')
      .findLast(({ role }) => role === 'leader')
    assert.ok(won !== undefined)
    return won.formerContactAt
  }

  function reportOf(
    { election, effects, receive }: ReturnType<typeof voter>,
    now: number,
    request = {},
  ) {
    receive('b', { type: 'vote-request', term: election.term + 1, last, ...request }, now)
    const sent = effects.flatMap((one) => (one.type === 'send' ? one.message : []))
    const message = sent.findLast((one) => one.type === 'vote')
    assert.ok(message?.granted)
    return message.contactAgeMs
  }

  it('is the latest of the winner and its voters', () => {
    assert.equal(boundOf(elected(100, [700, 500])), 500)
    assert.equal(boundOf(elected(550, [700, 500])), 550)
  })

  it('is unknown if the winner or one of its voters has had none', () => {
    assert.equal(boundOf(elected(100, [700, undefined])), undefined)
    assert.equal(boundOf(elected(undefined, [700, 500])), undefined)
  })

  it('is unknown to a voter that has become the only one', () => {
    const peer = voter(['a', 'b', 'e'], 100)
    peer.step({ type: 'voters', voters: ['e'] }, 1_000)
    assert.equal(boundOf(peer), undefined)
  })

  it('is reported with a vote, unless there was none or the leadership is transferred', () => {
    const voters = ['a', 'b', 'e']
    assert.equal(reportOf(voter(voters, 100), 600), 500)
    assert.equal(reportOf(voter(voters), 600), undefined)
    assert.equal(reportOf(voter(voters, 100), 600, { handedOver: 1 }), undefined)
  })

  it('is the end of its leadership for a former leader', () => {
    const peer = elected(100, [700, 500])
    peer.step({ type: 'resign' }, 1_200)
    assert.equal(reportOf(peer, 1_300), 100)
  })

  it('includes a late message of a leader that has crashed', () => {
    const peer = voter(['a', 'b', 'e'], 100)
    peer.step({ type: 'crashed', peer: 'a' }, 200)
    peer.step({ type: 'observe', from: 'a', term: 1, leads: true }, 250)
    assert.equal(reportOf(peer, 300), 50)
  })

  it('is reported as an hour at most, so that the vote stays valid', () => {
    assert.equal(reportOf(voter(['a', 'b', 'e'], 100), 1e9), 3_600_000)
  })
})
