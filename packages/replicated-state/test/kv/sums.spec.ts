/** Additions that the log applies. */
import assert from 'node:assert/strict'
import type { Operation, Outcome } from '../../src/kv/operation.ts'
import { StateCopy } from '../../src/kv/state-copy.ts'
import type { Entry } from '../../src/log/entry.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { decodeEntry, encodeEntry } from '../../src/wire/entry-codec.ts'

const outcomesOf = (copy: StateCopy | undefined): Outcome[] => [
  ...(copy?.sessions.get(2)?.outcomes ?? []),
]

/** Applies the operations as they arrive over the wire. */
function after(...operations: readonly Operation[]): StateCopy {
  const copy = new StateCopy()
  const apply = (entry: Entry) =>
    copy.apply(decodeEntry(encodeEntry(entry))?.entry ?? assert.fail())
  const configuration = { foundingId: 'c', voters: ['a'], seats: 1, settings: new Uint8Array() }
  apply({ type: 'configuration', term: 0, configuration })
  apply({
    type: 'open-session',
    term: 1,
    session: { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 },
  })
  for (const [i, operation] of operations.entries()) {
    apply({
      type: 'operation',
      term: 1,
      session: 2,
      sequence: i + 1,
      acknowledged: 0,
      operation,
      time: 10 * i,
    })
  }
  return copy
}

const add = (delta: string, path = '/n'): Operation => ({ type: 'add', path, delta })

describe('an addition', () => {
  it('starts from 0, stores decimal text, and keeps the first time to live', () => {
    const { tree } = after({ type: 'add', path: '/n', delta: '5', ttlMs: 100 }, add('-7'))
    const { value, version, expiresAt } = tree.get('/n') ?? assert.fail()
    assert.deepEqual([String.fromCharCode(...value), version, expiresAt], ['-2', 2, 110])
  })

  it('reports its sum or its refusal, also through a snapshot', () => {
    const max = `${2n ** 63n - 1n}`
    const text: Operation = { type: 'set', path: '/text', value: Uint8Array.of(120) }
    const copy = after(text, add(max), add('1'), add('1', '/text'), add(`-${2n ** 64n - 1n}`))
    assert.deepEqual(outcomesOf(copy).slice(1), [
      { ok: true, revision: 2, steps: [{ version: 1, sum: max }] },
      { ok: false, error: { code: 'counter-overflow', sum: max } },
      { ok: false, error: { code: 'not-a-counter' } },
      { ok: true, revision: 3, steps: [{ version: 2, sum: `-${2n ** 63n}` }] },
    ])
    assert.deepEqual(
      outcomesOf(decodeSnapshot([encodeSnapshot(copy)], undefined)),
      outcomesOf(copy),
    )
  })
})
