import assert from 'node:assert/strict'
import { seededRandom } from '@quorate/kernel'
import { decodeFrame, encodeFrame, type Frame } from '../../src/wire/frame.ts'
import { Frame as WireFrame } from '../../src/wire/generated/frame.js'

const clusterId = '00112233445566778899aabbccddeeff'
const frame: Frame = {
  clusterId,
  bootCounter: 2,
  parts: [
    { kind: 'bootstrap', message: new Uint8Array([1]) },
    { kind: 'state', message: new Uint8Array(300) },
  ],
}

describe('frame', () => {
  it('round-trips with and without a cluster', () => {
    for (const written of [frame, { ...frame, clusterId: undefined }, { ...frame, parts: [] }]) {
      assert.deepEqual(decodeFrame(encodeFrame(written)), written)
    }
  })

  it('skips a component that this version does not know', () => {
    const wire = WireFrame.decode(encodeFrame(frame))
    wire.parts.push({ room: 99, message: new Uint8Array([7]) })
    assert.deepEqual(decodeFrame(WireFrame.encode(wire)), frame)
  })

  it('limits the number of membership messages, and keeps all others', () => {
    const messages = Array.from({ length: 1_000 }, (_, i) => new Uint8Array([i & 0xff]))
    const parts = messages.flatMap((message) => [
      { kind: 'membership', message } as const,
      { kind: 'state', message } as const,
    ])
    const read = decodeFrame(encodeFrame({ ...frame, parts }))?.parts ?? []
    assert.equal(read.filter(({ kind }) => kind === 'state').length, 1_000)
    assert.deepEqual(
      read.filter(({ kind }) => kind === 'membership').map(({ message }) => message),
      messages.slice(0, 128),
    )
  })

  it('refuses another version', () => {
    const wire = WireFrame.decode(encodeFrame(frame))
    assert.equal(decodeFrame(WireFrame.encode({ ...wire, version: 2 })), undefined)
  })

  it('never throws on random, truncated or changed bytes', () => {
    const random = seededRandom(11)
    const whole = encodeFrame(frame)
    let read = 0
    for (let i = 0; i < 20_000; i++) {
      const bytes = whole.slice(0, Math.floor(random.next() * (whole.length + 1)))
      for (let k = 0; k < i % 4 && bytes.length > 0; k++) {
        bytes[Math.floor(random.next() * bytes.length)] = Math.floor(random.next() * 256)
      }
      if (decodeFrame(bytes) !== undefined) read++
    }
    assert.ok(read > 0 && read < 20_000, 'the fuzzer reaches both outcomes')
  })
})
