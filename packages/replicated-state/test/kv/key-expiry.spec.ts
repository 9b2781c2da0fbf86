/**
 * Keys with a time to live: log time, its effect on applied entries, and when leaders expire keys.
 */
import assert from 'node:assert/strict'
import type { Term } from '@quorate/kernel'
import { fromString } from 'uint8arrays/from-string'
import type { Change, ChangeBatch, Entry, Operation, Step } from '../../src/index.ts'
import { StateCopy } from '../../src/kv/state-copy.ts'
import { maxExpiredKeysPerEntry } from '../../src/limits.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { encodeEntry } from '../../src/wire/entry-codec.ts'
import { Snapshot } from '../../src/wire/generated/wire.js'
import { Bench, configuration } from '../support/harness.ts'
import { timing } from '../support/network.ts'

const value = fromString('v')
const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
const create = (path: string, ttlMs: number): Operation & Step => {
  return { type: 'create', path, value, ephemeral: false, ttlMs }
}
const set = (path: string): Operation & Step => ({ type: 'set', path, value })
const names = (batch: ChangeBatch | undefined) =>
  batch?.changes.map(({ type, path }: Change) => `${type} ${path}`)

describe('applying with a time to live', () => {
  let copy: StateCopy
  let sequence: number

  beforeEach(() => {
    copy = new StateCopy()
    sequence = 0
    copy.apply({ type: 'configuration', term: 0, configuration })
    copy.apply({ type: 'open-session', term: 1, session })
  })

  const at = (time: number, operation: Operation) =>
    copy.apply({
      type: 'operation',
      term: 1,
      session: 2,
      sequence: ++sequence,
      acknowledged: sequence - 1,
      operation,
      time,
    })
  const expire = (time: number) => names(copy.apply({ type: 'expire-keys', term: 1, time }))
  const outcome = () => copy.sessions.get(2)?.outcome(sequence)

  it('a key expires when more than its time to live has passed since its creation, not before', () => {
    at(1_000, create('/a', 500))
    assert.equal(copy.tree.get('/a')?.ttlMs, 500)
    assert.equal(expire(1_499), undefined)
    assert.equal(expire(1_500), undefined, 'whole milliseconds: less than 500 may have passed')
    assert.deepEqual(expire(1_501), ['delete /a'])
    assert.equal(copy.tree.nextExpiry, undefined)
  })

  it('each set restarts the time to live, also within a transaction', () => {
    at(0, create('/a', 100))
    at(90, set('/a'))
    assert.equal(copy.tree.get('/a')?.ttlMs, 100, 'the key keeps its time to live')
    assert.equal(expire(150), undefined)
    at(190, { type: 'transaction', steps: [set('/b'), set('/a')] })
    assert.equal(expire(290), undefined)
    assert.deepEqual(expire(291), ['delete /a'])
  })

  it('a write ordered before the expiry wins, however late it is', () => {
    at(0, create('/a', 100))
    at(5_000, set('/a'))
    assert.equal(expire(5_000), undefined)
    assert.equal(copy.tree.get('/a')?.version, 2)
  })

  it('only an expire-keys entry deletes expired keys', () => {
    at(0, create('/a', 100))
    at(5_000, set('/b'))
    assert.notEqual(copy.tree.get('/a'), undefined)
    at(5_001, create('/a', 100))
    assert.deepEqual(outcome(), { ok: false, error: { code: 'key-exists' } })
  })

  it('log time never decreases', () => {
    at(1_000, set('/b'))
    at(10, create('/a', 100))
    assert.equal(copy.time, 1_000)
    assert.equal(expire(1_100), undefined)
    assert.deepEqual(expire(500), undefined)
    assert.deepEqual(expire(1_101), ['delete /a'])
  })

  it('due keys are deleted in one revision, longest overdue first, and a container with its last key', () => {
    at(0, { type: 'create', path: '/c', value, ephemeral: false, container: true })
    at(0, create('/c/late', 200))
    at(0, create('/c/b', 100))
    at(0, create('/c/a', 100))
    at(0, { ...create('/q-', 400), sequential: true } as Operation)
    const { revision } = copy.tree
    assert.deepEqual(expire(300), ['delete /c/a', 'delete /c/b', 'delete /c/late', 'delete /c'])
    assert.equal(copy.tree.revision, revision + 1)
    assert.deepEqual(expire(500), ['delete /q-0000000000000001'])
  })

  it('keys below an expired key stay', () => {
    at(0, create('/a', 100))
    at(0, set('/a/b'))
    assert.deepEqual(expire(101), ['delete /a'])
    assert.deepEqual(copy.tree.children('/a'), ['b'])
  })

  it('one entry deletes a bounded number of keys, and leaves the others to the next', () => {
    for (let n = 0; n <= maxExpiredKeysPerEntry; n++) at(0, create(`/k/${10_000 + n}`, 1))
    assert.equal(expire(2)?.length, maxExpiredKeysPerEntry)
    assert.deepEqual(expire(2), [`delete /k/${10_000 + maxExpiredKeysPerEntry}`])
  })

  it('a key that is created again without a time to live stays', () => {
    at(0, create('/a', 100))
    at(0, { type: 'delete', path: '/a' })
    at(0, set('/a'))
    assert.equal(expire(1_000), undefined)
  })

  it('a refused transaction leaves expiry times unchanged', () => {
    at(0, create('/a', 100))
    const steps = [set('/a'), create('/b', 10), { type: 'delete', path: '/none' }] as const
    at(50, { type: 'transaction', steps })
    assert.equal(outcome()?.ok, false)
    assert.deepEqual(copy.tree.nextExpiry, { path: '/a', at: 100 })
    at(60, { type: 'transaction', steps: [{ type: 'delete', path: '/a' }, ...steps.slice(1)] })
    assert.deepEqual(copy.tree.nextExpiry, { path: '/a', at: 100 })
  })

  it('refuses a time to live that is invalid, or on an ephemeral key or a container', () => {
    const refused = [
      { ...create('/a', 5), ephemeral: true },
      { ...create('/a', 5), container: true },
      create('/a', 2 ** 31 * 1_000),
      create('/a', 0.5),
    ] as Operation[]
    for (const operation of refused) {
      at(0, operation)
      const done = outcome()
      assert.ok(done?.ok === false && done.error.code === 'invalid', JSON.stringify(operation))
    }
    assert.equal(copy.tree.size, 0)
  })

  it('a snapshot keeps the log time and each key’s remaining time to live', () => {
    at(1_000, create('/a', 100))
    at(2_000, create('/b', 50))
    const read = decodeSnapshot(encodeSnapshot(copy))
    assert.ok(read !== undefined)
    assert.deepEqual(encodeSnapshot(read), encodeSnapshot(copy))
    assert.equal(read.time, 2_000)
    assert.deepEqual(read.tree.nextExpiry, { path: '/a', at: 1_100 })
    const batch = read.apply({ type: 'expire-keys', term: 1, time: 2_051 })
    assert.deepEqual(names(batch), ['delete /a', 'delete /b'])
    const wire = Snapshot.decode(encodeSnapshot(copy))
    const [key] = wire.keys
    assert.ok(key !== undefined)
    for (const bad of [{ ttlMs: 0 }, { expiresAt: 0 }, { ttlMs: 2 ** 31 * 1_000 }]) {
      const bytes = Snapshot.encode({ ...wire, keys: [{ ...key, ...bad }] })
      assert.equal(decodeSnapshot(bytes), undefined)
    }
  })
})

describe('a leader and log time', () => {
  const committed = (bench: Bench): Bench => {
    for (const follower of ['b', 'c', 'b', 'c']) bench.commitAll(follower)
    return bench
  }
  /** A new leader with its own session. */
  const leader = (term: Term = 1): Bench => {
    const bench = new Bench('a')
    bench.now = 70_000.5
    bench.lead(term)
    bench.step({ type: 'open-session' })
    return committed(bench)
  }
  const last = (bench: Bench): Entry | undefined =>
    bench.state.log.entry(bench.state.log.last.index)
  const operate = (bench: Bench, id: number, operation: Operation, passedMs = 0) => {
    bench.step({ type: 'operate', operations: [{ id, operation }] }, passedMs)
    return committed(bench)
  }
  const marks = (bench: Bench, mark: string) =>
    bench.all.filter((effect) => effect.type === 'mark' && effect.mark === mark).length
  /** Ticks at each deadline that falls within this time. Its own session is kept alive. */
  const pass = (bench: Bench, ms: number) => {
    const end = bench.now + ms
    for (let guard = 0; guard < 10_000; guard++) {
      bench.confirmAll()
      const deadline = bench.state.deadline()
      if (deadline === undefined || deadline > end) break
      bench.step({ type: 'tick' }, Math.max(0, deadline - bench.now))
      committed(bench)
    }
    bench.now = Math.max(bench.now, end)
  }
  const has = (bench: Bench, path: string) => bench.state.tree.get(path) !== undefined

  it('starts log time at the beginning of the log, and advances it with its clock', () => {
    const bench = leader()
    operate(bench, 1, set('/x'), 1_234.7)
    assert.equal((last(bench) as { time?: number }).time, 1_234)
  })

  it('expires a key at most one heartbeat late, and reports it as deleted', () => {
    const bench = leader()
    operate(bench, 1, create('/a', 300))
    pass(bench, 299)
    assert.ok(has(bench, '/a'))
    pass(bench, 2)
    assert.ok(!has(bench, '/a'))
    const applied = bench.all.filter((effect) => effect.type === 'applied')
    assert.deepEqual(names(applied.at(-1)?.batch), ['delete /a'])
    assert.equal(marks(bench, 'keys-expired'), 1)
  })

  it('writes nothing while no key has a time to live', () => {
    const bench = leader()
    operate(bench, 1, set('/a'))
    operate(bench, 2, create('/b', 10))
    operate(bench, 3, { type: 'delete', path: '/b' })
    const { index } = bench.state.log.last
    pass(bench, 10_000)
    assert.equal(bench.state.log.last.index, index)
  })

  it('logs the time once per session timeout while a key has a time to live', () => {
    const bench = leader()
    operate(bench, 1, create('/a', 1_000_000))
    const { index } = bench.state.log.last
    pass(bench, 4 * timing.sessionTimeoutMs)
    assert.equal(bench.state.log.last.index, index + 4)
    assert.equal(marks(bench, 'log-time-noted'), 4)
    assert.deepEqual(last(bench), {
      type: 'expire-keys',
      term: 1,
      time: 4 * timing.sessionTimeoutMs,
    })
  })

  it('appends at most one expire-keys entry per heartbeat, and none while one is in flight', () => {
    const bench = leader()
    for (let n = 0; n < 20; n++) operate(bench, n + 1, create(`/${n}`, 100 + n))
    pass(bench, 118)
    const { index } = bench.state.log.last
    assert.equal(marks(bench, 'keys-expired'), 1)
    pass(bench, timing.heartbeatMs)
    assert.equal(marks(bench, 'keys-expired'), 2)
    assert.equal(bench.state.log.last.index, index + 1)
    assert.equal(bench.state.tree.nextExpiry, undefined)
    operate(bench, 30, create('/x', 1))
    bench.step({ type: 'tick' }, 1_000)
    for (let n = 0; n < 5; n++) bench.step({ type: 'tick' }, 1_000)
    assert.equal(marks(bench, 'keys-expired'), 3, 'it is not committed yet')
    assert.equal(marks(bench, 'log-time-noted'), 0)
  })

  it('continues at once when an entry could not delete all expired keys', () => {
    const bench = leader()
    const count = 3 * maxExpiredKeysPerEntry
    for (let n = 0; n < count; n += 128) {
      const steps = Array.from({ length: 128 }, (_, i) => create(`/k/${n + i}`, 100))
      operate(bench, n + 1, { type: 'transaction', steps })
    }
    pass(bench, 101)
    assert.equal(marks(bench, 'keys-expired'), 3)
    assert.equal(bench.state.tree.size, 0)
  })

  const following = (time: number, ...more: Entry[]): Bench => {
    const bench = new Bench('a')
    bench.follow('b', 1)
    const entries: Entry[] = [
      { type: 'open-session', term: 1, session },
      {
        type: 'operation',
        term: 1,
        session: 2,
        sequence: 1,
        acknowledged: 0,
        operation: create('/a', 300),
        time,
      },
      ...more,
    ]
    assert.ok(entries.every((entry) => encodeEntry(entry).length > 0))
    bench.append('b', 1, 0, entries, 3)
    bench.persist()
    return bench
  }

  it('a new leader continues from the last logged time, whatever its clock shows', () => {
    const bench = following(5_000)
    bench.now = 900_000
    bench.lead(2)
    committed(bench)
    pass(bench, 299)
    assert.ok(has(bench, '/a'), 'the time without a leader does not count')
    pass(bench, 2)
    assert.ok(!has(bench, '/a'))
  })

  it('a new leader also continues from uncommitted entries, and from a snapshot', () => {
    const bench = following(5_000, { type: 'expire-keys', term: 1, time: 5_200 })
    assert.ok(bench.state.appliedIndex < bench.state.log.last.index)
    bench.lead(2)
    committed(bench)
    pass(bench, 99)
    assert.ok(has(bench, '/a'))
    pass(bench, 3)
    assert.ok(!has(bench, '/a'))
    const other = new Bench('a', {
      values: new Map([['snapshot', following(5_000).state.digest()]]),
      entries: [],
      firstIndex: 4,
    })
    other.lead(2)
    committed(other)
    operate(other, 1, set('/x'), 7)
    assert.equal(other.state.tree.get('/a')?.expiresAt, 5_300)
    pass(other, 299)
    assert.ok(!has(other, '/a'))
  })

  it('a new leader waits until its log is applied, because an entry may renew a key', () => {
    const bench = following(5_000, {
      type: 'operation',
      term: 1,
      session: 2,
      sequence: 2,
      acknowledged: 1,
      operation: set('/a'),
      time: 5_400,
    })
    bench.lead(2)
    bench.step({ type: 'tick' }, 50)
    assert.equal(marks(bench, 'keys-expired'), 0)
    committed(bench)
    assert.equal(marks(bench, 'keys-expired'), 0)
    pass(bench, 249)
    assert.ok(has(bench, '/a'))
    pass(bench, 2)
    assert.ok(!has(bench, '/a'))
  })

  it('a follower expires nothing by its own clock', () => {
    const bench = following(5_000)
    pass(bench, 100_000)
    bench.step({ type: 'tick' }, 100_000)
    assert.ok(has(bench, '/a'))
  })

  it('expires nothing during a leadership transfer, and catches up if the transfer fails', () => {
    const bench = leader()
    operate(bench, 1, create('/a', 100))
    bench.step({ type: 'quiesce', target: 'b' })
    const { index } = bench.state.log.last
    bench.step({ type: 'tick' }, 150)
    assert.equal(bench.state.log.last.index, index)
    bench.step({ type: 'quiesce', target: undefined })
    committed(bench)
    assert.ok(!has(bench, '/a'))
  })
})
