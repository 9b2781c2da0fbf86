import assert from 'node:assert/strict'
import { Refusals } from '../../src/history/refusals.ts'
import { maxItems } from '../../src/wire/report.ts'
import { memberWith, partsWith } from '../builder.ts'

function peerWithVoters(...voters) {
  const facts = { contradicts: false, members: [], localStatus: { clusterId: 'ours' } }
  const parts = partsWith({
    state: { configuration: { voters } },
    membership: { get: (id) => memberWith(id), members: () => facts.members },
    localStatus: facts.localStatus,
  })
  const refusals = new Refusals(parts, { contradicts: () => facts.contradicts })
  return Object.assign(facts, {
    hear: (type, now, from = 'b') => refusals.onMessage(from, { type }, now),
    at: (now) => refusals.list(now).map(({ name, reason }) => `${name} ${reason}`),
  })
}

function contradicted(...voters) {
  const peer = peerWithVoters(...voters)
  peer.contradicts = true
  peer.hear('history', 0)
  return peer
}

describe('the refusals in a report', () => {
  it('name an earlier start only while its frames keep coming', () => {
    const peer = peerWithVoters('b')
    for (const now of [0, 5, 60_000]) peer.hear('earlier-boot', now)
    assert.deepEqual(peer.at(60_000), [], 'late frames of two restarts')
    peer.hear('earlier-boot', 62_000)
    assert.deepEqual([peer.at(62_000), peer.at(67_000)], [['b earlier-start'], []])
  })

  it('name a stopped voter for as long as it votes, and another peer for six safety periods', () => {
    assert.deepEqual(contradicted('b').at(3_600_000), ['b other-history'])
    assert.deepEqual(
      [contradicted().at(29_000), contradicted().at(30_000)],
      [['b other-history'], []],
    )
  })

  for (const [title, change] of Object.entries({
    'the logs agree': (peer) => Object.assign(peer, { contradicts: false }),
    'this peer is recovered': (peer) => Object.assign(peer.localStatus, { clusterId: 'new' }),
    'a new identity has its place': (peer) => peer.members.push(memberWith('c', {}, { name: 'b' })),
  })) {
    it(`end when ${title}`, () => {
      const peer = contradicted('b')
      change(peer)
      assert.deepEqual(peer.at(1), [])
    })
  }

  it('are bounded', () => {
    const peer = contradicted()
    for (let i = 0; i < 10 * maxItems; i++) peer.hear('history', 0, `p${i}`)
    assert.equal(peer.at(0).length, maxItems)
  })
})
