/** A peer on disk that abandons its cluster asks storage to keep a copy, and then starts empty. */
import assert from 'node:assert/strict'
import type { Entry } from '../../src/index.ts'
import { encodeEntry } from '../../src/wire/entry-codec.ts'
import { Bench, cluster, configuration, sent } from '../support/harness.ts'
import { recordsOf, storedAfter } from '../support/stored-records.ts'

const compaction = { keptEntries: 5, keptBytes: 1_000_000, keysPerTurn: 2, partBytes: 64 }
const other = { ...configuration, foundingId: 'e'.repeat(32), voters: ['b'] }

/** A session and `count` keys. They follow the bootstrap entry. */
function history(term: number, prefix: string, count: number): Entry[] {
  const session = { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 }
  const keys = Array.from({ length: count }, (_, i): Entry => {
    const operation = { type: 'set', path: `/${prefix}${i}`, value: new Uint8Array(40) } as const
    return { type: 'operation', term, session: 2, sequence: i + 1, acknowledged: i, operation }
  })
  return [{ type: 'open-session', term, session }, ...keys]
}

function oldPeer(count: number): Bench {
  const bench = new Bench('a', undefined, { compaction })
  bench.follow('b', 1)
  bench.append('b', 1, 0, history(1, 'old', count), 2 + count)
  return bench
}

/** Sends the whole log of the other cluster. */
function join(bench: Bench, count: number) {
  bench.follow('b', 2)
  const first: Entry = { type: 'configuration', term: 0, configuration: other }
  const entries = [first, ...history(2, 'new', count)].map((entry) => ({
    entry,
    bytes: encodeEntry(entry, 1),
  }))
  const body = { type: 'append', previousTerm: 0, previousIndex: 0, probe: true, entries } as const
  const message = { ...body, commit: entries.length, term: 2, cluster: other.foundingId }
  return bench.step({ type: 'message', from: 'b', message })
}

function finish(bench: Bench): void {
  bench.persist()
  for (let at = bench.state.deadline(); at !== undefined && at <= bench.now + 1;) {
    bench.step({ type: 'tick' }, Math.max(0, at - bench.now))
    bench.persist()
    at = bench.state.deadline()
  }
}

/** Restarts after every prefix of the records. Each restart has one cluster's data, never a mix. */
function checkCrashes(bench: Bench): void {
  const records = recordsOf(bench)
  const at = records.findIndex(({ type }) => type === 'set-aside')
  assert.deepEqual(records[at], { type: 'set-aside', cluster })
  for (let count = 1; count <= records.length; count++) {
    const { state } = new Bench('a', storedAfter(records.slice(0, count)))
    const expected = count <= at ? [cluster] : [undefined, other.foundingId]
    assert.ok(expected.includes(state.configuration?.foundingId), `after ${count} records`)
    if (count > at) assert.equal(state.tree.get('/old0'), undefined, `after ${count} records`)
  }
  const again = new Bench('a', storedAfter(records))
  assert.deepEqual(again.state.log.last, bench.state.log.last)
  assert.equal(again.state.configuration?.foundingId, other.foundingId)
}

describe('abandoning a cluster on disk', () => {
  for (const [before, after] of [
    [3, 3],
    [30, 3],
    [3, 30],
    [30, 30],
  ] as const) {
    it(`survives a crash at any point, from ${before} keys to ${after}`, () => {
      const bench = oldPeer(before)
      finish(bench)
      bench.step({ type: 'abandon-cluster' })
      join(bench, after)
      finish(bench)
      checkCrashes(bench)
    })
  }

  it('never counts a write of the old log for the new one', () => {
    const bench = oldPeer(3)
    bench.step({ type: 'abandon-cluster' })
    join(bench, 3)
    const persisted = bench.tokens
      .splice(0)
      .map((token) => sent(bench.step({ type: 'persisted', token }), 'append-ack'))
      .map((acks) => acks.map(({ message }) => message.persisted))
    assert.deepEqual(persisted, [[], [], [5]])
  })

  it('drops an unfinished snapshot, and stores the next one whole', () => {
    const bench = oldPeer(30)
    for (let turn = 0; turn < 4; turn++) {
      bench.persist()
      bench.step({ type: 'tick' }, 1)
    }
    const names = recordsOf(bench).flatMap((one) => (one.type === 'value' ? [one.name] : []))
    assert.ok(names.length > 0 && !names.includes('snapshot-parts'), 'it is unfinished')
    bench.step({ type: 'abandon-cluster' })
    join(bench, 30)
    finish(bench)
    checkCrashes(bench)
  })

  it('compacts a small new log, although the old snapshot was larger', () => {
    const bench = oldPeer(200)
    finish(bench)
    bench.step({ type: 'abandon-cluster' })
    join(bench, 12)
    finish(bench)
    assert.ok(bench.state.log.first > 1)
  })

  for (const after of [3, 30]) {
    it(`on a full disk, stores ${after} new keys after the copy once there is space`, () => {
      const bench = oldPeer(30)
      finish(bench)
      bench.step({ type: 'storage', hasRoom: false })
      bench.step({ type: 'abandon-cluster' })
      join(bench, after)
      assert.equal(recordsOf(bench).at(-1)?.type, 'set-aside')
      bench.step({ type: 'storage', hasRoom: true })
      finish(bench)
      checkCrashes(bench)
    })
  }

  it('goes on writing if it was still catching up after a full disk', () => {
    const bench = new Bench('a', undefined, { compaction })
    bench.follow('b', 1)
    bench.step({ type: 'storage', hasRoom: false })
    bench.append('b', 1, 0, history(1, 'old', 30), 32)
    bench.step({ type: 'storage', hasRoom: true })
    bench.step({ type: 'abandon-cluster' })
    join(bench, 3)
    finish(bench)
    checkCrashes(bench)
  })

  it('asks for no copy without a log, or in memory', () => {
    const bench = oldPeer(3)
    bench.step({ type: 'abandon-cluster' })
    bench.step({ type: 'abandon-cluster' })
    assert.equal(recordsOf(bench).filter(({ type }) => type === 'set-aside').length, 1)
    const inMemory = new Bench('a', undefined, { isDurable: false })
    inMemory.step({ type: 'abandon-cluster' })
    assert.ok(recordsOf(inMemory).every(({ type }) => type === 'entry'))
  })
})
