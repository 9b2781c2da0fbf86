import assert from 'node:assert/strict'
import {
  defaultLimits,
  mayAddData,
  type Operation,
  operationProblem,
  refusedPartOf,
  sizeOf,
  stepsOf,
  withOwnValues,
  writesValue,
} from '../../src/index.ts'
import { readOperation, wireOperation } from '../../src/wire/entry-codec.ts'
import { Operation as Wire } from '../../src/wire/generated/wire.js'

const value = Uint8Array.of(7, 8, 9).subarray(1)
const path = '/a'
const by = { epoch: 1, lease: 2, attachment: 3 }
const node = { path, value, version: 1, isContainer: false, ttlMs: undefined }
const content = { value, id: 'x', group: undefined, priority: 0 }
const item = { ...content, ifExists: 'replace-tried', time: 1, isDelayed: false } as const
const add = { type: 'add', path, delta: '1' } as const

/** A new kind does not compile without a sample. The bytes are a stored format. */
const samples: Record<Operation['type'], [Operation, hex: string, facts: unknown[]]> = {
  create: [
    { type: 'create', path, value, ephemeral: true },
    '0a0a0a022f61120208091801',
    [36, true, false],
  ],
  set: [{ type: 'set', path, value }, '12080a022f6112020809', [36, true, true]],
  put: [
    { type: 'put', path, value, lifetime: 'session' },
    '4a080a022f6112020809',
    [36, true, false],
  ],
  delete: [{ type: 'delete', path }, '1a040a022f61', [34, false, false]],
  add: [add, '32070a022f61120131', [34, true, true]],
  transaction: [
    { type: 'transaction', steps: [{ type: 'check-revision', path, revision: 5 }, add] },
    '22150a082a060a022f6110050a0932070a022f61120131',
    [68, true, true],
  ],
  queue: [
    { type: 'queue', path, action: { type: 'put', puts: [item], capacity: undefined, steps: [] } },
    '521612022f611a100a02080912017829000000000000f03f',
    [203, true, true],
  ],
  lease: [
    { type: 'lease', action: { type: 'create', by, path, value, sequential: false } },
    '3a120803120608011002180352022f615a020809',
    [68, true, true],
  ],
  restore: [
    { type: 'restore', wallMs: 1, nodes: [node], counters: [], deleted: [] },
    '420e0801120a0a022f61120208091801',
    [80, true, true],
  ],
}

describe('the table of operations', () => {
  for (const [type, [operation, hex, facts]] of Object.entries(samples)) {
    it(`encodes, decodes and describes ${type}`, () => {
      const bytes = Wire.encode(wireOperation(operation))
      assert.equal(Buffer.from(bytes).toString('hex'), hex)
      assert.deepEqual(readOperation(Wire.decode(new Uint8Array(bytes))), operation)
      assert.equal(operationProblem(operation, defaultLimits), undefined)
      const queries = [sizeOf, writesValue, mayAddData]
      assert.deepEqual(
        queries.map((query) => query(operation)),
        facts,
      )
      const own = withOwnValues(operation)
      assert.deepEqual(own, operation)
      for (const step of stepsOf(own)) {
        if ('value' in step) assert.equal(step.value.buffer.byteLength, value.length)
      }
    })
  }

  it('names the part of an operation that was refused', () => {
    const partOf = (type: Operation['type'], step?: number) =>
      refusedPartOf(samples[type][0], { code: 'key-exists', ...(step !== undefined && { step }) })
    assert.deepEqual(partOf('transaction', 0), { subject: path, compares: 'revision', index: 0 })
    assert.deepEqual(partOf('transaction'), { subject: 'the transaction', compares: 'version' })
    assert.deepEqual(partOf('restore', 0), { subject: path, compares: 'version' })
    assert.deepEqual(partOf('restore'), { subject: 'the restore', compares: 'version' })
    assert.deepEqual(partOf('lease'), { subject: path, compares: 'version' })
  })
})
