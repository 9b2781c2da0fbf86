import assert from 'node:assert/strict'
import type { Entry } from '../../src/index.ts'
import { Bench, noop } from '../support/harness.ts'

const session = { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 }

/** Sends an append that asks to publish, and returns the published ranges as `first-last`. */
function published(bench: Bench, previousIndex: number, entries: Entry[], commit: number) {
  const previousTerm = bench.state.log.term(previousIndex) as number
  bench.append('b', previousIndex, previousTerm, entries)
  const { last } = bench.state.log
  const position = { previousIndex: last.index, previousTerm: last.term }
  const append = { ...position, entries: [], commit, probe: false, publish: true }
  return bench.receive<'append'>('b', { type: 'append', ...append }).flatMap((effect) => {
    if (effect.type !== 'publish' || effect.message.type !== 'append') return []
    const { previousIndex: after, entries: sent, commit: upTo } = effect.message
    assert.equal(after + sent.length, upTo)
    return [`${after + 1}-${upTo}`]
  })
}

describe('what a follower publishes', () => {
  it('is each committed entry once, and no entry that is only held', () => {
    const follower = new Bench('a')
    follower.follow('b', 1)
    assert.deepEqual(published(follower, 1, [noop(1), noop(1), noop(1)], 3), ['2-3'])
    assert.deepEqual(published(follower, 4, [], 3), [])
    assert.deepEqual(published(follower, 4, [], 9), ['4-4'])
  })

  it('does not wait for an entry that is applied in slices', () => {
    const compaction = { keptEntries: 100, keptBytes: 1_000_000, deletedKeysPerTurn: 2 }
    const follower = new Bench('a', undefined, { compaction })
    follower.follow('b', 1)
    const writes = Array.from({ length: 10 }, (_, i): Entry => {
      const value = new Uint8Array(1)
      const operation = { type: 'create', path: `/${i}`, value, ephemeral: true } as const
      return { type: 'operation', term: 1, session: 2, sequence: i + 1, acknowledged: 0, operation }
    })
    const opening: Entry = { type: 'open-session', term: 1, session }
    const ending: Entry = { type: 'end-session', term: 1, session: 2, isClosing: true }
    assert.deepEqual(published(follower, 1, [opening, ...writes, ending], 13), ['2-13'])
    assert.deepEqual(published(follower, 13, [noop(1)], 14), ['14-14'])
    assert.equal(follower.state.appliedIndex, 12)
  })
})
