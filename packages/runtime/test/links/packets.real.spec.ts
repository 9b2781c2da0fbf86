import assert from 'node:assert/strict'
import { Socket } from 'node:net'
import { bytes, closeAll, link, record } from '../support/world.ts'

type Write = typeof Socket.prototype.write

describe('packets of a link', () => {
  const write: Write = Socket.prototype.write
  let lengths: number[] = []

  before(() => {
    Socket.prototype.write = function (this: Socket, ...given: Parameters<Write>) {
      lengths.push(given[0].length)
      return write.apply(this, given)
    } as Write
  })

  after(() => {
    Socket.prototype.write = write
  })

  afterEach(closeAll)

  it('are minimal: one for all frames of an iteration, and none in reply', async () => {
    const [a, b] = [await record(), await record()]
    await link(a, b.ports)
    // The first data of a stream is still answered.
    a.ports.streams.send(b.ports.id, bytes(1))
    await b.nth('frame')
    lengths = []
    for (let i = 0; i < 10; i++) a.ports.streams.send(b.ports.id, new Uint8Array(100))
    await b.nth('frame', 10)
    for (let i = 0; i < 10; i++) a.ports.streams.send(b.ports.id, new Uint8Array(100))
    await b.nth('frame', 20)
    assert.equal(lengths.length, 2, `writes of ${lengths} bytes`)
  })

  it('are written without creating events that have no listener', async () => {
    const [a, b] = [await record(), await record()]
    await link(a, b.ports)
    a.ports.streams.send(b.ports.id, bytes(1))
    await b.nth('frame')
    const Made = CustomEvent
    const types: string[] = []
    globalThis.CustomEvent = new Proxy(Made, {
      construct: (made, given) => {
        types.push(given[0])
        return Reflect.construct(made, given)
      },
    })
    try {
      a.ports.streams.send(b.ports.id, bytes(2))
      await b.nth('frame', 1)
    } finally {
      globalThis.CustomEvent = Made
    }
    assert.deepEqual(types, [])
  })

  it('arrive intact on both sides of the size at which the cipher changes', async () => {
    const [a, b] = [await record(), await record()]
    await link(a, b.ports)
    for (let i = 0; i < 64; i++) {
      const frame = new Uint8Array(1_150 + i).fill(i)
      a.ports.streams.send(b.ports.id, frame)
      assert.deepEqual((await b.nth('frame', i)).bytes, frame)
    }
  })

  it('are read without creating an error for each', async () => {
    const [a, b] = [await record(), await record()]
    await link(a, b.ports)
    const Made = RangeError
    const errors: unknown[] = []
    globalThis.RangeError = new Proxy(Made, {
      apply: (made, _this, given) => {
        errors.push(given[0])
        return made(...given)
      },
    })
    try {
      for (let i = 0; i < 5; i++) {
        a.ports.streams.send(b.ports.id, bytes(i))
        await b.nth('frame', i)
      }
    } finally {
      globalThis.RangeError = Made
    }
    assert.deepEqual(errors, [])
  })
})
