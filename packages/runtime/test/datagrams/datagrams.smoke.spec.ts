import assert from 'node:assert/strict'
import { createSocket } from 'node:dgram'
import { integerBelow, parseAddress, seededRandom } from '@quorate/kernel'
import { skipOn } from '@quorate/kernel/skip-on'
import { encryptionOverheadBytes } from '../../src/auth/encryption.ts'
import { until } from '../support/until.ts'
import { bytes, closeAll, record } from '../support/world.ts'

/** Sends raw packets from a socket that is not a peer. */
async function sendRaw(address: string, packets: readonly Uint8Array[]): Promise<void> {
  const { host, port } = parseAddress(address) ?? assert.fail('an address')
  const socket = createSocket('udp4')
  for (const packet of packets) {
    await new Promise((resolve) => socket.send(packet, port, host, resolve))
  }
  socket.close()
}

describe('datagrams', () => {
  afterEach(closeAll)

  it('arrive whole, with the address of their sender', async () => {
    const [a, b] = [await record(), await record()]
    const longest = new Uint8Array(1_350).fill(7)
    a.ports.datagrams.send(b.ports.address, bytes(1, 2, 3))
    a.ports.datagrams.send(b.ports.address, longest)
    await b.nth('datagram', 1)
    const from = a.ports.address
    assert.deepEqual(b.inputs, [
      { type: 'datagram', from, bytes: bytes(1, 2, 3) },
      { type: 'datagram', from, bytes: longest },
    ])
    // A Buffer would share its memory on slice.
    assert.equal(Object.getPrototypeOf(b.of('datagram')[0]?.bytes), Uint8Array.prototype)
    assert.equal(a.ports.counters.datagramsOut, 2)
    assert.equal(b.ports.counters.datagramBytesIn, 1_353 + 2 * encryptionOverheadBytes)
  })

  it('cross between addresses of 127.0.0.0/8', async function () {
    skipOn(this, { darwin: 'its loopback interface has only 127.0.0.1' })
    const a = await record()
    const b = await record({ listen: { host: '127.0.0.2', port: 0 } })
    a.ports.datagrams.send(b.ports.address, bytes(1, 2))
    assert.equal((await b.nth('datagram')).from, a.ports.address)
  })

  it('cross between ports of ::1', async () => {
    const listen = { host: '::1', port: 0 }
    const [a, b] = [await record({ listen }), await record({ listen })]
    a.ports.datagrams.send(b.ports.address, bytes(1, 2))
    assert.equal((await b.nth('datagram')).from, a.ports.address)
  })

  it('that are too long fail an assertion before anything is sent', async () => {
    const a = await record()
    assert.throws(() => a.ports.datagrams.send(a.ports.address, new Uint8Array(1_351)), {
      code: 'ERR_QUORATE_INVARIANT',
    })
    assert.equal(a.ports.counters.datagramsOut, 0)
  })

  it('to a closed, invalid or other-family address never throw, and errors are counted', async () => {
    const a = await record()
    for (const address of ['nonsense', 'localhost:7000', '[::1]:7000', '127.0.0.1:0', '']) {
      a.ports.datagrams.send(address, bytes(1, 2))
    }
    assert.equal(a.ports.counters.datagramSendErrors, 5)
    const gone = await record()
    await gone.ports.close()
    a.ports.datagrams.send(gone.ports.address, bytes(1, 2))
    // The socket still works.
    a.ports.datagrams.send(a.ports.address, bytes(3, 4))
    assert.deepEqual((await a.nth('datagram')).bytes, bytes(3, 4))
  })

  it('that are too short or too long are dropped and counted', async () => {
    const a = await record()
    await sendRaw(a.ports.address, [bytes(), bytes(0), new Uint8Array(1_401)])
    a.ports.datagrams.send(a.ports.address, bytes(1, 2))
    assert.deepEqual((await a.nth('datagram')).bytes, bytes(1, 2))
    assert.equal(a.of('datagram').length, 1)
    assert.equal(a.ports.counters.datagramsDropped, 3)
  })

  it('of random bytes are dropped unless they are encrypted, and cause one warning', async () => {
    const warnings = []
    const a = await record({ warn: ({ error }) => warnings.push(error.message) })
    const random = seededRandom(3)
    const packets = Array.from({ length: 100 }, () =>
      Uint8Array.from({ length: 2 + integerBelow(random, 1_300) }, () => integerBelow(random, 256)),
    )
    // A packet with the version byte first would be treated as encrypted.
    for (const packet of packets) packet[0] = 8
    await sendRaw(a.ports.address, packets)
    await until('all arrived', () => a.ports.counters.datagramsMismatched === packets.length)
    assert.deepEqual(a.inputs, [])
    assert.match(warnings.join('\n'), /^a datagram from \S+ is not encrypted[^\n]*$/)
  })

  it("forged with a known sender's salt are rate-limited, while real ones and replies arrive", async () => {
    const secret = 'the secret of this cluster'
    const [a, b, c] = [await record({ secret }), await record({ secret }), await record({ secret })]
    b.ports.datagrams.send(a.ports.address, bytes(1, 2))
    await a.nth('datagram')
    const socket = createSocket('udp4')
    await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve))
    const overheard = new Promise<Uint8Array>((resolve) => socket.once('message', resolve))
    b.ports.datagrams.send(`127.0.0.1:${socket.address().port}`, bytes(1, 2))
    const forged = Uint8Array.from(await overheard)
    socket.close()
    forged.fill(0, 21)
    const { counters } = a.ports
    await until('the rate limit is reached', async () => {
      await sendRaw(a.ports.address, Array(200).fill(forged))
      return counters.datagramsUntried > 0
    })
    assert.ok(counters.datagramsUnopened >= 400, `${counters.datagramsUnopened} were tried`)
    b.ports.datagrams.send(a.ports.address, bytes(3, 4))
    assert.deepEqual((await a.nth('datagram', 1)).bytes, bytes(3, 4))
    a.ports.datagrams.send(c.ports.address, bytes(5, 6))
    await c.nth('datagram')
    await sendRaw(a.ports.address, Array(200).fill(forged))
    c.ports.datagrams.send(a.ports.address, bytes(7, 8))
    assert.deepEqual((await a.nth('datagram', 2)).bytes, bytes(7, 8))
  })

  it('that arrive while the event loop is blocked are not lost', async () => {
    const a = await record()
    // More than the default receive buffer of Linux holds.
    const count = 400
    for (let i = 0; i < count; i++) {
      a.ports.datagrams.send(a.ports.address, new Uint8Array(100).fill(i & 0x0f))
    }
    const until200 = performance.now() + 50
    while (performance.now() < until200);
    await until('all arrived', () => a.of('datagram').length === count)
  })

  it('are neither sent nor delivered after close', async () => {
    const [a, b] = [await record(), await record()]
    b.ports.datagrams.send(a.ports.address, bytes(1, 2))
    await a.ports.close()
    a.ports.datagrams.send(b.ports.address, bytes(1, 2))
    b.ports.datagrams.send(b.ports.address, bytes(3, 4))
    assert.deepEqual((await b.nth('datagram')).bytes, bytes(3, 4))
    assert.equal(b.of('datagram').length, 1)
    assert.deepEqual(a.inputs, [])
  })
})
