/** A voter keeps the promise that a heartbeat asks for, whatever its own timing says (E3). */
import assert from 'node:assert/strict'
import { localTiming, seededRandom } from '@quorate/kernel'
import { decodeVote, Election, type ElectionEffect } from '../src/index.ts'

describe('the promise of a voter whose timing differs from the leader’s', () => {
  const last = { term: 1, index: 1 }

  function voter(now: number, stored?: Uint8Array): Election {
    const election = new Election({
      id: 'b',
      timing: localTiming,
      random: seededRandom(1),
      now,
      isReconfigurable: true,
      restored: stored && decodeVote(stored),
      hasRestarted: stored !== undefined,
    })
    election.step({ type: 'position', last }, now)
    election.step({ type: 'voters', voters: ['a', 'b', 'c'] }, now)
    return election
  }

  function heartbeat(election: Election, round: number, electionTimeoutMs: number) {
    const message = { type: 'beat', term: 1, round, electionTimeoutMs } as const
    return election.step({ type: 'message', from: 'a', message }, round)
  }

  function votesAt(election: Election, now: number): boolean {
    const message = { type: 'vote-request', term: 2, last } as const
    return election
      .step({ type: 'message', from: 'c', message }, now)
      .some(({ type }) => type === 'voted')
  }

  const writes = (effects: readonly ElectionEffect[]) =>
    effects.filter((one) => one.type === 'persist')
  const acknowledges = (effects: readonly ElectionEffect[]) =>
    effects.some((one) => one.type === 'send' && one.message.type === 'beat-ack')

  it('outlasts a later heartbeat that asks for less', () => {
    const election = voter(0)
    heartbeat(election, 1, 2_500)
    heartbeat(election, 2, 120)
    assert.equal(votesAt(election, 2_400), false)
    assert.equal(votesAt(election, 2_600), true)
  })

  for (const [answer, electionTimeoutMs, isLong] of [
    ['repeats it', 1_000, true],
    ['does not repeat it, as in earlier releases', undefined, false],
  ]) {
    it(`${isLong ? 'lengthens' : 'does not lengthen'} an overloaded leader’s lease if the voter ${answer}`, () => {
      const leader = voter(0)
      const step = (input, now) => {
        for (const { token } of writes(leader.step(input, now)))
          step({ type: 'persisted', token }, now)
      }
      const hear = (message, now) => step({ type: 'message', from: 'a', message }, now)
      step({ type: 'connected', peer: 'a' }, 0)
      step({ type: 'overload', electionTimeoutMs: 1_000 }, 0)
      // The first term ends without a lease.
      for (const [term, now] of [
        [1, 0],
        [2, 500],
      ]) {
        step({ type: 'tick' }, now)
        hear({ type: 'pre-vote', term, granted: true }, now)
        hear({ type: 'vote', term, granted: true }, now)
      }
      hear({ type: 'beat-ack', term: 2, round: 1, electionTimeoutMs }, 500)
      assert.deepEqual(
        [550, 1_300, 1_350].map((now) => leader.isLeader(now)),
        [true, isLong, false],
      )
    })
  }

  it('is not blamed on overload if the leader asks for it as a precaution', () => {
    const leader = voter(0)
    const effects: ElectionEffect[] = []
    const step = (input) => {
      effects.push(...leader.step(input, 0))
      for (const { token } of writes(effects)) leader.step({ type: 'persisted', token }, 0)
    }
    step({ type: 'connected', peer: 'a' })
    step({ type: 'overload', electionTimeoutMs: 1_000, expectsStalls: true })
    for (const type of ['pre-vote', 'vote'])
      step({ type: 'message', from: 'a', message: { type, term: 1, granted: true } })
    assert.deepEqual(
      effects.filter(({ type }) => type === 'election-timeout'),
      [{ type: 'election-timeout', ms: 1_000, isOverloaded: false }],
    )
  })

  it('is stored before it is acknowledged, and survives a restart', () => {
    const election = voter(0)
    const [first] = writes(heartbeat(election, 1, 120))
    election.step({ type: 'persisted', token: first?.token ?? 0 }, 1)
    assert.deepEqual(writes(heartbeat(election, 2, 120)), [])
    const effects = heartbeat(election, 3, 2_500)
    assert.equal(acknowledges(effects), false)
    const [write] = writes(effects)
    assert.equal(
      acknowledges(election.step({ type: 'persisted', token: write?.token ?? 0 }, 4)),
      true,
    )
    const restarted = voter(10, write?.bytes)
    assert.equal(votesAt(restarted, 2_400), false)
    assert.equal(votesAt(restarted, 2_600), true)
  })
})
