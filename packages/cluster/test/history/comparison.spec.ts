import assert from 'node:assert/strict'
import { compare, isContainedIn, summarize } from '../../src/history/comparison.ts'

/** Each start is a term, its first index and its identity. */
function log(commit, last, ...starts) {
  return { commit, last, starts: starts.map(([term, index, id]) => ({ term, index, id })) }
}

/** What each of two peers finds, once it has heard the other's commit index. */
function results(a, b, term = 100_000) {
  return [compare(a, summarize(b, a.commit), term), compare(b, summarize(a, b.commit), term)].join()
}

const first = [1, 2, 11]
const manyTerms = (count) => Array.from({ length: count }, (_, i) => [i + 1, 2 + 10 * i, 11 + i])

describe('comparing histories', () => {
  it('accepts a log that is only shorter', () => {
    assert.equal(results(log(30, 40, first), log(90, 90, first, [2, 50, 22])), 'agrees,agrees')
  })

  it('finds entries that were committed in different terms, whichever log is longer', () => {
    for (const last of [41, 500]) {
      const restored = log(last, last, first, [2, 41, 22])
      assert.equal(results(restored, log(90, 90, first)), 'contradicts,contradicts')
    }
  })

  it('finds a repeated term, even if its entries are not committed', () => {
    const [a, b] = [22, 33].map((id) => log(40, 50, first, [2, 41, id]))
    assert.equal(results(a, b), 'contradicts,contradicts')
  })

  it("compares a leader's uncommitted entries only until it is replaced", () => {
    const elected = summarize(log(40, 41, first, [2, 41, 22]), 90)
    assert.equal(compare(log(90, 90, first), elected, 2), 'contradicts')
    assert.equal(compare(log(90, 90, first), elected, 3), 'agrees')
  })

  it('accepts what it does not know: no history, no identity, or a forgotten term', () => {
    const own = log(90, 90, first, [2, 50, 22])
    const unknown = [log(70, 70), log(70, 70, first, [2, 50, 0]), log(200, 200, [9, 150, 99])]
    for (const other of unknown) assert.equal(results(own, other), 'agrees,agrees')
  })

  it('finds a term that a restored process began again at another index', () => {
    const [a, b] = [41, 91].map((index) => log(99, 99, first, [2, index, 11]))
    assert.equal(results(a, b), 'contradicts,contradicts')
  })

  it('finds an image from an earlier release by the terms alone', () => {
    const restored = log(60, 60, [1, 30, 0], [5, 41, 22])
    for (const other of [log(99, 99, [1, 30, 0], [9, 90, 33]), log(999, 999, [4, 900, 33])])
      assert.equal(results(restored, other), 'contradicts,contradicts')
  })

  it('takes a log for a part of another only with proof of its last entry', () => {
    const isIn = (...starts) => isContainedIn(log(30, 40, first), summarize(log(90, 90, ...starts)))
    assert.equal(isIn(first, [2, 41, 22]), true)
    assert.equal(isIn(first, [2, 40, 22]), false)
    assert.equal(isIn([1, 2, 0]), false)
    assert.equal(isIn([2, 41, 22]), false)
  })

  it('waits for a summary that has the deciding term', () => {
    const [behind, ahead] = [log(5, 5, first), log(999, 999, ...manyTerms(100))]
    assert.equal(compare(behind, summarize(ahead), 1), 'incomplete')
    assert.equal(compare(behind, summarize(ahead, 999), 1), 'incomplete')
    assert.equal(compare(behind, summarize(ahead, 5), 1), 'agrees')
  })

  it('sends one term to a peer that keeps up, and no more for ten times the history', () => {
    for (const count of [100, 1_000]) {
      const own = log(10 * count, 10 * count, ...manyTerms(count))
      assert.equal(summarize(own, own.commit - 1).terms.length, 1)
      assert.equal(summarize({ ...own, commit: 500 }, 5).terms.length, 12)
    }
  })
})
