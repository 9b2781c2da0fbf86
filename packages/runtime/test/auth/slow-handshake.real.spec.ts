import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { type Address, parseAddress } from '@quorate/kernel'
import { until } from '../support/until.ts'
import { closeAll, record } from '../support/world.ts'

const cleanups: (() => void)[] = []

function dial(address: Address): Socket {
  const socket = connect(parseAddress(address) ?? assert.fail('an address')).on('error', () => {})
  cleanups.push(() => socket.destroy())
  return socket
}

/** A proxy that delays every read, as a process does that has to wait for a processor. */
async function slowRouteTo(address: Address, delayMs: number): Promise<Address> {
  const forward = (from: Socket, to: Socket) => {
    from.on('data', (chunk) => setTimeout(() => to.write(chunk), delayMs))
    from.on('close', () => to.destroy())
  }
  const server = createServer((client) => {
    const upstream = dial(address)
    forward(
      client.on('error', () => {}),
      upstream,
    )
    forward(upstream, client)
  })
  cleanups.push(() => server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `127.0.0.1:${(server.address() as AddressInfo).port}`
}

describe('a handshake that takes seconds', function () {
  this.timeout(30_000)

  afterEach(async () => {
    for (const cleanup of cleanups.splice(0)) cleanup()
    await closeAll()
  })

  it('opens a link and identifies a peer, while both sides make progress', async () => {
    const [a, b] = [await record(), await record()]
    const address = await slowRouteTo(b.ports.address, 300)
    a.ports.streams.connect(b.ports.id, address)
    a.ports.prober?.start(address, 1_000)
    await until('the dial is over', () => a.of('link-opened')[0] ?? a.of('link-failed')[0])
    assert.deepEqual(a.of('link-failed'), [])
    const probed = await until('the probe ends', () =>
      a.of('probed').find(({ result }) => result !== 'silent'),
    )
    assert.deepEqual(probed, { type: 'probed', address, result: 'peer', id: b.ports.id })
  })

  it('is ended when the other side stops in the middle of it', async () => {
    const b = await record()
    const socket = dial(b.ports.address).resume()
    socket.write('\x13/multistream/1.0.0\n\x07/noise\n')
    await until('the connection is closed', () => socket.destroyed)
  })

  it('gives its slot to a new connection when no other slot is free', async () => {
    const [a, b] = [await record(), await record()]
    const sockets = Array.from({ length: 32 }, () => dial(b.ports.address).resume())
    for (const socket of sockets) socket.write('\x13/multistream/1.0.0\n\x07/noise\n\x0f\xff')
    const trickle = setInterval(() => {
      for (const socket of sockets) socket.write('x')
    }, 100)
    cleanups.push(() => clearInterval(trickle))
    await until('all were accepted', () => sockets.every((socket) => socket.bytesRead > 0))
    while (a.of('link-opened').length === 0) {
      const failed = a.of('link-failed').length
      a.ports.streams.connect(b.ports.id, b.ports.address)
      await until('the dial is over', () => a.of('link-opened')[0] ?? a.of('link-failed')[failed])
    }
    await until('one has made room', () => sockets.some((socket) => socket.destroyed))
    assert.equal(sockets.filter((socket) => socket.destroyed).length, 1)
  })
})
