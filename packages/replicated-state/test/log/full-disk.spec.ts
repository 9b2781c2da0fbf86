/**
 * Nothing is written to a full disk. Afterwards storage catches up, and survives a crash at any
 * point.
 */
import assert from 'node:assert/strict'
import { fromString } from 'uint8arrays/from-string'
import { type Entry, keysPerTurn } from '../../src/index.ts'
import { StateCopy } from '../../src/kv/state-copy.ts'
import { decodeSnapshot, SnapshotReader } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { SnapshotWriter } from '../../src/snapshot/writer.ts'
import { Bench, configuration, noop } from '../support/harness.ts'
import { recordsOf, storedAfter } from '../support/stored-records.ts'

const compaction = { keptEntries: 5, keptBytes: 1_000_000, keysPerTurn: 2 }

const opening: Entry = {
  type: 'open-session',
  term: 1,
  session: { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 },
}

function operations(from: number, to: number): Entry[] {
  return Array.from({ length: to - from + 1 }, (_, i) => {
    const sequence = from + i
    const operation = { type: 'set', path: `/k${sequence}`, value: fromString('v') } as const
    return { type: 'operation', term: 1, session: 2, sequence, acknowledged: 0, operation }
  })
}

/** Runs incremental work to completion, with a fast disk. */
function finish(bench: Bench): void {
  for (let at = bench.state.deadline(); at !== undefined && at <= bench.now + 1;) {
    bench.step({ type: 'tick' }, at - bench.now)
    bench.persist()
    at = bench.state.deadline()
  }
}

/**
 * Checks that every prefix of the records can be restored, and that all of them restore the state.
 */
function restores(bench: Bench): void {
  const records = recordsOf(bench)
  for (let count = 1; count < records.length; count++) {
    new Bench('a', storedAfter(records.slice(0, count)))
  }
  const { log } = bench.state
  const again = new Bench('a', storedAfter(records))
  assert.deepEqual(again.state.log.last, log.last)
  const { index } = log.last
  again.follow('b', 9)
  again.append('b', index, log.last.term, [], index)
  bench.follow('b', 9)
  bench.append('b', index, log.last.term, [], index)
  assert.deepEqual(again.state.digest(), bench.state.digest())
}

describe('with a full disk', () => {
  it('nothing is written or acknowledged, and the missed entries are written afterwards', () => {
    const bench = new Bench('a', undefined, { compaction })
    bench.follow('b', 1)
    bench.append('b', 1, 0, [opening, ...operations(1, 3)], 3)
    bench.persist()
    bench.step({ type: 'storage', hasRoom: false })
    const before = recordsOf(bench).length
    const effects = bench.append('b', 5, 1, operations(4, 6), 6)
    assert.equal(recordsOf(bench).length, before)
    const acks = effects.flatMap((each) =>
      each.type === 'send' && each.message.type === 'append-ack' ? [each.message] : [],
    )
    assert.deepEqual(
      acks.map(({ index, persisted }) => [index, persisted]),
      [[8, 5]],
    )
    assert.equal(bench.state.appliedIndex, 6, 'it goes on applying what others have stored')
    bench.step({ type: 'storage', hasRoom: true })
    assert.deepEqual(
      recordsOf(bench)
        .slice(before)
        .map((record) => record.type === 'entry' && record.index),
      [6, 7, 8],
    )
    restores(bench)
  })

  it('a log that was compacted and truncated in the meantime is stored in its current form', () => {
    for (const missed of [2, 30]) {
      const bench = new Bench('a', undefined, { compaction })
      bench.follow('b', 1)
      bench.append('b', 1, 0, [opening, ...operations(1, 8)], 4)
      bench.persist()
      bench.step({ type: 'storage', hasRoom: false })
      bench.follow('c', 2)
      // Another history from entry 6 on.
      bench.append('c', 5, 1, [noop(2)])
      const later = operations(4, 3 + missed).map((entry) => ({ ...entry, term: 2 }) as Entry)
      bench.append('c', 6, 2, later, 6 + missed)
      const { first } = bench.state.log
      assert.equal(first > 6, missed === 30, `${missed}: it was compacted in memory`)
      bench.step({ type: 'storage', hasRoom: true })
      bench.persist()
      finish(bench)
      restores(bench)
    }
  })

  it('waits again if the disk fills up while it catches up', () => {
    const bench = new Bench('a', undefined, { compaction })
    bench.follow('b', 1)
    bench.append('b', 1, 0, [opening, ...operations(1, 3)], 3)
    bench.persist()
    bench.step({ type: 'storage', hasRoom: false })
    bench.append('b', 5, 1, operations(4, 30), 32)
    bench.step({ type: 'storage', hasRoom: true })
    bench.step({ type: 'storage', hasRoom: false })
    bench.append('b', 32, 1, operations(31, 40), 40)
    bench.step({ type: 'storage', hasRoom: true })
    bench.persist()
    finish(bench)
    restores(bench)
  })

  it('a compaction that it interrupts never stores a part that was released', () => {
    for (const storedParts of [1, 2, 5]) {
      const bench = new Bench('a', undefined, { compaction: { ...compaction, partBytes: 1 } })
      bench.follow('b', 1)
      bench.append('b', 1, 0, [opening, ...operations(1, 20)], 22)
      for (let part = 1; part < storedParts; part++) {
        bench.persist()
        bench.step({ type: 'tick' }, 1)
      }
      assert.equal(recordsOf(bench).filter(({ type }) => type === 'value').length, storedParts)
      bench.step({ type: 'storage', hasRoom: false })
      bench.step({ type: 'storage', hasRoom: true })
      bench.persist()
      finish(bench)
      assert.ok(recordsOf(bench).some(({ type }) => type === 'compact'))
      restores(bench)
    }
  })
})

const lasting = { ttlMs: undefined, expiresAt: undefined }

describe('a snapshot that is written incrementally', () => {
  it('captures the state at its start, with the same bytes as one made at once', () => {
    const copy = new StateCopy({ term: 3, index: 70 })
    copy.configuration = { index: 1, configuration }
    const put = (path: string, version: number) => {
      const key = {
        path,
        version,
        revision: version,
        owner: undefined,
        isContainer: false,
        ...lasting,
      }
      copy.tree.put({ ...key, value: fromString(path) })
    }
    for (let i = 0; i < 50; i++) put(`/k/${(i * 37) % 50}`, 1)
    const bytes = encodeSnapshot(copy)
    const writer = new SnapshotWriter(copy, { keysPerTurn: 3, partBytes: 1_000 })
    let turns = 0
    for (; !writer.isDone; turns++) {
      writer.work()
      put(`/k/${turns}`, 2)
      put(`/new/${turns}`, 1)
      copy.tree.remove(`/k/${49 - turns}`)
    }
    assert.ok(turns > 10)
    assert.deepEqual(Buffer.concat(writer.parts), Buffer.from(bytes))
    const read = decodeSnapshot(bytes)
    assert.ok(read !== undefined)
    assert.deepEqual(encodeSnapshot(read), bytes, 'the decoded state encodes to the same bytes')
  })

  it('holds no part after its release, and still knows their size', () => {
    const copy = new StateCopy({ term: 3, index: 70 })
    copy.configuration = { index: 1, configuration }
    for (let i = 1; i <= 50; i++) {
      const key = { path: `/${i}`, version: 1, revision: i, owner: undefined, ...lasting }
      copy.tree.put({ ...key, isContainer: false, value: new Uint8Array(100) })
    }
    const writer = new SnapshotWriter(copy, { keysPerTurn: 3, partBytes: 1_000 })
    const stored: Uint8Array[] = []
    while (!writer.isDone) {
      writer.work()
      stored.push(...writer.parts.slice(stored.length))
      writer.release()
      assert.ok(writer.parts.every(({ length }) => length === 0))
    }
    const bytes = encodeSnapshot(copy)
    assert.deepEqual(Buffer.concat(stored), Buffer.from(bytes))
    assert.equal(writer.releasedBytes, bytes.length)
  })

  for (const [count, size] of [
    [4_000, 10],
    [20, 60_000],
  ] as const) {
    it(`writes and reads ${count} keys of ${size} bytes in small slices`, () => {
      const copy = new StateCopy({ term: 3, index: 70 })
      copy.configuration = { index: 1, configuration }
      for (let i = 1; i <= count; i++) {
        const key = { path: `/${i}`, version: 1, revision: i, owner: undefined, ...lasting }
        copy.tree.put({ ...key, isContainer: false, value: new Uint8Array(size) })
      }
      const writer = new SnapshotWriter(copy, { keysPerTurn, partBytes: 1 })
      while (!writer.isDone) writer.work()
      assert.ok(writer.parts.length >= 10, `${writer.parts.length} turns`)
      const reader = new SnapshotReader(writer.parts, keysPerTurn, undefined)
      let turns = 0
      for (; !reader.isDone; turns++) reader.work()
      assert.equal(reader.result?.tree.size, count)
      assert.ok(turns >= 10, `${turns} turns`)
    })
  }
})
