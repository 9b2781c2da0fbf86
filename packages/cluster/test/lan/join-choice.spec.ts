import assert from 'node:assert/strict'
import { JoinChoice } from '../../src/lan/join-choice.ts'
import { memberWith, partsWith } from '../builder.ts'

/** The voters that a new peer may join. Each has a cluster of its own, and answers unless it is undefined. */
function eligible(answers: Record<string, object | undefined>, epoch = 1) {
  const choice = new JoinChoice(partsWith(), () => {})
  const members = Object.keys(answers).map((id) =>
    memberWith(id, { clusterId: id.repeat(32), isVoter: true, epoch }, { address: id }),
  )
  choice.narrow(members, 0)
  for (const [id, said] of Object.entries(answers)) {
    const status = { id, cluster: { id: id.repeat(32) }, ...said }
    if (said !== undefined) choice.onAnswer({ status, device: said })
  }
  return choice
    .narrow(members, 0)
    .map(({ id }) => id)
    .join('')
}

describe('the choice among clusters on a LAN', () => {
  const [led, leaderless] = [{ hasLeader: true }, { hasLeader: false }]

  it('needs no answer if there is one cluster', () => {
    assert.equal(eligible({ a: undefined }), 'a')
  })

  it('is the only one with a leader, unless that may yield', () => {
    assert.equal(eligible({ a: leaderless, b: led }), 'b')
    assert.equal(eligible({ a: led, b: led }), '')
    assert.equal(eligible({ a: leaderless, b: { ...led, mayYield: true } }), '')
  })

  it('waits for a cluster that has not answered', () => {
    assert.equal(eligible({ a: undefined, b: led }), '')
  })

  it('is left to the epochs without any leader, and among automatic clusters', () => {
    assert.equal(eligible({ a: leaderless, b: leaderless }), 'ab')
    assert.equal(eligible({ a: led, b: led }, Date.UTC(2026, 0)), 'ab')
  })
})
