import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { StepContext } from '../../src/routing/step-context.ts'
import { Succession } from '../../src/shutdown/succession.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

/** The stopping leader `a` of term 1 has handed over to `b`, whose first entry has index 11. */
function handedOver(isDurable: boolean) {
  const tags = encodeTags({ ...decodeTags(new Uint8Array(0)), isDurable })
  const election = { role: 'leader', leader: 'a', term: 1 }
  const state = {
    configuration: { voters: ['a', 'b', 'c'] },
    commitIndex: 10,
    log: { last: { index: 10 }, term: (index) => (index > 10 ? 2 : 1) },
    sessions: { of: () => ({}) },
  }
  const parts = {
    id: 'a',
    timing: lanTiming,
    context: new StepContext(),
    membership: { get: (id) => ({ id, status: 'alive', tags }) },
    connections: { isOpen: () => true },
    localStatus: { isRetiring: false },
    election,
    state,
  }
  const succession = new Succession(parts, {}, 0)
  succession.work(0)
  Object.assign(election, { role: 'follower', leader: 'b', term: 2 })
  return { succession, state, mayLeave: (now = 1) => succession.neededUntil(now) === undefined }
}

describe('a stopping leader that has handed over', () => {
  it('stays until its successor has committed an entry', () => {
    const { state, mayLeave } = handedOver(false)
    assert.equal(mayLeave(), false)
    state.commitIndex = 11
    assert.equal(mayLeave(), true)
  })

  it('stays until a majority without it has stored the new term', () => {
    const { succession, state, mayLeave } = handedOver(true)
    state.commitIndex = 11
    succession.onStoredTerm('b', 2)
    succession.onStoredTerm('c', 1)
    assert.equal(mayLeave(), false)
    succession.onStoredTerm('c', 2)
    assert.equal(mayLeave(), true)
  })

  it('leaves after a session timeout without a leader', () => {
    assert.equal(handedOver(false).mayLeave(lanTiming.sessionTimeoutMs), true)
  })
})
