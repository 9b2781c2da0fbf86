import assert from 'node:assert/strict'
import { maxRecentTerms, positionsText, recentTermsOf } from '../../src/history/positions.ts'

/** `starts`: the term, identity and first index of each term. `ends`: revisions by index. */
function stateOf(starts, last, { applied = last, revision = 0, ends = {} } = {}) {
  const termEndRevisions = new Map(Object.entries(ends).map(([index, one]) => [Number(index), one]))
  return {
    history: {
      starts: starts.map(([term, id, index]) => ({ term, id, index })),
      last,
      commit: last,
    },
    appliedIndex: applied,
    replica: { tree: { revision }, termEndRevisions },
  }
}

const textOf = (own, leader) =>
  positionsText(own, 'b', { terms: [], recent: recentTermsOf(leader) })

describe('the positions of two contradicting logs', () => {
  const first = [1, 11, 1]
  const restored = stateOf([first, [2, 22, 41]], 50, { revision: 38, ends: { 40: 30 } })

  it('have revisions where a process has applied the entries', () => {
    assert.equal(
      textOf(stateOf([first], 90, { revision: 80 }), restored),
      "both logs agree up to revision 30 (entry 40), this peer's log ends at revision 80 (entry 90), and that of b at revision 38 (entry 50)",
    )
  })

  it('have no revision for the log of a peer that has just restarted', () => {
    assert.match(textOf(stateOf([first], 90, { applied: 0 }), restored), /log ends at entry 90,/)
  })

  it("do not take the leader's revision for that of an earlier entry", () => {
    const own = stateOf([first, [2, 33, 21]], 25, { applied: 0 })
    assert.match(textOf(own, restored), /^both logs agree up to entry 20,/)
  })

  it('claim nothing in common for terms without an identity', () => {
    const old = [1, 0, 1]
    assert.match(textOf(stateOf([old], 90), stateOf([old, [2, 22, 41]], 50)), /^this peer's log/)
  })

  it('work with a leader of an earlier release', () => {
    const history = { terms: [{ term: 2, id: 22, first: 41, last: 50 }], recent: [] }
    assert.match(positionsText(restored, 'b', history), /^this peer's .* that of b at entry 50$/)
  })

  it('take a bounded number of terms', () => {
    const starts = Array.from({ length: 10 * maxRecentTerms }, (_, i) => [i + 1, i + 1, i + 1])
    assert.equal(recentTermsOf(stateOf(starts, 999)).length, maxRecentTerms)
  })
})
