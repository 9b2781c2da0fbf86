/** Snapshots: compaction, catching up, restarts, and results that outlive their session. */
import assert from 'node:assert/strict'
import { sized } from '@quorate/kernel/test-size'
import { equals } from 'uint8arrays/equals'
import { fromString } from 'uint8arrays/from-string'
import type { Entry, StateEffect } from '../../src/index.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeEntry } from '../../src/wire/entry-codec.ts'
import { Bench, noop, sent, wideWindows } from '../support/harness.ts'
import { MiniNetwork } from '../support/network.ts'
import { recordsOf, storedAfter } from '../support/stored-records.ts'

const compaction = { keptEntries: 5, keptBytes: 1_000_000 }
const opening: Entry = {
  type: 'open-session',
  term: 1,
  session: { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 },
}

function operation(sequence: number, path: string, session = 2): Entry {
  const create = { type: 'create', path, value: fromString('v'), ephemeral: true } as const
  return { type: 'operation', term: 1, session, sequence, acknowledged: 0, operation: create }
}

/** Entries 2 to 31 at the leader a: a session of x with keys; the log is compacted behind them. */
function leader(options = {}): Bench {
  const bench = new Bench('a', undefined, { compaction, ...options })
  bench.follow('b', 1)
  const operations = Array.from({ length: 29 }, (_, i) => operation(i + 1, `/k${i}`))
  bench.append('b', 1, 0, [opening, ...operations], 31)
  bench.persist()
  assert.ok(bench.state.log.first > 20)
  bench.lead(2)
  bench.commitAll()
  return bench
}

/** Delivers messages between two benches until there are none left. */
function converse(one: Bench, other: Bench, first: readonly StateEffect[]): void {
  const queue = first.map((effect) => ({ from: one, to: other, effect }))
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const { from, to, effect } = next
    if (effect.type !== 'send' || effect.message === undefined) continue
    if (effect.to !== to.id) continue
    const effects = [...to.step({ type: 'message', from: from.id, message: effect.message })]
    effects.push(...to.persist())
    queue.push(...effects.map((each) => ({ from: to, to: from, effect: each })))
  }
}

/** Three voters, of which `a` leads and writes values of a given size. */
function written(seed: number, compaction: MiniNetwork['compaction']) {
  const net = new MiniNetwork(seed)
  net.compaction = compaction
  for (const id of ['a', 'b', 'c']) net.add(id).start()
  net.bootstrap(['a', 'b', 'c'])
  net.run(50)
  const [a, c] = [net.peer('a'), net.peer('c')]
  net.elect(a)
  a.input({ type: 'open-session' })
  assert.ok(net.run(1_000, () => a.state.session !== undefined))
  let id = 0
  const set = (path: string, bytes: number) => {
    const operation = { type: 'set', path, value: new Uint8Array(bytes) } as const
    a.input({ type: 'operate', operations: [{ id: ++id, operation }] })
  }
  return { net, a, c, set }
}

describe('snapshots', () => {
  it('are not retained after decoding: small values share a page, large ones have their own buffer', () => {
    const bench = new Bench('a')
    bench.follow('b', 1)
    const sizes = [10, 100, 512, 513, 5_000]
    const entries = sizes.map((size, i): Entry => {
      const operation = {
        type: 'set',
        path: `/k${i}`,
        value: new Uint8Array(size).fill(7),
      } as const
      return { type: 'operation', term: 1, session: 2, sequence: i + 1, acknowledged: 0, operation }
    })
    bench.append('b', 1, 0, [opening, ...entries], 2 + sizes.length)
    const bytes = bench.state.digest()
    const { tree } = decodeSnapshot(bytes) ?? assert.fail('it can be read')
    bytes.fill(0)
    const values = sizes.map((_, i) => tree.get(`/k${i}`)?.value ?? new Uint8Array())
    assert.ok(values.every((value, i) => equals(value, new Uint8Array(sizes[i] ?? 0).fill(7))))
    assert.equal(values[0]?.buffer, values[2]?.buffer)
    assert.deepEqual(
      values.slice(3).map(({ buffer }) => buffer.byteLength),
      [513, 5_000],
    )
  })

  it('a learner behind the log gets the state, then the rest of the log', () => {
    const one = leader()
    const learner = new Bench('x', { values: new Map(), entries: [], firstIndex: 1 })
    learner.follow('a', 2)
    one.all.length = 0
    converse(learner, one, [
      {
        type: 'send',
        to: 'a',
        message: { type: 'follow', lastTerm: 0, lastIndex: 0, listens: true, term: 2, cluster: '' },
      },
    ])
    const probe = sent(one.all, 'append').find(({ to }) => to === 'x')
    assert.equal(probe, undefined, 'there is no place in the log to start from')
    assert.equal(learner.state.appliedIndex, 32)
    assert.ok(equals(learner.state.digest(), one.state.digest()))
    assert.ok(learner.all.some(({ type }) => type === 'installed'))
    assert.deepEqual(learner.state.configuration, one.state.configuration)
  })

  it('is byte-for-byte the same after decoding', () => {
    const bytes = leader().state.digest()
    const copy = decodeSnapshot(bytes)
    assert.equal(copy?.tree.size, 29)
    assert.equal(copy?.sessions.get(2)?.keys.size, 29)
    assert.equal(decodeSnapshot(bytes.subarray(0, bytes.length - 3)), undefined)
    assert.equal(decodeSnapshot(new Uint8Array([255, 255, 255])), undefined)
  })

  it('a chunk that is missing is asked for again, and chunks of another snapshot start over', () => {
    const bytes = leader().state.digest()
    const bench = new Bench('b')
    bench.follow('a', 2)
    const total = bytes.length
    const chunk = (offset: number, end: number, lastIndex = 32) =>
      sent(
        bench.receive<'snapshot-chunk'>('a', {
          type: 'snapshot-chunk',
          lastTerm: 2,
          lastIndex,
          offset,
          total,
          chunk: bytes.subarray(offset, end),
        }),
        'snapshot-ack',
      )[0]?.message.offset
    assert.equal(chunk(0, 10), 10)
    assert.equal(chunk(20, 30), 10, 'a gap')
    assert.equal(chunk(0, 10), 10, 'a duplicate')
    assert.equal(chunk(0, 7, 31), 7, 'another snapshot')
    assert.equal(chunk(10, 20), 0)
    assert.equal(chunk(0, total), total)
    assert.equal(bench.state.appliedIndex, 32)
    const [ack] = sent(bench.persist(), 'append-ack')
    assert.deepEqual([ack?.message.index, ack?.message.persisted], [32, 32])
  })

  it('is sent one window ahead, and again from where it stopped when it is lost', () => {
    const one = leader(wideWindows)
    const values = Array.from({ length: 10 }, (_, i): Entry => {
      const value = new Uint8Array(300_000)
      const operation = { type: 'set', path: `/large/${i}`, value } as const
      const at = { type: 'operation', term: 3, session: 2, acknowledged: 0 } as const
      return { ...at, sequence: 30 + i, operation }
    })
    one.follow('b', 3)
    one.append('b', 32, 2, values, 42)
    one.lead(4)
    one.persist()
    const link = (isOpen: boolean) => one.step({ type: 'link', peer: 'c', isOpen })
    const chunks = () => sent(one.effects, 'snapshot-chunk').filter(({ to }) => to === 'c')
    const offsets = () => chunks().map(({ message }) => message.offset)
    const bytes = () => chunks().reduce((sum, { message }) => sum + message.chunk.length, 0)
    one.receive<'append-reject'>('c', {
      type: 'append-reject',
      index: 42,
      hintTerm: 0,
      hintIndex: 0,
    })
    for (let ms = 0; ms < 100 && chunks().length === 0; ms++) {
      one.persist()
      one.step({ type: 'tick' }, 1)
    }
    const ahead = bytes()
    assert.ok(ahead >= 524_288 && ahead < 524_288 + 65_536, `${ahead} bytes`)
    const [, second = 0, third = ahead] = offsets()
    const { lastTerm, lastIndex } = chunks()[0]?.message ?? assert.fail('there is one')
    const answer = (offset: number) =>
      one.receive<'snapshot-ack'>('c', { type: 'snapshot-ack', lastTerm, lastIndex, offset })
    answer(second)
    assert.equal(offsets()[0], ahead)
    assert.ok(
      bytes() >= second && bytes() < second + 65_536,
      'the window advances by as much as has arrived',
    )
    answer(second)
    assert.deepEqual(offsets(), [], 'a duplicate')
    // Nothing more arrives: the leader probes repeatedly and sends no data.
    for (let times = 0; times < 3; times++) {
      one.step({ type: 'tick' }, 1_000)
      assert.deepEqual([offsets(), bytes()], [[second], 0])
    }
    answer(second)
    assert.deepEqual(offsets().slice(0, 2), [second, third], 'all from there on was lost')
    link(false)
    link(true)
    assert.deepEqual([offsets(), bytes()], [[second], 0])
    answer(0)
    assert.equal(offsets()[0], 0, 'it has restarted')
  })

  it('the rest of an outdated one is not sent to a peer that returns', () => {
    const { net, a, c, set } = written(3, { keptEntries: 50, keptBytes: 400_000 })
    const write = (times: number, bytes: number) => {
      for (let i = 0; i < times; i++) {
        set(`/k${i % 10}`, bytes)
        if (i % 50 === 0) net.run(20)
      }
      net.run(1_000)
    }
    c.crash()
    write(10, 500_000)
    write(sized({ quick: 60, full: 300 }), 500_000)
    net.faults = { ...net.faults, delayMs: [0.05, 20] }
    c.start()
    const isBegun = () => (net.marks.get('snapshot-sent') ?? 0) > 0
    assert.ok(net.run(2_000, isBegun))
    net.run(60)
    c.crash()
    write(600, 50_000)
    write(sized({ quick: 60, full: 600 }), 500_000)
    let sentBytes = 0
    net.onStep = (_node, effects) => {
      for (const { message } of sent(effects, 'snapshot-chunk')) sentBytes += message.chunk.length
    }
    c.start()
    assert.ok(net.run(20_000, () => c.state.appliedIndex >= a.state.commitIndex))
    assert.ok(sentBytes > 0 && sentBytes < 7_000_000, `${sentBytes} bytes`)
  })

  it('one is enough for a voter that comes back while megabytes a second are written', () => {
    const { net, a, c, set } = written(1, { keptEntries: 512, keptBytes: 800_000 })
    c.crash()
    for (let key = 0; key < 9; key++) set(`/large/${key}`, 500_000)
    assert.ok(net.run(10_000, () => a.state.tree.size === 9))
    net.faults = { ...net.faults, delayMs: [0.05, 50] }
    const load = () => {
      for (let n = 0; n < 4; n++) set(`/small/${n}`, 8_192)
      net.after(5, load)
    }
    load()
    net.run(500)
    c.start()
    const isThere = () => a.state.commitIndex - c.state.appliedIndex < 256
    assert.ok(net.run(5_000, isThere), 'it never catches up')
    net.run(100)
    assert.ok(isThere())
    assert.equal(net.marks.get('snapshot-sent'), 1)
  })

  it('malformed bytes are refused, and the peer goes on', () => {
    const bench = new Bench('b')
    bench.follow('a', 2)
    const chunk = new Uint8Array([1, 2, 3])
    const body = {
      type: 'snapshot-chunk',
      lastTerm: 2,
      lastIndex: 9,
      offset: 0,
      total: 3,
      chunk,
    } as const
    bench.receive<'snapshot-chunk'>('a', body)
    assert.ok(bench.effects.some((e) => e.type === 'mark' && e.mark === 'snapshot-malformed'))
    assert.equal(bench.state.appliedIndex, 1)
  })

  for (const isStored of [true, false]) {
    const entries = isStored ? 'stored entries' : 'entries that are being written'
    it(`a follower does not count ${entries} of another history towards a snapshot`, () => {
      const bench = new Bench('b')
      bench.follow('c', 1)
      const foreign = Array.from({ length: 40 }, () => noop(1))
      bench.append('c', 1, 0, foreign)
      if (isStored) bench.persist()
      const earlierWrites = bench.tokens.splice(0)
      bench.follow('a', 2)
      const bytes = leader().state.digest()
      const body = { type: 'snapshot-chunk', lastTerm: 2, lastIndex: 32, offset: 0 } as const
      bench.all.length = 0
      bench.receive<'snapshot-chunk'>('a', { ...body, total: bytes.length, chunk: bytes })
      for (const token of earlierWrites) bench.step({ type: 'persisted', token })
      const acknowledged = () =>
        Math.max(...sent(bench.all, 'append-ack').map(({ message }) => message.persisted))
      assert.equal(bench.state.appliedIndex, 32)
      // A crash now restores the foreign entries, and only entry 1 agrees with the leader's log.
      assert.ok(acknowledged() <= 1, `entry ${acknowledged()} was acknowledged as stored`)
      bench.persist()
      assert.equal(acknowledged(), 32)
    })
  }

  it('a snapshot truncates a log of another history, and that survives a restart', () => {
    const bench = new Bench('b')
    bench.follow('c', 1)
    const tail = Array.from({ length: 40 }, () => noop(1))
    bench.append('c', 1, 0, tail)
    bench.persist()
    bench.follow('a', 2)
    const bytes = leader().state.digest()
    const body = { type: 'snapshot-chunk', lastTerm: 2, lastIndex: 32, offset: 0 } as const
    bench.receive<'snapshot-chunk'>('a', { ...body, total: bytes.length, chunk: bytes })
    assert.deepEqual(bench.state.log.last, { term: 2, index: 32 })
    const records = recordsOf(bench)
    const restarted = new Bench('b', storedAfter(records))
    assert.deepEqual(restarted.state.log.last, { term: 2, index: 32 })
    assert.ok(equals(restarted.state.digest(), bytes))
    // A crash may keep any prefix of the write: the vote must not rest on the foreign tail.
    for (let kept = records.length - 3; kept < records.length; kept++) {
      const { last } = new Bench('b', storedAfter(records.slice(0, kept))).state.log
      assert.ok(last.term < 2 || last.index === 32)
      assert.ok(last.index <= 41)
    }
  })

  // A crash may keep a write's snapshot but lose its compaction record (seed 4002165).
  for (const [what, held] of [
    ['a log that ends below it', 3],
    ['a log of another history that goes beyond it', 40],
  ] as const) {
    it(`what follows a snapshot outlives a crash that tore its write: ${what}`, () => {
      const bench = new Bench('b')
      bench.follow('c', 1)
      bench.append(
        'c',
        1,
        0,
        Array.from({ length: held }, () => noop(1)),
      )
      bench.persist()
      bench.follow('a', 2)
      const bytes = leader().state.digest()
      const body = { type: 'snapshot-chunk', lastTerm: 2, lastIndex: 32, offset: 0 } as const
      bench.receive<'snapshot-chunk'>('a', { ...body, total: bytes.length, chunk: bytes })
      const records = recordsOf(bench)
      let installed = 0
      for (let kept = records.length - 3; kept <= records.length; kept++) {
        const torn = records.slice(0, kept)
        const second = new Bench('b', storedAfter(torn))
        if (second.state.log.last.term < 2) continue
        installed++
        second.follow('a', 2)
        second.append('a', 32, 2, [noop(2), noop(2)])
        second.persist()
        const [ack] = sent(second.append('a', 34, 2, []), 'append-ack')
        assert.equal(ack?.message.persisted, 34)
        const third = new Bench('b', storedAfter([...torn, ...recordsOf(second)]))
        assert.deepEqual(third.state.log.last, { term: 2, index: 34 })
      }
      assert.equal(installed, 2, 'with the snapshot alone, and with all of the write')
    })
  }

  it('a restart restores snapshot and log, commits nothing on its own, and counts it as stored', () => {
    const one = leader()
    const restarted = new Bench('a', storedAfter(recordsOf(one)), { compaction })
    assert.deepEqual(restarted.state.log.last, one.state.log.last)
    assert.ok(restarted.state.commitIndex >= 21 && restarted.state.commitIndex <= 32)
    assert.ok(restarted.all.some(({ type }) => type === 'position'))
    restarted.follow('b', 3)
    const [ack] = sent(restarted.append('b', 32, 2, [], 32), 'append-ack')
    assert.deepEqual([ack?.message.persisted, ack?.message.commit], [32, 32])
    assert.ok(equals(restarted.state.digest(), one.state.digest()))
  })

  it('an initial voter that restarts knows its voters', () => {
    const bench = new Bench('a')
    const restarted = new Bench('a', storedAfter(recordsOf(bench)))
    assert.deepEqual(restarted.state.configuration?.voters, ['a', 'b', 'c'])
    assert.equal(restarted.state.commitIndex, 1)
  })

  it('a holder that was away learns from a snapshot what its ended session had done', () => {
    const holder = new Bench('x', { values: new Map(), entries: [], firstIndex: 1 })
    holder.follow('a', 1)
    const first = [...leaderEntries(), opening]
    holder.step({ type: 'open-session' })
    holder.append('a', 0, 0, first, 2)
    holder.step({ type: 'link', peer: 'a', isOpen: true })
    for (const id of [1, 2]) {
      const create = {
        type: 'create',
        path: `/k${id}`,
        value: fromString('v'),
        ephemeral: true,
      } as const
      holder.step({ type: 'operate', operations: [{ id, operation: create }] })
    }
    const one = new Bench('a')
    one.follow('b', 1)
    const end: Entry = { type: 'end-session', term: 1, session: 2, isClosing: false }
    one.append('b', 1, 0, [opening, operation(1, '/k1'), end, noop(1)], 5)
    holder.follow('b', 2)
    const bytes = one.state.digest()
    const body = { type: 'snapshot-chunk', lastTerm: 1, lastIndex: 5, offset: 0 } as const
    holder.receive<'snapshot-chunk'>('b', { ...body, total: bytes.length, chunk: bytes })
    assert.deepEqual(
      holder.effects
        .filter((effect) => effect.type === 'result')
        .map(({ id, result }) => [id, result]),
      [
        [1, { ok: true, revision: 1, keys: [{ path: '/k1', version: 1 }] }],
        [2, { ok: false, notApplied: true, reason: 'session-expired' }],
      ],
    )
  })

  it('the log after a large stored one stays short enough for a quick restart', () => {
    const own = { keptEntries: 5, keptBytes: 1_000, replayedEntries: 100 }
    const bench = new Bench('a', undefined, { compaction: own })
    bench.follow('b', 1)
    const set = { type: 'set', path: '/large', value: new Uint8Array(100_000) } as const
    const large = { ...operation(1, '/large'), operation: set } as Entry
    bench.append('b', 1, 0, [opening, large], 3)
    assert.equal(bench.state.log.first, 4, 'it is stored')
    for (let index = 3; index < 300; index++) {
      bench.append('b', index, 1, [noop(1)], index + 1)
      bench.persist()
    }
    const { entries } = storedAfter(recordsOf(bench))
    assert.ok(entries.length <= 100, `${entries.length} entries`)
  })

  it('a snapshot is written only to durable storage', () => {
    const writes = (isDurable: boolean) => {
      const bench = new Bench('a', undefined, { compaction, isDurable })
      bench.follow('b', 1)
      bench.append(
        'b',
        1,
        0,
        Array.from({ length: 30 }, () => noop(1)),
        31,
      )
      assert.ok(bench.state.log.first > 20)
      return recordsOf(bench).filter(({ type }) => type === 'value').length
    }
    assert.deepEqual([writes(true), writes(false)], [1, 0])
  })
})

function leaderEntries(): Entry[] {
  const bench = new Bench('a')
  const { configuration } = bench.state
  const entry = { type: 'configuration', term: 0, configuration } as Entry
  assert.ok(encodeEntry(entry).length > 0)
  return [entry]
}
