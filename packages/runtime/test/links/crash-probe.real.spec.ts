import assert from 'node:assert/strict'
import { createSocket } from 'node:dgram'
import { syncBuiltinESMExports } from 'node:module'
import { createServer } from 'node:net'
import os from 'node:os'
import { isRefused } from '../../src/links/crash-probe.ts'
import { processTimeoutMs, until } from '../support/until.ts'
import { closeAll, link, type Recorded, record, spawn } from '../support/world.ts'

async function verdict(of: Recorded, peer: string, address: string): Promise<boolean> {
  const before = of.of('verified').length
  of.ports.streams.verify(peer, address)
  const verified = await of.nth('verified', before)
  assert.deepEqual([verified.peer, verified.address], [peer, address])
  return verified.refused
}

describe('verify', function () {
  this.timeout(processTimeoutMs)

  afterEach(closeAll)

  it('is not refused by a running peer, and does not disturb it', async () => {
    const [a, b] = [await record(), await record()]
    assert.equal(await verdict(a, b.ports.id, b.ports.address), false)
    assert.deepEqual(b.inputs, [])
    await link(a, b.ports)
  })

  it('is not refused by a stopped process', async () => {
    const [a, child] = [await record(), await spawn()]
    child.process.kill('SIGSTOP')
    assert.equal(await verdict(a, child.id, child.address), false)
  })

  it('is refused where the process was killed', async () => {
    const [a, child] = [await record(), await spawn()]
    await link(a, child)
    child.process.kill('SIGKILL')
    await a.nth('link-closed')
    // The kernel closes one socket after the other.
    await until('both sockets refuse', () => child.ended() !== undefined)
    assert.equal(await verdict(a, child.id, child.address), true)
    assert.equal(a.ports.counters.refusals, 1)
  })

  it('is never refused with crash evidence off, and links then close as local', async () => {
    const [a, child] = [await record({ crashEvidence: false }), await spawn()]
    await link(a, child)
    child.process.kill('SIGKILL')
    assert.equal((await a.nth('link-closed')).by, 'local')
    await until('it is gone', () => child.ended() !== undefined)
    assert.equal(await verdict(a, child.id, child.address), false)
  })

  it('is refused on ::1, too', async () => {
    const listen = { host: '::1', port: 0 }
    const [a, b] = [await record({ listen }), await record({ listen })]
    assert.equal(await verdict(a, b.ports.id, b.ports.address), false)
    await b.ports.close()
    assert.equal(await verdict(a, b.ports.id, b.ports.address), true)
  })

  it('is not refused while a socket has the TCP or the UDP port', async () => {
    const [a, b] = [await record(), await record()]
    const { address } = b.ports
    const port = Number(address.split(':')[1])
    await b.ports.close()
    const server = createServer()
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
    assert.equal(await verdict(a, b.ports.id, address), false)
    await new Promise((resolve) => server.close(resolve))
    const socket = createSocket('udp4')
    await new Promise<void>((resolve) => socket.bind(port, '127.0.0.1', resolve))
    assert.equal(await verdict(a, b.ports.id, address), false)
    await new Promise<void>((resolve) => socket.close(resolve))
    assert.equal(await verdict(a, b.ports.id, address), true)
  })

  it('retries after a dropped connection, because the process may be dying', async () => {
    const [a, b] = [await record(), await record()]
    const { address } = b.ports
    const port = Number(address.split(':')[1])
    await b.ports.close()
    let accepted = 0
    const server = createServer((socket) => {
      // Alternate between a FIN and a RST, which may arrive before the `connect` event.
      if (accepted++ % 2 === 0) socket.destroy()
      else socket.resetAndDestroy()
    })
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
    assert.equal(await verdict(a, b.ports.id, address), false, 'it accepts every connection')
    assert.ok(accepted > 1 && accepted <= 8, `asked ${accepted} times`)
    server.once('connection', () => server.close())
    assert.equal(await verdict(a, b.ports.id, address), true, 'it is closed after the first one')
  })

  it('reads a drop that arrived while this process was stalled', async () => {
    const b = await record()
    const { address } = b.ports
    await b.ports.close()
    const server = createServer((socket) => {
      socket.destroy()
      server.close()
      // Stall for longer than a live listener must keep the connection.
      setImmediate(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50))
    })
    const port = Number(address.split(':')[1])
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
    assert.equal(await isRefused(address, processTimeoutMs), true)
  })

  it('proves nothing for an invalid address', async () => {
    const a = await record()
    for (const address of ['nowhere', 'localhost:1', '']) {
      assert.equal(await verdict(a, 'x', address), false)
    }
  })

  it('proves nothing if the interfaces cannot be listed', async () => {
    const { networkInterfaces } = os
    const a = await record()
    try {
      // As in a process that has no descriptor left.
      os.networkInterfaces = () => {
        throw new Error('EMFILE')
      }
      syncBuiltinESMExports()
      assert.equal(await verdict(a, 'x', '192.0.2.1:7400'), false)
    } finally {
      os.networkInterfaces = networkInterfaces
      syncBuiltinESMExports()
    }
  })

  it('is not refused while a socket has the UDP port on all addresses', async () => {
    const a = await record()
    const socket = createSocket('udp4')
    await new Promise<void>((resolve) => socket.bind(0, '0.0.0.0', resolve))
    const refused = await verdict(a, 'x', `127.0.0.1:${socket.address().port}`)
    socket.close()
    assert.equal(refused, false)
  })

  it('lets a peer start on a port that another peer is checking', async () => {
    const socket = createSocket('udp4')
    await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve))
    const { port } = socket.address()
    setTimeout(() => socket.close(), 100)
    const { ports } = await record({ listen: { host: '127.0.0.1', port } })
    assert.equal(ports.address, `127.0.0.1:${port}`)
  })

  it('answers each of many concurrent requests', async () => {
    const [a, b] = [await record(), await record()]
    for (let i = 0; i < 400; i++) a.ports.streams.verify(b.ports.id, b.ports.address)
    await a.nth('verified', 399)
    assert.ok(a.of('verified').every(({ refused }) => !refused))
  })
})
