import assert from 'node:assert/strict'
import { maxTermStarts } from '../../src/log/term-history.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { Bench, noop } from '../support/harness.ts'
import { recordsOf, storedAfter } from '../support/stored-records.ts'

const start = (term) => ({ type: 'noop', term, termId: 100 + term })

function follower(entries, commit, options = {}) {
  const bench = new Bench('a', undefined, options)
  bench.follow('b', entries.at(-1).term)
  bench.append('b', 1, 0, entries, commit)
  bench.persist()
  return bench
}

describe('the history of terms', () => {
  it('has every term, with or without an identity', () => {
    const { state } = follower([noop(1), start(2), noop(2), noop(3)], 1)
    assert.deepEqual(state.history.starts, [
      { term: 0, index: 1, id: 0 },
      { term: 1, index: 2, id: 0 },
      { term: 2, index: 3, id: 102 },
      { term: 3, index: 5, id: 0 },
    ])
  })

  it('forgets a term whose entries are replaced', () => {
    const bench = follower([start(1), start(2)], 2)
    bench.follow('c', 3)
    bench.append('c', 2, 1, [start(3)], 2)
    assert.deepEqual(
      bench.state.history.starts.map(({ id }) => id),
      [0, 101, 103],
    )
  })

  it('outlasts a compaction and a restart, also without keys', () => {
    const entries = Array.from({ length: 30 }, (_, i) => start(i + 1))
    const bench = follower(entries, 31, { compaction: { keptEntries: 2, keptBytes: 1_000 } })
    const { state } = new Bench('a', storedAfter(recordsOf(bench)))
    assert.equal(state.log.first, 32)
    assert.equal(state.history.starts.length, 30)
    assert.deepEqual(state.history.starts, bench.state.history.starts.slice(1))
  })

  it('keeps the latest terms of ten times its bound', () => {
    const entries = Array.from({ length: 10 * maxTermStarts }, (_, i) => start(i + 1))
    const { state } = follower(entries, entries.length + 1)
    assert.equal(state.history.starts.length, maxTermStarts)
    assert.equal(state.history.starts.at(-1).term, entries.length)
    assert.deepEqual(decodeSnapshot(state.digest()).terms.starts, state.history.starts)
  })
})
