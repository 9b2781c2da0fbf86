/** Entries that delete many keys are applied in slices, and still appear at once. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { Operation, Step } from '../../src/kv/operation.ts'
import { atOnce, sorted } from '../../src/kv/sliced.ts'
import { StateCopy } from '../../src/kv/state-copy.ts'
import type { Entry } from '../../src/log/entry.ts'
import { Store } from '../../src/log/store.ts'
import { defaultCompaction } from '../../src/options.ts'
import { Outbox } from '../../src/outbox.ts'
import { encodeKeys, encodeSnapshot } from '../../src/snapshot/snapshot.ts'

const value = Uint8Array.of(1)
const opening = (number: number): Entry => ({
  type: 'open-session',
  term: 1,
  session: { peer: 'a', boot: { counter: 1, nonce: 'n' }, number },
})
const ending: Entry = { type: 'end-session', term: 1, session: 1, isClosing: false }
const entryOf = (operation: Operation, sequence: number): Entry => ({
  type: 'operation',
  term: 1,
  session: 1,
  sequence,
  acknowledged: 0,
  operation,
})

const folders = ['/', '/a', '/b', '/a/a', '/a/b', '/b/a', '/b/b']

function readAll({ tree, sessions, last }: StateCopy): unknown {
  const { revision, sequence, size, bytes } = tree
  return {
    figures: [revision, sequence, size, bytes, sessions.size, last.index],
    keys: encodeKeys(tree.keys()),
    names: folders.map((path) => [tree.children(path), tree.countChildren(path), tree.get(path)]),
    entries: tree.entries('/', true).entries,
    totals: folders.map((path) => {
      assert.equal(tree.countBelow(path), walk(tree, path), `the count below ${path}`)
      return tree.countBelow(path)
    }),
  }
}

function walk(tree: StateCopy['tree'], path: string): number {
  return [...tree.childPaths(path)].reduce((sum, child) => sum + 1 + walk(tree, child), 0)
}

describe('an entry that is applied in slices', () => {
  const anyPath = fc
    .array(fc.constantFrom('a', 'b'), { minLength: 1, maxLength: 4 })
    .map((names) => `/${names.join('/')}`)
  const anyCreate = fc
    .tuple(
      anyPath,
      fc.constantFrom({}, { ephemeral: true }, { container: true }, { sequential: true }),
    )
    .map(
      ([path, kind]) =>
        ({ type: 'create', path, value, ephemeral: false, ...kind }) as Operation & Step,
    )
  const anyStep = fc.oneof(
    anyCreate,
    fc
      .constantFrom('/a', '/b', '/a/b')
      .map((path): Step => ({ type: 'delete', path, recursive: true })),
    anyPath.map((path): Step => ({ type: 'set', path, value: Uint8Array.of(2) })),
    fc.constant<Step>({ type: 'check', path: '/missing', version: 1 }),
  )
  const anyLast = fc.oneof(
    fc.constantFrom(ending, opening(2)),
    fc.array(anyStep, { minLength: 1, maxLength: 4 }),
  )

  it('is invisible until its last slice, and then equals one applied at once', async () => {
    let pauses = 0
    const property = fc.property(
      fc.array(anyCreate, { minLength: 8, maxLength: 30 }),
      anyLast,
      (creates, last) => {
        const [whole, sliced] = [new StateCopy(), new StateCopy()]
        for (const entry of [opening(1), ...creates.map((create, i) => entryOf(create, i + 1))]) {
          whole.apply(entry)
          sliced.apply(entry)
        }
        const entry =
          'type' in last ? last : entryOf({ type: 'transaction', steps: last }, creates.length + 1)
        const before = readAll(whole)
        const work = sliced.applyInSlices(entry, 1)
        let slice = work.next()
        for (; slice.done !== true; slice = work.next(), pauses++)
          assert.deepEqual(readAll(sliced), before)
        assert.deepEqual(slice.value, whole.apply(entry))
        assert.deepEqual(readAll(sliced), readAll(whole))
        assert.deepEqual(encodeSnapshot(sliced), encodeSnapshot(whole))
      },
    )
    await fc.assert(property, { seed: 1, numRuns: 200 })
    assert.ok(pauses > 500, `${pauses} pauses`)
  })

  it('sorts as the engine does', () => {
    const numbers = Array.from({ length: 5_001 }, (_, i) => (i * 7_919) % 1_009)
    const ascending = (a: number, b: number) => a - b
    assert.deepEqual(atOnce(sorted([...numbers], ascending)), numbers.toSorted(ascending))
  })
})

describe('a store whose committed entries delete many keys', () => {
  const keys = 1_000
  const deletion: Step = { type: 'delete', path: '/a', recursive: true }
  const refused: Operation = {
    type: 'transaction',
    steps: [deletion, { type: 'check', path: '/b', version: 1 }],
  }

  function storeWith(
    deletedKeysPerTurn: number,
    last: readonly Entry[],
    outbox = new Outbox(),
  ): Store {
    const compaction = { ...defaultCompaction, deletedKeysPerTurn }
    const options = {
      onSessionEvent: () => {},
      restored: undefined,
      isDurable: false,
      limitsOf: undefined,
    }
    const store = new Store({ ...options, outbox, compaction })
    store.append(opening(1))
    for (let i = 1; i <= keys; i++) {
      store.append(entryOf({ type: 'create', path: `/a/${i}`, value, ephemeral: true }, i))
    }
    for (const entry of last) store.append(entry)
    store.commitTo(store.log.last.index)
    return store
  }

  for (const [what, entry, left] of [
    ['the end of a session', ending, 0],
    ['a new session of the same peer', opening(2), 0],
    ['a recursive delete', entryOf(deletion, keys + 1), 0],
    ['a transaction that is refused after a recursive delete', entryOf(refused, keys + 1), keys],
  ] as const) {
    it(`spreads ${what} over many turns`, () => {
      const store = storeWith(100, [entry, { type: 'noop', term: 1 }])
      let turns = 0
      for (; store.appliedIndex === keys + 1; turns++, store.work()) {
        assert.equal(store.copy.tree.countChildren('/a'), keys)
        assert.ok(store.isWorking && !store.isWaiting)
      }
      assert.ok(turns >= 10, `${turns} turns`)
      store.work()
      assert.deepEqual([store.appliedIndex, store.isWorking], [store.commitIndex, false])
      assert.equal(store.copy.tree.size, left)
    })
  }

  it('forgets a paused entry when it is cleared for another cluster', () => {
    const outbox = new Outbox()
    const store = storeWith(100, [ending], outbox)
    const former = store.copy.tree
    outbox.take()
    store.clear()
    store.append(opening(7))
    store.commitTo(1)
    for (let turns = 0; turns < 100 && store.isWorking; turns++) store.work()
    assert.deepEqual([store.appliedIndex, store.copy.sessions.of('a')?.id.number], [1, 7])
    assert.equal(store.isWorking, false)
    assert.ok(!outbox.take().some(({ type }) => type === 'applied'), 'no change is reported')
    assert.equal(former.countChildren('/a'), keys)
  })

  it('pauses between entries that are large only together', () => {
    const store = storeWith(
      1_500,
      [1, 2, 3, 4].map((i) => entryOf(refused, keys + i)),
    )
    assert.equal(store.commitIndex - store.appliedIndex, 2)
    store.work()
    assert.equal(store.appliedIndex, store.commitIndex)
  })
})
