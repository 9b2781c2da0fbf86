import assert from 'node:assert/strict'
import { OldImage } from '../../src/lan/old-image.ts'
import { Inbox } from '../../src/routing/inbox.ts'
import { memberWith, partsWith } from '../builder.ts'

const clusterId = 'c0'.repeat(16)

/** `a` has been the sole voter since entry 95 of term 4, is in term 5, and has just met `b`. */
function soleVoter(tags = {}) {
  const inbox = new Inbox()
  const configuration = { foundingId: clusterId, voters: ['a'] }
  const parts = {
    election: { term: 5 },
    state: { configuration, log: { configurationIndex: 95, first: 1, term: () => 4 } },
  }
  let polls = 0
  const image = new OldImage(partsWith(parts), { inbox, bootCounter: 2, poll: () => polls++ })
  const members = [memberWith('b', { clusterId, ...tags })]
  image.onInput({ type: 'start' }, 0)
  image.onStatus(members, 0)
  return {
    configuration,
    polls: () => polls,
    causeToJoinAt: (ms: number) => image.causeToJoin({ cluster: clusterId }, ms),
    answer(term: number, device?: object) {
      const status = { id: 'b', cluster: { id: clusterId }, last: { term } }
      image.onAnswer({ status, device }, 0)
      image.onStatus(members, 0)
      return this
    },
    isHeldBackAt(ms: number) {
      image.onStatus(members, 0)
      for (let at = image.deadline(); at !== undefined && at <= ms; at = image.deadline())
        image.work(at)
      return inbox.isMuted
    },
  }
}

describe('a sole voter that restarts on a LAN', () => {
  it('holds back for the later term of a member of an earlier release', () => {
    assert.equal(soleVoter().answer(6).isHeldBackAt(60_000), true)
    assert.equal(soleVoter().answer(5).isHeldBackAt(1_200), false)
  })

  it('holds back for a later configuration, but not for one that was overwritten', () => {
    assert.equal(soleVoter().answer(4, { configurationIndex: 100 }).isHeldBackAt(60_000), true)
    assert.equal(soleVoter().answer(3, { configurationIndex: 100 }).isHeldBackAt(1_200), false)
  })

  it('waits a safety period for a silent voter, and no longer than usual for a learner', () => {
    const beside = soleVoter({ isVoter: true })
    assert.deepEqual([beside.isHeldBackAt(4_900), beside.isHeldBackAt(5_000)], [true, false])
    assert.equal(soleVoter().isHeldBackAt(1_200), false)
  })

  it('trusts a leader only once even a long lease cannot rest on its own acknowledgement', () => {
    const voter = soleVoter().answer(6)
    assert.deepEqual(
      [voter.causeToJoinAt(2_500), voter.causeToJoinAt(2_900)],
      [undefined, 'old-image'],
    )
  })

  it('asks a silent member ever less often', () => {
    const voter = soleVoter()
    voter.isHeldBackAt(600_000)
    assert.ok(voter.polls() < 30, `${voter.polls()} polls in ten minutes`)
  })

  it('takes part again after a forced recovery from its data', () => {
    const voter = soleVoter().answer(6)
    voter.configuration.foundingId = 'recovered'
    assert.equal(voter.isHeldBackAt(0), false)
  })
})
