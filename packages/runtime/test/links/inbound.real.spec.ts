import assert from 'node:assert/strict'
import { connect, type Socket } from 'node:net'
import type { Stream } from '@libp2p/interface'
import { type Address, integerBelow, parseAddress, seededRandom } from '@quorate/kernel'
import { initiateHandshake } from '../../src/auth/handshake.ts'
import { frameProtocol } from '../../src/net/cluster-tag.ts'
import { onEachTransport, type World } from '../support/each-transport.ts'
import { until } from '../support/until.ts'
import { userKeyring } from '../support/user-keyring.ts'
import { bytes, closeAll, link, type Recorded, record } from '../support/world.ts'

const protocol = frameProtocol('test')

function dialRaw(address: Address): Promise<Socket> {
  const { host, port } = parseAddress(address) ?? assert.fail('an address')
  return new Promise((resolve) => {
    const socket = connect({ host, port }, () => resolve(socket))
    // A client that is refused at once may never see the connection open.
    socket.on('error', () => resolve(socket))
  })
}

/** Starts a bare libp2p node that the test controls. */
async function outsiderTo(address: Address, world: World) {
  const node = await world.node()
  const dial = () => node.dial(world.target(address), new AbortController().signal)
  const id = node.libp2p.peerId.toString()
  const open = async () => {
    const connection = await dial()
    const stream = await connection.newStream([protocol])
    const responder = connection.remotePeer.toString()
    const keyring = await userKeyring('test')
    await initiateHandshake(stream, { cluster: 'test', keyring, initiator: id, responder })
    return stream
  }
  return { id, dial, open, stop: node.stop }
}

/**
 * Retries until the link opens, because other connections from this host may hold all its slots.
 */
async function linkAtLast(from: Recorded, to: { id: string; address: Address }): Promise<void> {
  while (from.of('link-opened').length === 0) {
    const failed = from.of('link-failed').length
    from.ports.streams.connect(to.id, to.address)
    await until('the dial is over', () => {
      return from.of('link-opened').length > 0 || from.of('link-failed').length > failed
    })
  }
}

describe('inbound over TCP', () => {
  afterEach(closeAll)

  it('survives random bytes on its port', async () => {
    const [a, b] = [await record(), await record()]
    const random = seededRandom(11)
    const sockets: Socket[] = []
    for (let i = 0; i < 40; i++) {
      const socket = await dialRaw(b.ports.address)
      sockets.push(socket)
      // Every second connection starts a libp2p handshake before the random bytes.
      if (i % 2 === 0) socket.write('\x13/multistream/1.0.0\n\x07/noise\n')
      socket.write(Uint8Array.from({ length: 700 }, () => integerBelow(random, 256)))
    }
    await linkAtLast(a, b.ports)
    a.ports.streams.send(b.ports.id, bytes(1))
    assert.deepEqual((await b.nth('frame')).bytes, bytes(1))
    assert.equal(b.inputs.length, 1)
    for (const socket of sockets) socket.destroy()
  })

  it('survives connections that are opened and say nothing, or vanish', async () => {
    const [a, b] = [await record(), await record()]
    const sockets = await Promise.all(Array.from({ length: 60 }, () => dialRaw(b.ports.address)))
    for (const socket of sockets.slice(0, 30)) socket.resetAndDestroy()
    await linkAtLast(a, b.ports)
    for (const socket of sockets) socket.destroy()
  })
})

onEachTransport('inbound', (world) => {
  const { record } = world
  const outsider = (address: Address) => outsiderTo(address, world)

  afterEach(closeAll)

  it('aborts a stream with invalid framing', async () => {
    const b = await record()
    const other = await outsider(b.ports.address)
    const stream = await other.open()
    stream.send(bytes(2, 1, 2))
    stream.send(new Uint8Array(10).fill(0xff))
    await until('the stream is cut off', () => stream.status !== 'open')
    assert.deepEqual(b.inputs, [{ type: 'frame', from: other.id, bytes: bytes(1, 2) }])
    assert.equal(b.ports.counters.inboundAborted, 1)
    await other.stop()
  })

  it('delivers no part of an incomplete frame', async () => {
    const b = await record()
    const other = await outsider(b.ports.address)
    const stream = await other.open()
    stream.send(bytes(1, 9, 100, 1, 2, 3))
    await b.nth('frame')
    await other.stop()
    await until('the stream is gone', () => stream.status !== 'open')
    assert.equal(b.inputs.length, 1)
  })

  it('keeps the newest two streams of a peer', async () => {
    const b = await record()
    const other = await outsider(b.ports.address)
    const streams: Stream[] = []
    for (let i = 0; i < 5; i++) streams.push(await other.open())
    await until('three were cut off', () => streams.slice(0, 3).every((s) => s.status !== 'open'))
    for (const [i, stream] of streams.slice(3).entries()) stream.send(bytes(1, i + 1))
    await b.nth('frame', 1)
    assert.equal(b.ports.counters.inboundAborted, 3)
    await other.stop()
  })

  it('has 32 slots for unauthenticated connections from one host, and refuses more', async () => {
    const b = await record()
    const other = await outsider(b.ports.address)
    // Over TCP most clients stay silent. A busy machine needs longer for 33 Noise handshakes than a
    // slot lasts, so the slots would never all be taken. QUIC has no connection without a handshake.
    const silent = world.transport.name === 'tcp' ? 56 : 0
    // The QUIC library itself refuses a burst of more than 16 handshakes.
    const dials = []
    while (dials.length < 60 - silent) {
      const length = Math.min(12, 60 - silent)
      dials.push(...Array.from({ length }, () => other.dial().catch(() => undefined)))
      await Promise.all(dials)
    }
    const connections = await Promise.all(dials)
    const sockets = await Promise.all(
      Array.from({ length: silent }, () => dialRaw(b.ports.address)),
    )
    await until('some are turned away', () => b.ports.counters.inboundTurnedAway > 0)
    await until('all are ended', () => connections.every((one) => one?.status !== 'open'))
    await until('the silent ones are ended', () => sockets.every((one) => one.destroyed))
    const { inboundTurnedAway, inboundIdle } = b.ports.counters
    assert.ok(inboundTurnedAway <= 60 - 32, `${inboundTurnedAway} turned away`)
    assert.ok(
      inboundIdle >= Math.min(32, dials.length),
      `${inboundIdle} were accepted and stayed idle`,
    )
    await other.stop()
  })

  it('ends connections on which no stream is opened', async () => {
    const b = await record()
    const other = await outsider(b.ports.address)
    const connection = await other.dial()
    await until('it is ended', () => connection.status !== 'open')
    assert.equal(b.ports.counters.inboundIdle, 1)
    await other.stop()
  })

  it('keeps reading with fewer window updates', async () => {
    const [a, b] = [await record(), await record()]
    await link(a, b.ports)
    for (let i = 0; i < 60; i++) {
      for (let j = 0; j < 10; j++) a.ports.streams.send(b.ports.id, new Uint8Array(10_007))
      await b.nth('frame', i * 10)
    }
    await b.nth('frame', 599)
  })
})
