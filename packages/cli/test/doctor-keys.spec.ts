import assert from 'node:assert/strict'
import { checkKeys, nextHashIndex } from '../src/doctor/checks/keys.ts'

const report = { clusterId: 'ours', role: 'leader', term: 2, appliedIndex: 9, last: { index: 9 } }
const member = (name, hash, more = {}) => ({
  peer: { id: name, name },
  report,
  keys: { index: 9, firstIndex: 7, hash },
  ...more,
})
const round = (...peers) =>
  ({ peers, answered: peers.filter((one) => one.report), latest: report, hasLeader: true }) as never
const found = (...peers) =>
  checkKeys(round(...peers)).map(
    (one) => `${'problem' in one ? 'problem' : 'gap'} ${one.peers.map(({ name }) => name)}`,
  )

describe("doctor's check of the keys", () => {
  it('names the peers outside the largest side, or all of them in a tie', () => {
    assert.deepEqual(found(member('a', 1), member('b', 0), member('c', 0)), ['problem a'])
    assert.deepEqual(found(member('a', 1), member('b', 2)), ['problem a,b'])
  })

  it('lists each peer that it cannot compare, and ignores other commands', () => {
    for (const more of [
      { report: undefined, reason: 'no-answer' },
      { report: { ...report, appliedIndex: 0 } },
      { report: { ...report, clusterId: 'other' } },
      { keys: undefined },
      { keys: { isScanning: true } },
      { keys: {} },
    ]) {
      assert.deepEqual(found(member('a', 1), member('b', 2, more)), ['gap b'])
      assert.deepEqual(found(member('a', 1), member('b', 2, { ...more, isCommand: true })), [])
    }
  })

  it('finds a peer ahead of the leader, unless it answered later or that leader was replaced', () => {
    const ahead = { ...report, appliedIndex: 10 }
    assert.deepEqual(found(member('b', undefined, { earlier: ahead })), ['problem b'])
    assert.deepEqual(found(member('b', 1, { earlier: report, report: ahead })), [])
    assert.deepEqual(found(member('b', 1, { earlier: { ...ahead, term: 3 } })), [])
    assert.deepEqual(found(member('b', 1, { earlier: { ...ahead, clusterId: 'other' } })), [])
  })

  it('keeps an index that all can hash, and never passes the leader', () => {
    assert.equal(nextHashIndex(round(member('a', 1)), 1), 7)
    assert.equal(nextHashIndex(round(member('a', 1)), 8), 8)
    assert.equal(nextHashIndex(round(member('a', 1, { keys: { firstIndex: 50 } })), 8), 9)
  })
})
