import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { encodeMessage, WireWriter } from '../../src/index.ts'

type Field =
  | { readonly kind: 'uint32' | 'uint64Number' | 'sint32' | 'double'; readonly value: number }
  | { readonly kind: 'bool'; readonly value: boolean }
  | { readonly kind: 'string'; readonly value: string }
  | { readonly kind: 'bytes'; readonly value: Uint8Array }
  | { readonly kind: 'message'; readonly value: readonly Field[] }

/** A reference encoder that follows the format and ignores speed. */
function expected(fields: readonly Field[]): number[] {
  return fields.flatMap(expectedOf)
}

function expectedOf({ kind, value }: Field): number[] {
  switch (kind) {
    case 'uint32':
    case 'uint64Number':
      return number(BigInt(value))
    case 'sint32':
      return number(BigInt(value) < 0n ? -2n * BigInt(value) - 1n : 2n * BigInt(value))
    case 'double':
      return [...new Uint8Array(new Float64Array([value]).buffer)]
    case 'bool':
      return [value ? 1 : 0]
    case 'string':
      return withLength([...new TextEncoder().encode(value)])
    case 'bytes':
      return withLength([...value])
    case 'message':
      return withLength(expected(value))
  }
}

function number(value: bigint): number[] {
  return value < 128n ? [Number(value)] : [Number(value % 128n) + 128, ...number(value / 128n)]
}

function withLength(bytes: number[]): number[] {
  return [...number(BigInt(bytes.length)), ...bytes]
}

function write(writer: WireWriter, fields: readonly Field[]): void {
  for (const { kind, value } of fields) {
    if (kind === 'message') {
      writer.fork()
      write(writer, value)
      writer.ldelim()
    } else (writer[kind] as (value: unknown) => WireWriter)(value)
  }
}

function encoded(writer: WireWriter, fields: readonly Field[]): Uint8Array {
  writer.begin()
  write(writer, fields)
  return writer.finish()
}

function assertBytes(bytes: Uint8Array, fields: readonly Field[]): void {
  assert.equal(Buffer.compare(bytes, Uint8Array.from(expected(fields))), 0)
}

function counting(length: number, first = 0): Uint8Array {
  return new Uint8Array(length).map((_, i) => (first + i) % 251)
}

/** A message that holds `inner` between two marks. */
function enclosing(inner: Uint8Array, mark: number, padding = 0): Field[] {
  const marked: Field = { kind: 'uint32', value: mark }
  const padded: Field = { kind: 'bytes', value: counting(padding) }
  return [marked, { kind: 'bytes', value: inner }, marked, padded]
}

const { message: fields } = fc.letrec<{ field: Field; message: readonly Field[] }>((tie) => ({
  message: fc.array(tie('field'), { maxLength: 8 }),
  field: fc.oneof(
    { depthSize: 'medium' },
    fc.record({ kind: fc.constant('uint32'), value: fc.nat(2 ** 32 - 1) }),
    fc.record({ kind: fc.constant('uint64Number'), value: fc.maxSafeNat() }),
    fc.record({ kind: fc.constant('sint32'), value: fc.integer() }),
    fc.record({ kind: fc.constant('double'), value: fc.double() }),
    fc.record({ kind: fc.constant('bool'), value: fc.boolean() }),
    fc.record({
      kind: fc.constant('string'),
      value: fc.string({ unit: 'binary', maxLength: 200 }),
    }),
    fc.record({ kind: fc.constant('bytes'), value: fc.uint8Array({ maxLength: 20_000 }) }),
    fc.record({ kind: fc.constant('message'), value: tie('message') }),
  ) as fc.Arbitrary<Field>,
}))

describe('the writer of messages', function () {
  this.timeout(30_000)

  it('matches the reference encoder, for any nesting and position in memory', async () => {
    const writer = new WireWriter()
    const written: [Uint8Array, readonly Field[]][] = []
    await fc.assert(
      fc.property(fields, (message) => {
        writer.begin()
        write(writer, message)
        written.push([writer.finish(), message])
        assert.deepEqual([...(written.at(-1)?.[0] ?? [])], expected(message))
      }),
      { numRuns: 500 },
    )
    // Later messages share the same memory and must not change earlier ones.
    for (const [bytes, message] of written.slice(0, 50)) {
      assert.deepEqual([...bytes], expected(message))
    }
  })

  it('puts long byte fields in their places, at any depth', async () => {
    const long = fc
      .tuple(fc.constantFrom(4_095, 4_096, 16_380, 40_000), fc.nat(255))
      .map(([length, first]): Field => ({ kind: 'bytes', value: counting(length, first) }))
    const short = fc.nat(150).map((length): Field => ({ kind: 'bytes', value: counting(length) }))
    const around = (inner: fc.Arbitrary<Field>) =>
      fc
        .array(fc.oneof(long, short, inner), { maxLength: 3 })
        .map((value): Field => ({ kind: 'message', value }))
    const writer = new WireWriter()
    await fc.assert(
      fc.property(around(around(around(short))), (message) => {
        assertBytes(encoded(writer, [message]), [message])
      }),
      { numRuns: 40 },
    )
  })

  it('nests a large message without a copy, and shares the result with an equal one', () => {
    const writer = new WireWriter()
    const entry = encoded(writer, enclosing(counting(50_000), 1))
    const nested = () => encoded(writer, enclosing(encoded(writer, enclosing(entry, 2)), 3))
    const [first, second] = [nested(), nested()]
    assert.equal(first.buffer, entry.buffer)
    assert.equal(second.buffer, entry.buffer)
    assert.notEqual(encoded(writer, enclosing(entry, 4)).buffer, entry.buffer)
  })

  it('never changes a message by nesting it, or a part of it, in others', async () => {
    const step = fc.record({
      source: fc.nat(),
      cut: fc.constantFrom(0, 0, 0, 1, 5),
      mark: fc.nat(1),
      padding: fc.constantFrom(0, 0, 400, 1_100),
    })
    const property = fc.property(fc.array(step, { minLength: 8, maxLength: 8 }), (steps) => {
      const writer = new WireWriter()
      const first = enclosing(counting(33_000), 0)
      const written: [Uint8Array, Field[]][] = [[encoded(writer, first), first]]
      for (const { source, cut, mark, padding } of steps) {
        const [bytes] = written[source % written.length] as [Uint8Array, Field[]]
        const inner = bytes.subarray(cut, bytes.length - cut)
        const wanted = enclosing(inner.slice(), mark, padding)
        written.push([encoded(writer, enclosing(inner, mark, padding)), wanted])
      }
      for (const [bytes, wanted] of written) assertBytes(bytes, wanted)
    })
    await fc.assert(property, { numRuns: 15 })
  })

  it('writes a lone surrogate as three bytes, which do not decode to a character', () => {
    const writer = new WireWriter()
    writer.begin()
    writer.string('\ud83d\ud83d\ude00')
    assert.deepEqual([...writer.finish()], [7, 0xed, 0xa0, 0xbd, 0xf0, 0x9f, 0x98, 0x80])
  })

  it('keeps no large message in memory for the small one after it', () => {
    const writer = new WireWriter()
    writer.begin()
    const large = writer.bytes(new Uint8Array(1_000_000)).finish()
    writer.begin()
    assert.notEqual(writer.uint32(1).finish().buffer, large.buffer)
  })

  it('discards a message that could not be written', () => {
    const codec = {
      encode: (message: string, writer: WireWriter) => {
        writer.fork().string(message)
        if (message === 'half') throw new Error('a field is missing')
        writer.ldelim()
      },
    }
    assert.throws(() => encodeMessage('half', codec as never))
    assert.deepEqual([...encodeMessage('a', codec as never)], [2, 1, 97])
  })
})
