import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { type KeyList, KeyTable, type KeyValue } from '../../src/kv/key-table.ts'

const persistent = { owner: undefined, isContainer: false, ttlMs: undefined, expiresAt: undefined }

function keyOf(name: number, bytes: number, revision: number): KeyValue {
  const value = new Uint8Array(bytes)
  for (let i = 0; i < bytes; i++) value[i] = revision + i
  return { path: `/${name}`, value, version: 1, revision, ...persistent }
}

function all(list: KeyList): KeyValue[] {
  return Array.from({ length: list.length }, (_, position) => list.at(position))
}

function heldBytes(table: KeyTable): number {
  const buffers = new Set(all(table.list()).map(({ value }) => value.buffer))
  return [...buffers].reduce((sum, { byteLength }) => sum + byteLength, 0)
}

describe('the table of keys', () => {
  it('shares a large value with a frame that it fills, and copies it out of a larger one', () => {
    const table = new KeyTable()
    const frame = new Uint8Array(100_000).fill(7)
    const put = (bytes: number) => table.put({ ...keyOf(1, 0, 1), value: frame.subarray(-bytes) })
    assert.equal(put(99_900).buffer, frame.buffer)
    assert.equal(put(50_000).buffer.byteLength, 50_000)
  })

  it('is a map in creation order whose lists stay unchanged, over many pages', async () => {
    const step = fc.record({
      name: fc.nat(150),
      bytes: fc.constantFrom(undefined, 0, 1, 100, 456, 511, 512, 513),
      isCleaned: fc.boolean(),
    })
    const steps = fc.array(step, { minLength: 1_000, maxLength: 1_500 })
    const property = fc.property(steps, (steps) => {
      const table = new KeyTable()
      const model = new Map<string, KeyValue>()
      const lists: [KeyList, KeyValue[]][] = []
      for (const [i, { name, bytes, isCleaned }] of steps.entries()) {
        const key = keyOf(name, bytes ?? 0, i + 1)
        assert.deepEqual(table.get(key.path), model.get(key.path))
        if (bytes === undefined) {
          assert.deepEqual(table.remove(key.path), model.get(key.path))
          model.delete(key.path)
        } else {
          assert.deepEqual(table.put(key), key.value)
          model.set(key.path, key)
        }
        if (isCleaned) table.clean()
        if (i % 200 !== 0) continue
        lists.push([table.list(), [...model.values()]])
        lists.push([table.select(['/none', ...model.keys()]), [...model.values()]])
      }
      for (const [list, keys] of lists) assert.deepEqual(all(list), keys)
      const valueBytes = [...model.values()].reduce((sum, { value }) => sum + value.length, 0)
      assert.equal(table.valueBytes, valueBytes)
    })
    await fc.assert(property, { numRuns: 20, endOnFailure: true })
  })

  it('keeps every number of a key exactly', () => {
    const table = new KeyTable()
    const key = {
      ...keyOf(1, 3, Number.MAX_SAFE_INTEGER),
      ...{ version: 2 ** 31, owner: 2 ** 32, isContainer: true, ttlMs: 1, expiresAt: 2 ** 52 + 1 },
    }
    table.put(key)
    assert.deepEqual(table.get(key.path), key)
  })

  it('holds no page for a key that was written once, among many writes of another one', () => {
    const table = new KeyTable()
    for (let i = 0; i < 20_000; i++) {
      table.put(keyOf(i % 100 === 0 ? i : -1, 100, i))
      table.clean()
    }
    assert.ok(heldBytes(table) < 100_000, `${heldBytes(table)} bytes`)
  })

  it('moves no key while a few keys are rewritten in turn', () => {
    const table = new KeyTable()
    const written = new Map<string, Uint8Array>()
    for (let i = 0; i < 2_000; i++) {
      const key = keyOf(i % 64, 100, i)
      assert.equal(table.get(key.path)?.value.buffer, written.get(key.path)?.buffer)
      written.set(key.path, table.put(key))
      table.clean()
    }
  })

  it('frees sparse pages when most keys are removed, and retains no frame for a large value', () => {
    const table = new KeyTable()
    table.put({ ...keyOf(-1, 0, 1), value: new Uint8Array(2 ** 20).subarray(0, 600) })
    for (let i = 0; i < 20_000; i++) table.put(keyOf(i, 100, i))
    table.clean()
    for (let i = 0; i < 20_000; i++) if (i % 100 !== 0) table.remove(`/${i}`)
    const before = heldBytes(table)
    table.clean()
    assert.ok(heldBytes(table) > 0.9 * before, 'one change moves few keys')
    for (let i = 0; i < 100; i++) table.clean()
    assert.ok(heldBytes(table) < 100_000, `${heldBytes(table)} bytes`)
  })
})
