import assert from 'node:assert/strict'
import { integerBelow, seededRandom } from '@quorate/kernel'
import { NoiseMessageReader, withLength } from '../../src/libp2p/noise-messages.ts'

function read(chunks: readonly Uint8Array[]): Buffer[] {
  const messages: Buffer[] = []
  const reader = new NoiseMessageReader((message) => messages.push(Buffer.from(message)))
  for (const chunk of chunks) reader.push(chunk)
  return messages
}

const messageOf = (length: number) => Buffer.from(Array.from({ length }, (_, i) => i + length))

describe('Noise messages', () => {
  it('start with their length, high byte first', () => {
    assert.deepEqual([...withLength(new Uint8Array(258).fill(7)).subarray(0, 3)], [1, 2, 7])
  })

  it('are read whole, wherever the stream is split', () => {
    const messages = [17, 0, 256, 1].map(messageOf)
    const stream = Buffer.concat(messages.map(withLength))
    for (let at = 0; at <= stream.length; at++) {
      assert.deepEqual(read([stream.subarray(0, at), stream.subarray(at)]), messages)
    }
    assert.deepEqual(read([...stream].map((byte) => Uint8Array.of(byte))), messages)
  })

  it('are read whole up to the longest, from chunks of any size', () => {
    const random = seededRandom(5)
    const messages = [65_535, 16, 65_534, 1_200, 40_000].map(messageOf)
    const stream = Buffer.concat(messages.map(withLength))
    for (const most of [100, 5_000, 100_000]) {
      const chunks: Uint8Array[] = []
      for (let at = 0; at < stream.length; at += chunks.at(-1)?.length ?? 0) {
        chunks.push(stream.subarray(at, at + integerBelow(random, most)))
      }
      assert.deepEqual(read(chunks), messages)
    }
  })

  it('need no new buffer when they are split, and two readers never share one in use', () => {
    const [buffers, seen] = [new Set(), []]
    const readers = [1, 2].map(
      () =>
        new NoiseMessageReader((message) => {
          buffers.add(message.buffer)
          seen.push(Buffer.from(message))
        }),
    )
    const messages = [60_000, 50_001].map(messageOf)
    const streams = messages.map(withLength)
    for (let i = 0; i < 20; i++)
      for (const range of [[0, 100], [100]]) readers[0].push(streams[0].subarray(...range))
    assert.equal(buffers.size, 1)
    for (const range of [[0, 100], [100]])
      for (const i of [0, 1]) readers[i].push(streams[i].subarray(...range))
    assert.deepEqual(seen.slice(-2), messages)
  })

  it('are not delivered while a byte is missing', () => {
    assert.deepEqual(read([withLength(messageOf(20)).subarray(0, -1)]), [])
  })
})
