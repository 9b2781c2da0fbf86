import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { WireReader, WireWriter } from '../../src/index.ts'

/** Each kind of value, with the type of a field that holds it. */
const value = fc.oneof(
  fc.record({ kind: fc.constant('uint32'), type: fc.constant(0), value: fc.nat(2 ** 32 - 1) }),
  fc.record({ kind: fc.constant('uint64Number'), type: fc.constant(0), value: fc.maxSafeNat() }),
  fc.record({
    kind: fc.constant('uint64'),
    type: fc.constant(0),
    value: fc.bigInt(0n, 2n ** 64n - 1n),
  }),
  fc.record({ kind: fc.constant('int32'), type: fc.constant(0), value: fc.nat(2 ** 31 - 1) }),
  fc.record({ kind: fc.constant('sint32'), type: fc.constant(0), value: fc.integer() }),
  fc.record({ kind: fc.constant('bool'), type: fc.constant(0), value: fc.boolean() }),
  fc.record({ kind: fc.constant('double'), type: fc.constant(1), value: fc.double() }),
  fc.record({
    kind: fc.constant('string'),
    type: fc.constant(2),
    value: fc.string({ unit: 'binary', maxLength: 200 }),
  }),
  fc.record({ kind: fc.constant('bytes'), type: fc.constant(2), value: fc.uint8Array() }),
)

type Value = typeof value extends fc.Arbitrary<infer T> ? T : never

function written(values: readonly Value[]): Uint8Array {
  const writer = new WireWriter()
  writer.begin()
  for (const { kind, value } of values) {
    ;(writer[kind as 'bool'] as (value: unknown) => WireWriter)(value)
  }
  return writer.finish()
}

const value64 = (value: number): Value => ({ kind: 'uint64Number', type: 0, value })

const read = (reader: WireReader, { kind }: Value) => reader[kind as 'bool']()

describe('the reader of messages', () => {
  it('reads or skips each written value, and stops at its end', async () => {
    await fc.assert(
      fc.property(fc.array(value), (values) => {
        const bytes = written(values)
        const reader = new WireReader(bytes)
        for (const each of values) assert.deepEqual(read(reader, each), each.value)
        assert.equal(reader.pos, bytes.length)
        const other = new WireReader(bytes)
        for (const { type } of values) other.skipType(type)
        assert.equal(other.pos, bytes.length)
      }),
      { numRuns: 500 },
    )
  })

  it('throws when a value extends past the end', async () => {
    await fc.assert(
      fc.property(value, fc.nat(), (each, cut) => {
        const bytes = written([each])
        const reader = new WireReader(bytes.subarray(0, cut % bytes.length))
        assert.throws(() => read(reader, each), RangeError)
      }),
      { numRuns: 500 },
    )
    assert.throws(() => new WireReader(new Uint8Array(20).fill(0xff)).uint64Number(), RangeError)
    assert.throws(() => new WireReader(new Uint8Array(20)).skipType(3), /type 3/)
  })

  it('does not truncate a number that is too large', () => {
    const minusOne = Uint8Array.of(...Array(9).fill(0xff), 1)
    // Truncated to 0, it would be the first enum value: a member that is alive.
    assert.throws(() => new WireReader(minusOne).int32(), RangeError)
    assert.throws(() => new WireReader(written([value64(2 ** 32)])).uint32(), RangeError)
    assert.ok(!Number.isSafeInteger(new WireReader(minusOne).uint64Number()))
  })

  it('reads invalid UTF-8 as U+FFFD, and keeps a byte order mark', () => {
    const text = (...bytes: number[]) =>
      new WireReader(Uint8Array.of(bytes.length, ...bytes)).string()
    assert.equal(text(0x61, 0xed, 0xa0, 0xbd), 'a\ufffd\ufffd\ufffd')
    assert.equal(text(0xc0, 0xaf), '\ufffd\ufffd')
    assert.equal(text(0xef, 0xbb, 0xbf, 0x61), '\ufeffa')
  })
})
