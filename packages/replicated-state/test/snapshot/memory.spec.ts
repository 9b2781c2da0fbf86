/** What a state that was read from a snapshot keeps alive. */
import assert from 'node:assert/strict'
import { setTimeout as delay } from 'node:timers/promises'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { Stored } from '@quorate/kernel'
import { StateCopy } from '../../src/kv/state-copy.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { Bench, configuration } from '../support/harness.ts'
import { recordsOf, storedAfter } from '../support/stored-records.ts'

const mib = 2 ** 20

function held(sizes: readonly number[], count: number): { values: number; buffers: number } {
  const copy = new StateCopy()
  copy.apply({ type: 'configuration', term: 0, configuration })
  copy.apply({
    type: 'open-session',
    term: 0,
    session: { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 },
  })
  for (let i = 0; i < count; i++) {
    const value = new Uint8Array(sizes[i % sizes.length] as number)
    const path = `/key-${String(i).padStart(6, '0')}`
    const operation = { type: 'set', path, value } as const
    const sequence = i + 1
    copy.apply({ type: 'operation', term: 0, session: 2, sequence, acknowledged: i, operation })
  }
  const read = decodeSnapshot(encodeSnapshot(copy))
  assert.ok(read !== undefined)
  const buffers = new Set<ArrayBufferLike>()
  let values = 0
  for (const { value } of read.tree.keys()) {
    values += value.length
    buffers.add(value.buffer)
  }
  let bytes = 0
  for (const { byteLength } of buffers) bytes += byteLength
  return { values, buffers: bytes }
}

describe('memory of a state that was read from a snapshot', () => {
  for (const [name, sizes, count] of [
    ['a small value beside each of 1 MiB', [16, mib], 32],
    ['one in eight values is small', [16, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000], 8_000],
  ] as const) {
    it(`is about that of its values: ${name}`, () => {
      const { values, buffers } = held(sizes, count)
      assert.ok(buffers < 1.3 * values, `${buffers} bytes for ${values} of values`)
    })
  }

  it('does not include what storage held at start', async () => {
    setFlagsFromString('--expose-gc')
    const collect: () => void = runInNewContext('gc')
    let stored: Stored | undefined = storedAfter(recordsOf(new Bench('a')))
    const held = new WeakRef(stored)
    const restarted = new Bench('a', stored)
    stored = undefined
    // A weak reference keeps its target until the end of the job that read it.
    await delay(1)
    collect()
    assert.equal(held.deref(), undefined)
    assert.equal(restarted.state.log.last.index, 1)
  })
})
