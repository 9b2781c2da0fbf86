import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { KeysHash } from '../../src/kv/keys-hash.ts'
import { atOnce } from '../../src/kv/sliced.ts'
import { largestFolders } from '../../src/kv/usage.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { SnapshotWriter } from '../../src/snapshot/writer.ts'
import { Bench, claimOf, path, putOf, workOf } from './support.ts'

/** Performs one random step on few ids and groups, so that the rules meet. */
function step(bench, pick) {
  const id = () => pick('a', 'b', 'c', 'd', 'e', 'f')
  const value = () => new Uint8Array(pick(0, 3, 200, 1_500)).fill(pick(1, 2, 3, 4, 5))
  const content = () => ({
    value: value(),
    group: pick(undefined, 'g', 'h'),
    priority: pick(0, 0, -1, 5),
  })
  bench.time += pick(0, 1, 40)
  const now = bench.time
  const put = () => {
    const ifExists = pick('replace-tried', 'replace-tried', 'replace', 'fail')
    return putOf(pick(undefined, id(), id()), {
      ...content(),
      ifExists,
      time: now + 50,
      isDelayed: pick(false, false, true),
    })
  }
  const items = [...(bench.queue?.items.values() ?? [])]
  const work = () => {
    const endings = items
      .filter(({ claim }) => claim > 0 && pick(true, false))
      .map(({ number, claim }) => {
        const type = pick(
          'complete',
          'complete',
          'back-off',
          'fail',
          'release',
          'refund',
          'explain',
        )
        return { type, item: number, claim, error: 'e'.repeat(pick(1, 300)), dueAt: now + 60 }
      })
    const occurrences = [...(bench.queue?.upcoming ?? [])]
      .filter(() => pick(true, false, false))
      .map(({ id, revision }) => ({ id, revision, at: now, next: now + 100 }))
    const claim = claimOf(pick(0, 1, 3), {
      limits: pick(undefined, { attempts: 3, maxCrashes: 2 }),
      groupConcurrency: pick(1, 1, 2),
      rate: pick(undefined, { count: 2, perMs: 100 }),
      admits: items.filter(() => pick(true, false)).map(({ number }) => number),
    })
    const listing = { about: '', concurrency: pick(0, 3) }
    return workOf({ now, listing, endings, occurrences, claim, startedThrough: pick(0, 1e6) })
  }
  const puts = () => ({ type: 'put', puts: [put(), put()], steps: [] })
  const rare = [
    () => ({ type: 'put', puts: [put()], steps: [{ type: 'set', path: '/k', value: value() }] }),
    () => ({ type: 'retry', ids: items.flatMap((item) => item.id ?? []), now }),
    () => ({ type: 'remove', ids: [id()] }),
    () => ({ type: 'trim', count: 1, until: now - 200 }),
    () => ({ type: 'pause', isPaused: pick(true, false, false) }),
    () => ({
      type: 'set-schedules',
      schedules: [{ ...content(), id: id(), rule: 'r', next: now }],
    }),
    () => ({ type: 'delete-schedules', ids: [id()] }),
    () => ({ type: 'clear' }),
  ]
  const make = pick(
    work,
    work,
    work,
    work,
    work,
    puts,
    puts,
    pick(...rare),
    pick(...rare),
    undefined,
  )
  if (make === undefined) bench.restart(pick('a', 'b'))
  else assert.notEqual(bench.act(make(), pick('a', 'a', 'b')).code, 'invalid')
}

function indexesOf({ queues }) {
  const numbers = (list) => [...(list ?? [])].map((item) => item.number)
  const ofQueue = (queue) => ({
    counts: [queue.bytes, queue.active, queue.waiting, queue.groups.wakeAt],
    lists: [queue.suspects, queue.delayed, queue.failed].map(numbers),
    ids: new Map([...queue.ids].map(([id, item]) => [id, item.number])),
    held: queue.held,
    upcoming: [...queue.upcoming].map((schedule) => schedule.id),
    next: [1, 2, 3].map((concurrency) => queue.groups.next(concurrency)?.turn),
    groups: [...queue.groups].map((group) => {
      const { size, level, recentStarts, line, others } = group
      return [size, level, recentStarts, numbers(line), new Set(numbers(others))]
    }),
  })
  return [{ ...queues.totals, observer: undefined }, Array.from(queues, ofQueue)]
}

function finish(task, isDone) {
  while (!isDone()) task.work()
  return task
}

const hashAt = (hash, index) => finish(hash, () => !hash.hasWork).at(index)

describe('the queues of two copies', function () {
  this.timeout(60_000)

  it('are equal if one was rebuilt from a snapshot at any point, and stay equal', async () => {
    const check = (numbers, storeBytes) => {
      const pick = (...choices) => choices[numbers.next().value % choices.length]
      const bench = new Bench({ storeBytes })
      const { copy } = bench
      const hash = new KeysHash(copy)
      for (let round = 0; round < 15; round++) {
        const bytes = encodeSnapshot(copy)
        const writer = new SnapshotWriter(copy, { keysPerTurn: 2, partBytes: 100 })
        const other = decodeSnapshot(bytes, bench.limitsOf) ?? assert.fail('cannot read')
        assert.deepEqual(indexesOf(other), indexesOf(copy))
        // Unlike the first, this copy gets the entries as the leader does, without the wire.
        bench.onEntry = (entry) => void other.apply(entry)
        for (let i = 0; i < 6; i++) step(bench, pick)
        assert.deepEqual(encodeSnapshot(other), encodeSnapshot(copy))
        assert.deepEqual(
          Buffer.concat(finish(writer, () => writer.isDone).parts),
          Buffer.from(bytes),
        )
        const { index } = copy.last
        assert.equal(hashAt(new KeysHash(other), index), hashAt(hash, index) ?? 'none')
      }
    }
    const numbers = fc.noShrink(fc.noBias(fc.iterator(fc.nat(), { minLength: Infinity })))
    await fc.assert(fc.property(numbers, fc.constantFrom(8_000, 1e6), check), {
      seed: 1,
      numRuns: 40,
    })
  })

  it('have different hashes if one byte of an item differs', () => {
    const [first, second] = [1, 2].map((byte) => {
      const bench = new Bench()
      bench.put(putOf('x', { value: Uint8Array.of(byte) }))
      return hashAt(new KeysHash(bench.copy), bench.copy.last.index)
    })
    assert.notEqual(first, second)
  })

  it('are read from the snapshot of the first release that has them', () => {
    const stored = readFileSync(new URL('fixtures/format-11.snapshot', import.meta.url))
    const copy = decodeSnapshot(stored) ?? assert.fail('cannot read')
    const { ids, groups, schedules } = copy.queues.get(path) ?? assert.fail('no queue')
    const states = [...ids.values()].map(({ id, state, error }) => [id, state, error].join())
    assert.deepEqual(states, ['x,active,', 'y,delayed,down', 'z,waiting,'])
    assert.deepEqual([ids.get('x')?.successor?.priority, schedules.get('s')?.next], [7, 100])
    assert.deepEqual([groups.get('h')?.starts, groups.get('h')?.rate?.perMs], [[5], 1_000])
    assert.deepEqual(Buffer.from(encodeSnapshot(copy)), stored)
  })

  it('are counted in the usage, and copied in a part of the state', () => {
    const bench = new Bench()
    bench.put(putOf('x'), putOf('y'))
    const { tree, queues } = bench.copy
    assert.deepEqual(atOnce(largestFolders(tree, queues)), [{ path, keys: 2, share: 1 }])
    const part = { keys: tree.list(), queues: queues.list() }
    const writer = new SnapshotWriter(bench.copy, { keysPerTurn: 1, partBytes: 1 }, part)
    const copy = decodeSnapshot(finish(writer, () => writer.isDone).parts)
    assert.equal(copy?.queues.get(path)?.waiting, 2)
  })

  it('are read from a damaged snapshot without an exception', () => {
    const bench = new Bench()
    bench.put(putOf('x', { group: 'g' }), putOf('y'))
    bench.claim(1, { rate: { count: 1, perMs: 5 } })
    const bytes = encodeSnapshot(bench.copy)
    let refused = 0
    for (let at = 0; at < bytes.length; at++) {
      const other = decodeSnapshot(bytes.with(at, bytes[at] ^ 1))
      if (other === undefined) refused++
      else
        for (const { handle } of other.sessions.alive())
          other.queues.endSession(handle, 0, () => true)
    }
    assert.ok(refused > 0)
  })
})
