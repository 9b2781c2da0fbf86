import assert from 'node:assert/strict'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { Socket } from 'node:net'
import type { Connection, Stream } from '@libp2p/interface'
import { integerBelow, seededRandom } from '@quorate/kernel'
import { type Node, startNode } from '../../../src/libp2p/node.ts'
import { takeOverReads, takeOverWrites } from '../../../src/libp2p/patches/socket-takeover.ts'
import { tcpTransport } from '../../../src/libp2p/tcp-transport.ts'
import { streamWindowBytes } from '../../../src/libp2p/transport.ts'
import { until } from '../../support/until.ts'
import { bytes, closeAll, link, record } from '../../support/world.ts'

interface End {
  readonly connection: Connection
  readonly stream: Stream
  readonly socket: Socket
}

const nodes: Node[] = []

function endOf(connection: Connection, stream: Stream): End {
  const { socket } = (connection as unknown as { maConn: { socket: Socket } }).maConn
  return { connection, stream, socket }
}

/** Opens a stream between two bare libp2p nodes. Neither end is taken over yet. */
async function openStream(): Promise<{ from: End; to: End }> {
  const start = () => startNode({ transport: tcpTransport, host: '127.0.0.1', port: 0 })
  const [a, b] = [await start(), await start()]
  nodes.push(a, b)
  let to: End | undefined
  await b.libp2p.handle('/test', (stream, connection) => {
    to = endOf(connection, stream)
  })
  const address = b.libp2p.getMultiaddrs()[0] ?? assert.fail('an address')
  const connection = await a.dial(address, new AbortController().signal)
  const from = endOf(connection, await connection.newStream(['/test']))
  const arrived = await until('the stream has arrived', () => to)
  await until('nothing is in flight', () => {
    const [near, far] = [from.socket, arrived.socket]
    return near.bytesWritten === far.bytesRead && far.bytesWritten === near.bytesRead
  })
  return { from, to: arrived }
}

function read({ connection, stream }: End) {
  const parts: Buffer[] = []
  const seen = { bytes: 0, undecryptable: 0 }
  takeOverReads(connection, stream, {
    onData: (data) => {
      parts.push(Buffer.from(data))
      seen.bytes += data.byteLength
    },
    onUndecryptable: () => seen.undecryptable++,
  })
  const expect = async (...sent: Uint8Array[]) => {
    const all = Buffer.concat(sent)
    await until('all bytes have arrived', () => seen.bytes >= all.length)
    assert.ok(Buffer.concat(parts).equals(all), 'the bytes are those that were sent')
  }
  return { seen, expect }
}

const writer = ({ connection, stream }: End) => takeOverWrites(connection, stream)

/** Returns what `act` writes to the socket, and keeps it from being sent. */
function withheld({ socket }: End, act: () => void): Buffer {
  const written: Uint8Array[] = []
  socket.write = (chunk: Uint8Array) => written.push(chunk) > 0
  act()
  Reflect.deleteProperty(socket, 'write')
  return Buffer.concat(written)
}

/** Sends bytes, and waits until the other end has read them. */
async function transmit(from: End, to: End, chunk: Uint8Array): Promise<void> {
  from.socket.write(chunk)
  await until('the bytes are read', () => to.socket.bytesRead === from.socket.bytesWritten)
}

describe('a socket that is taken over', () => {
  afterEach(async () => {
    await Promise.all(nodes.splice(0).map((node) => node.stop()))
    await closeAll()
  })

  it("carries short writes past libp2p's streams", async () => {
    const { from, to } = await openStream()
    const { expect } = read(to)
    let messages = 0
    to.stream.addEventListener('message', () => messages++)
    from.stream.send = () => assert.fail('libp2p was asked to write')
    const sent = [bytes(1), new Uint8Array(65_507).fill(2)]
    sent.forEach(writer(from))
    await expect(...sent)
    assert.equal(messages, 0)
  })

  it('keeps the order across a pause that fills the socket, and reports the end', async () => {
    const { from, to } = await openStream()
    const { seen, expect } = read(to)
    const write = writer(from)
    write(bytes(1))
    await expect(bytes(1))
    to.socket.pause()
    const held = Array.from({ length: 8 }, (_, i) => new Uint8Array(30_000).fill(i))
    held.forEach(write)
    await until('it is full', () => to.socket.readableLength >= to.socket.readableHighWaterMark)
    assert.equal(seen.bytes, 1)
    to.socket.resume()
    await expect(bytes(1), ...held)
    write(bytes(2))
    await expect(bytes(1), ...held, bytes(2))
    from.socket.end()
    await until('the end has arrived', () => to.socket.readableEnded)
  })

  it('writes what libp2p reads, and reads what libp2p writes, over several windows', async () => {
    const sent = Array.from({ length: 100 }, (_, i) => new Uint8Array(30_000).fill(i))
    const first = await openStream()
    const received: Uint8Array[] = []
    first.to.stream.addEventListener('message', ({ data }) => received.push(data.subarray()))
    sent.forEach(writer(first.from))
    await until(
      'all bytes have arrived',
      () => received.at(-1)?.at(-1) === 99 && Buffer.concat(received).length === 3e6,
    )
    assert.ok(Buffer.concat(received).equals(Buffer.concat(sent)))

    const second = await openStream()
    const { expect } = read(second.to)
    for (const chunk of sent) second.from.stream.send(chunk)
    await expect(...sent)
  })

  it('keeps short and long writes in order, between pings', async () => {
    const { from, to } = await openStream()
    const { muxer } = from.connection as unknown as { muxer: { ping: () => Promise<number> } }
    const [write, { expect }] = [writer(from), read(to)]
    const random = seededRandom(3)
    const lengths = [1, 100, 1_171, 1_172, 1_187, 1_188, 65_507, 65_508, 200_000]
    const sent: Uint8Array[] = []
    for (let i = 0; i < 150; i++) {
      const chunk = new Uint8Array(lengths[integerBelow(random, lengths.length)] ?? 0).fill(i)
      sent.push(chunk)
      write(chunk)
      if (i % 30 === 0) await muxer.ping()
    }
    await expect(...sent)
  })

  for (const [what, length, cut] of [
    ['half of a length', 10, 1],
    ['a part of a Noise message', 10, 20],
    ['a part of a yamux frame', 100_000, 2 + 65_535],
  ] as const) {
    it(`loses nothing that libp2p had buffered: unread data and ${what}`, async () => {
      const { from, to } = await openStream()
      const write = writer(from)
      const sent = [bytes(1, 2), new Uint8Array(length).fill(3), bytes(4)] as const
      write(sent[0])
      const rest = withheld(from, () => sent.slice(1).forEach(write))
      await transmit(from, to, rest.subarray(0, cut))
      const { expect } = read(to)
      from.socket.write(rest.subarray(cut))
      await expect(...sent)
    })
  }

  it('does not overtake unread data with a message that arrives at once', async () => {
    const { from, to } = await openStream()
    const write = writer(from)
    await transmit(
      from,
      to,
      withheld(from, () => write(bytes(1))),
    )
    const { expect } = read(to)
    to.socket.emit(
      'data',
      withheld(from, () => write(bytes(2))),
    )
    await expect(bytes(1, 2))
  })

  it('reads messages that arrive joined, or split at every byte', async () => {
    const { from, to } = await openStream()
    const [write, { expect }] = [writer(from), read(to)]
    const sent = [bytes(1), bytes(2, 3), bytes(4)]
    const encrypted = () => withheld(from, () => sent.forEach(write))
    to.socket.emit('data', encrypted())
    for (const byte of encrypted()) to.socket.emit('data', Buffer.of(byte))
    await expect(...sent, ...sent)
  })

  it('writes at most one window to a side that does not read, and the rest later', async () => {
    const { from, to } = await openStream()
    const [write, { expect }] = [writer(from), read(to)]
    to.socket.pause()
    const sent = Array.from({ length: 300 }, (_, i) => new Uint8Array(10_000).fill(i))
    sent.forEach(write)
    assert.ok(from.stream.writeBufferLength >= 3e6 - streamWindowBytes)
    to.socket.resume()
    await expect(...sent)
  })

  it('queues writes in the stream while the socket is full, and keeps their order', async () => {
    const { from, to } = await openStream()
    const [write, { expect }] = [writer(from), read(to)]
    from.socket.cork()
    const sent = Array.from({ length: 50 }, (_, i) => new Uint8Array(10_000).fill(i))
    sent.forEach(write)
    assert.ok(from.socket.writableLength <= from.socket.writableHighWaterMark + 2 * 10_030)
    assert.ok(from.stream.writeBufferLength > 0)
    from.socket.once('drain', () => write(bytes(1)))
    from.socket.uncork()
    await expect(...sent, bytes(1))
  })

  it('ends a connection whose sender ignores the window', async () => {
    const { from, to } = await openStream()
    const { seen } = read(to)
    Object.assign(to.stream, { recvWindowCapacity: 2 })
    writer(from)(bytes(1, 2, 3))
    await until('the connection has ended', () => to.connection.status !== 'open')
    assert.equal(seen.bytes, 0)
  })

  for (const [what, damage] of Object.entries({
    changed: (message: Buffer) => message.map((byte, i) => (i === 5 ? byte ^ 1 : byte)),
    'shorter than a tag': () => bytes(0, 1, 0),
    empty: () => bytes(0, 0),
  })) {
    it(`reports a message that is ${what} once, reads no further, and aborts`, async () => {
      for (const length of [10, 2_000]) {
        const { from, to } = await openStream()
        const [write, { seen }] = [writer(from), read(to)]
        const next = () => withheld(from, () => write(new Uint8Array(length)))
        from.socket.write(Buffer.concat([next(), damage(next()), next()]))
        await until('the sender sees the end', () => from.connection.status !== 'open')
        assert.deepEqual(seen, { bytes: length, undecryptable: 1 })
        assert.equal(to.connection.status, 'aborted')
      }
    })
  }

  it('refuses a write after the stream has closed', async () => {
    const { from } = await openStream()
    const write = writer(from)
    await from.stream.close()
    assert.throws(() => write(bytes(1)), /Cannot write/)
  })

  describe('under a link', () => {
    /** Opens a link that has carried a frame. Returns the sockets of its two ends. */
    async function openLink() {
      const [a, b] = [await record(), await record()]
      const sockets: Record<string, Socket> = {}
      const channels = ['net.client.socket', 'net.server.socket']
      const note = (message: unknown, name: string | symbol) => {
        sockets[String(name)] ??= (message as { socket: Socket }).socket
      }
      for (const name of channels) subscribe(name, note)
      await link(a, b.ports)
      for (const name of channels) unsubscribe(name, note)
      a.ports.streams.send(b.ports.id, bytes(1))
      await b.nth('frame')
      const [outbound, inbound] = channels.map((name) => sockets[name]) as [Socket, Socket]
      return { a, b, outbound, inbound }
    }

    for (const [packet, end] of [
      ['FIN', 'destroy'],
      ['RST', 'resetAndDestroy'],
    ] as const) {
      it(`still shows a ${packet} as a close by the other side`, async () => {
        const { a, inbound } = await openLink()
        inbound[end]()
        assert.equal((await a.nth('link-closed')).by, 'remote')
      })
    }

    it('counts a message that cannot be decrypted, and the link opens again', async () => {
      const { a, b, outbound } = await openLink()
      outbound.write(Uint8Array.of(0, 30, ...new Uint8Array(30)))
      await a.nth('link-closed')
      assert.equal(b.ports.counters.inboundAborted, 1)
      await link(a, b.ports)
      a.ports.streams.send(b.ports.id, bytes(2))
      assert.deepEqual((await b.nth('frame', 1)).bytes, bytes(2))
    })
  })
})
