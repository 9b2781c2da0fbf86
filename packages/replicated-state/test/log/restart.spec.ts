/** How much of its stored log a peer applies at start, before it hears from any leader. */
import assert from 'node:assert/strict'
import { type Entry, preload } from '../../src/index.ts'
import { encodeEntry } from '../../src/wire/entry-codec.ts'
import { Bench } from '../support/harness.ts'
import { recordsOf, storedAfter } from '../support/stored-records.ts'

const opening: Entry = {
  type: 'open-session',
  term: 1,
  session: { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 },
}

/** Entries 3 to 22, of revisions 1 to 20. */
function operations(valueBytes = 1, length = 20): Entry[] {
  return Array.from({ length }, (_, i) => ({
    type: 'operation',
    term: 1,
    session: 2,
    sequence: i + 1,
    acknowledged: i,
    operation: { type: 'set', path: `/k${i}`, value: new Uint8Array(valueBytes) },
  }))
}

/** `commitAt`: what the entry at that index says was committed. */
function following(commitAt: (index: number) => number, rest = operations()): Bench {
  const bench = new Bench('a')
  bench.follow('b', 1)
  const entries = [opening, ...rest].map((entry, i) => {
    return { entry, bytes: encodeEntry(entry, Math.max(0, commitAt(i + 2))) }
  })
  const place = { previousIndex: 1, previousTerm: 0, commit: 1, probe: true }
  bench.receive<'append'>('b', { type: 'append', ...place, entries })
  return bench
}

function restarted(bench: Bench, reemitted: number): Bench {
  const compaction = { keptEntries: 1e6, keptBytes: 1e9, retoldEntries: reemitted }
  return new Bench('a', storedAfter(recordsOf(bench)), { compaction })
}

describe('a restart', () => {
  it('applies what the log records as committed, and reaches the same state as a follower', () => {
    const before = following((index) => index - 5)
    const { state } = restarted(before, 0)
    assert.deepEqual([state.appliedIndex, state.commitIndex, state.log.last.index], [17, 17, 22])
    before.append('b', 22, 1, [], 17)
    assert.deepEqual(state.digest(), before.state.digest())
  })

  it('takes over a state that was rebuilt with a pause after each entry, and only once', () => {
    const before = following((index) => index - 5)
    const stored = storedAfter(recordsOf(before))
    const compaction = { keptEntries: 1e6, keptBytes: 1e9, retoldEntries: 0 }
    const pauses = [...preload(stored, { limitsOf: undefined, compaction })]
    assert.equal(pauses.length, 22 + 17)
    // Without these options, a machine would apply nothing by itself.
    const [first, second] = [new Bench('a', stored), new Bench('a', stored)]
    assert.deepEqual(first.state.digest(), restarted(before, 0).state.digest())
    assert.deepEqual([first.state.commitIndex, second.state.commitIndex], [17, 1])
  })

  it('does so without client writes too, using entries that the leader created itself', () => {
    const before = new Bench('a')
    before.lead(1)
    before.commitAll()
    for (let number = 1; number <= 10; number++) {
      const boot = { bootCounter: 1, bootNonce: 'n' }
      before.receive<'open-session'>('b', { type: 'open-session', ...boot, number })
      before.commitAll()
    }
    assert.ok(before.state.commitIndex > 10)
    assert.equal(restarted(before, 0).state.appliedIndex, before.state.commitIndex - 1)
  })

  it('leaves on disk what it has applied: no snapshot holds it, and the next restart needs it', () => {
    const first = following((index) => index - 1)
    const second = restarted(first, 0)
    second.follow('b', 1)
    const { firstIndex, entries } = storedAfter([...recordsOf(first), ...recordsOf(second)])
    assert.deepEqual([firstIndex, entries.length], [1, 22])
  })

  it('leaves the rest to the next leader, which may replace it', () => {
    const bench = restarted(
      following((index) => Math.min(index - 1, 10)),
      0,
    )
    bench.follow('c', 2)
    bench.append('c', 10, 1, [{ type: 'noop', term: 2 }], 11)
    assert.deepEqual([bench.state.appliedIndex, bench.state.tree.size], [11, 8])
  })

  it('emits only the last changes again, for watches that resume', () => {
    const bench = restarted(
      following((index) => index - 1),
      3,
    )
    bench.follow('b', 1)
    bench.append('b', 22, 1, [], 22)
    const reported = bench.all.flatMap((each) =>
      each.type === 'applied' ? [each.batch.revision] : [],
    )
    assert.deepEqual(reported, [18, 19, 20])
  })

  it('applies many of those over several turns, but as many new entries at once', () => {
    const before = following(() => 1, operations(1, 2_000))
    const bench = restarted(before, 4_096)
    bench.follow('b', 1)
    for (const each of [before, bench]) each.append('b', 2_002, 1, [], 2_002)
    assert.deepEqual([before.state.appliedIndex, bench.state.appliedIndex], [2_002, 513])
    for (let turn = 0; turn < 3; turn++) bench.step({ type: 'tick' }, 1)
    assert.deepEqual(bench.state.digest(), before.state.digest())
  })

  it('emits fewer of them when they are large', () => {
    const bench = restarted(
      following((index) => index - 1, operations(400_000)),
      100,
    )
    assert.equal(bench.state.appliedIndex, 20)
  })

  it('applies nothing of a log that does not say what was committed', () => {
    assert.equal(
      restarted(
        following(() => 0),
        0,
      ).state.appliedIndex,
      1,
    )
  })

  it('ignores an entry that claims that it or later entries are committed', () => {
    for (const ahead of [0, 100]) {
      const bench = restarted(
        following((index) => index + ahead),
        0,
      )
      assert.equal(bench.state.appliedIndex, 1)
    }
  })
})
