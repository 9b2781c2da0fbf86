/** Invalid traffic that a non-peer may send to a peer's connection port, over TCP and QUIC. */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { integerBelow, type Random } from '@quorate/kernel'
import { openPorts } from '@quorate/runtime'
import { transport } from '@quorate/test-support/each-transport'
import { bytes } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { type Place, placeOf, randomBytes, send, variants } from './hostile-packets.ts'

interface HostileLinks {
  /** Sends random bytes and malformed handshakes. */
  readonly knock: (peer: Peer, random: Random) => Promise<void>
  /**
   * Opens connections that stay silent or stop during the handshake. Returns a function that closes
   * them.
   */
  readonly hang: (peers: readonly Peer[]) => Promise<() => void>
}

const overTcp: HostileLinks = {
  async knock({ address }, random) {
    const greeting = bytes('\x13/multistream/1.0.0\n')
    const noise = bytes('\x07/noise\n')
    for (let i = 0; i < 40; i++) {
      const noiseBytes = randomBytes(random, 1 + integerBelow(random, 4_000))
      const openings = [[], [greeting], [greeting, noise], [greeting, greeting, noise, noise]]
      const opening = openings[integerBelow(random, openings.length)] ?? []
      await say(placeOf(address), [...opening, noiseBytes], i % 3 === 0)
    }
  },

  async hang(peers) {
    const sockets = await Promise.all(
      peers.flatMap(({ address }) => {
        const { host, port } = placeOf(address)
        return Array.from({ length: 20 }, async (_, i) => {
          const socket = connect(port, host)
          socket.on('error', () => {})
          await connectedOrNot(socket)
          if (i % 2 === 0) socket.write(bytes('\x13/multistream/1.0.0'))
          return socket
        })
      }),
    )
    return () => {
      for (const socket of sockets) socket.destroy()
    }
  },
}

const overQuic: HostileLinks = {
  async knock(peer, random) {
    const [opening = new Uint8Array()] = await openingsTo([peer])
    const socket = createSocket('udp4')
    for (let i = 0; i < 40; i++) {
      const packet = randomBytes(random, 1 + integerBelow(random, 1_400))
      await send(socket, packet, linksOf(peer))
      for (const variant of variants(random, opening)) await send(socket, variant, linksOf(peer))
    }
    socket.close()
  },

  async hang(peers) {
    const openings = await openingsTo(peers)
    const sockets = peers.flatMap((peer) =>
      openings.map(async (opening) => {
        const socket = createSocket('udp4')
        const answered = once(socket, 'message')
        await send(socket, opening, linksOf(peer))
        await within('the handshake has begun', answered)
        return socket
      }),
    )
    const open = await Promise.all(sockets)
    return () => {
      for (const socket of open) socket.close()
    }
  },
}

export const hostileLinks = transport === 'quic' ? overQuic : overTcp

/** A client that connects too often is dropped, possibly before it sees the connection open. */
async function connectedOrNot(socket: Socket): Promise<void> {
  await new Promise<void>((resolve) => {
    socket.once('connect', () => resolve())
    socket.once('error', () => resolve())
  })
}

/** Writes to a connection and closes it with FIN or RST. Resolves when it is closed. */
async function say(
  { host, port }: Place,
  chunks: readonly Uint8Array[],
  reset: boolean,
): Promise<void> {
  const socket = connect(port, host)
  socket.on('error', () => {})
  socket.resume()
  const closed = new Promise((resolve) => socket.once('close', resolve))
  await connectedOrNot(socket)
  for (const chunk of chunks) socket.write(chunk)
  if (reset) socket.resetAndDestroy()
  else socket.end()
  await closed
}

/** The port on which the peer accepts QUIC connections. */
function linksOf({ address }: Peer): Place {
  const { host, port } = placeOf(address)
  return { host, port: port + 1 }
}

/**
 * Records the first packets of real connections to these peers, by dialling a socket that never
 * answers.
 */
async function openingsTo(peers: readonly Peer[]): Promise<Uint8Array[]> {
  const heard = new Map<string, Uint8Array>()
  const recorder = createSocket('udp4').bind(0, '127.0.0.1')
  await once(recorder, 'listening')
  // A connection's later packets, such as retransmissions and its close, open no new connection.
  recorder.on('message', (packet) => {
    const id = connectionIdOf(packet)
    if (!heard.has(id)) heard.set(id, Uint8Array.from(packet))
  })
  const ports = await openPorts({
    cluster: 'stranger',
    transport: 'quic',
    listen: { host: '127.0.0.1', port: 0 },
    discovery: { lan: false, seeds: [] },
  })
  ports.open(() => {})
  const address = `127.0.0.1:${recorder.address().port - 1}`
  for (const { id } of peers) ports.streams.connect(id, address)
  await until('all dials have begun', () => heard.size >= peers.length)
  await ports.close()
  recorder.close()
  return [...heard.values()]
}

/** The destination connection id in a QUIC long header, which follows its length at byte 5. */
function connectionIdOf(packet: Buffer): string {
  return packet.toString('hex', 6, 6 + packet.readUInt8(5))
}
