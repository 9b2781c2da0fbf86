import assert from 'node:assert/strict'
import type { Entry, StateInput } from '../../src/index.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { encodeEntry } from '../../src/wire/entry-codec.ts'
import { Bench, cluster, configuration, noop, sent } from '../support/harness.ts'

const other = 'e'.repeat(32)
const settings = new Uint8Array([9])
const recovery: StateInput = { type: 'recover', foundingId: other, settings }
const session = { peer: 'b', boot: { counter: 1, nonce: 'n' }, number: 1 }
const set = (sequence: number): Entry => ({
  type: 'operation',
  term: 2,
  session: 3,
  sequence,
  acknowledged: 0,
  operation: { type: 'set', path: `/${sequence}`, value: new Uint8Array([1]) },
})

/** A voter that has one operation committed and another one only stored. */
function lastVoter(): Bench {
  const bench = new Bench('a')
  bench.follow('b', 2)
  const opening: Entry = { type: 'open-session', term: 2, session }
  bench.append('b', 1, 0, [noop(2), opening, set(1), set(2)], 4)
  bench.persist()
  bench.follow(undefined, 2)
  return bench
}

describe('bootstrap and forced recovery', () => {
  it('a bootstrap can only be the first entry', () => {
    const bench = new Bench('a')
    assert.equal(bench.state.commitIndex, 1)
    bench.step({ type: 'found', configuration: { ...configuration, foundingId: other } })
    assert.equal(bench.state.log.last.index, 1)
    assert.equal(bench.state.configuration?.foundingId, cluster)
  })

  it('a recovery is one entry, in one write, after all entries of the log', () => {
    const bench = lastVoter()
    bench.step(recovery)
    const writes = bench.effects.flatMap((effect) => (effect.type === 'persist' ? [effect] : []))
    const recovered = { foundingId: other, epoch: 2, voters: ['a'], seats: 5, settings }
    const bytes = encodeEntry({ type: 'configuration', term: 2, configuration: recovered }, 4)
    assert.deepEqual(
      writes.map(({ records }) => records),
      [[{ type: 'entry', index: 6, bytes }]],
    )
    assert.deepEqual(bench.state.configuration, recovered)
    assert.equal(bench.state.commitIndex, 4, 'nothing is committed by it')
  })

  it('the next term commits it and all earlier entries, with one voter', () => {
    const bench = lastVoter()
    bench.step(recovery)
    const { revision } = bench.state.tree
    bench.lead(3)
    assert.equal(bench.state.commitIndex, 4, 'not before it is stored')
    bench.persist()
    assert.equal(bench.state.commitIndex, 7)
    assert.ok(bench.state.tree.get('/2') !== undefined, 'also what was never acknowledged')
    assert.equal(bench.state.tree.revision, revision + 1)
    assert.deepEqual(bench.state.committedVoters, ['a'])
    assert.deepEqual(sent(bench.all, 'append'), [], 'nothing is sent to any other peer')
  })

  it('a read that waits for an index of the old cluster is requested again', () => {
    const bench = lastVoter()
    bench.follow('b', 2)
    const [request] = sent(bench.step({ type: 'read', id: 7 }), 'read-request')
    const reply = { type: 'read-reply', id: request?.message.id ?? 0, index: 1_000 } as const
    bench.receive<'read-reply'>('b', reply)
    bench.follow(undefined, 2)
    bench.step(recovery)
    bench.lead(3)
    bench.persist()
    bench.confirmAll()
    assert.ok(bench.all.some((effect) => effect.type === 'readable' && effect.id === 7))
  })

  it('a snapshot of an abandoned cluster is not continued by another cluster’s', () => {
    const bench = new Bench('x')
    bench.follow('b', 1)
    const chunk = { type: 'snapshot-chunk', lastTerm: 1, lastIndex: 9, total: 4 } as const
    const half = Uint8Array.of(1, 2)
    bench.receive<'snapshot-chunk'>('b', { ...chunk, offset: 0, chunk: half })
    bench.step({ type: 'given-up' })
    bench.receive<'snapshot-chunk'>('b', { ...chunk, offset: 2, chunk: half })
    const [ack] = sent(bench.effects, 'snapshot-ack')
    assert.equal(ack?.message.offset, 0)
  })

  it('messages from the old cluster are ignored', () => {
    const bench = lastVoter()
    bench.step(recovery)
    bench.follow('b', 3)
    bench.append('b', 5, 2, [noop(3)], 6)
    assert.equal(bench.state.log.last.index, 6)
    const marks = bench.effects.flatMap((effect) => (effect.type === 'mark' ? [effect.mark] : []))
    assert.ok(marks.includes('foreign-cluster'))
  })

  it('each recovery starts another epoch, and snapshots record it', () => {
    const bench = lastVoter()
    bench.step(recovery)
    bench.lead(3)
    bench.persist()
    bench.follow(undefined, 4)
    bench.step({ ...recovery, foundingId: 'd'.repeat(32) })
    assert.equal(bench.state.configuration?.epoch, 3)
    bench.lead(5)
    bench.persist()
    const copy = decodeSnapshot(bench.state.digest())
    assert.ok(copy !== undefined)
    assert.equal(copy.configuration?.configuration.epoch, 3)
    assert.deepEqual(encodeSnapshot(copy), bench.state.digest())
  })

  it('a peer without a log has nothing to recover', () => {
    const bench = new Bench('x', { values: new Map(), entries: [], firstIndex: 1 })
    bench.step(recovery)
    assert.equal(bench.state.log.last.index, 0)
    assert.equal(bench.state.configuration, undefined)
  })
})
