import assert from 'node:assert/strict'
import { connect, type Socket } from 'node:net'
import { multiaddr } from '@multiformats/multiaddr'
import { parseAddress } from '@quorate/kernel'
import { type Node, startNode } from '../../../src/libp2p/node.ts'
import { tcpTransport } from '../../../src/libp2p/tcp-transport.ts'
import { data, isReset, opening, pings, takeOver } from '../../support/raw-yamux.ts'
import { until } from '../../support/until.ts'
import { closeAll, record } from '../../support/world.ts'

const protocols = '\x13/multistream/1.0.0\n'
/** An unsupported protocol, which is answered with four bytes. */
const unknown = '\x02a\n'

describe('a client that writes raw yamux frames', () => {
  const nodes: Node[] = []

  afterEach(async () => {
    for (const node of nodes.splice(0)) await node.stop()
    await closeAll()
  })

  async function node(): Promise<Node> {
    const started = await startNode({ transport: tcpTransport, host: '127.0.0.1', port: 0 })
    nodes.push(started)
    return started
  }

  /** Writes the bytes to a node that accepts every connection, and collects its answers. */
  async function answersTo(bytes: Uint8Array) {
    const [a, b] = [await node(), await node()]
    const [address = assert.fail('it listens')] = b.libp2p.getMultiaddrs()
    const connection = await a.dial(address, new AbortController().signal)
    const heard: Uint8Array[] = []
    const write = takeOver(connection, (answer) => heard.push(answer))
    write(bytes)
    return { connection, heard, write }
  }

  it('gets answers to only a few of many pings, and is disconnected', async () => {
    const { connection, heard } = await answersTo(pings(1_000))
    await until('it is ended', () => connection.status !== 'open')
    assert.ok(heard.length < 16, `${heard.length} answers`)
  })

  it('gets answers to only a few of many requests on a stream, which is reset', async () => {
    const questions = data(1, protocols + unknown.repeat(70))
    const { heard } = await answersTo(Buffer.concat([opening(1), questions]))
    await until('it is ended', () => heard.some(isReset))
    assert.ok(heard.length < 20, `${heard.length} answers`)
  })

  it('gets no window updates for small writes while the window has space', async () => {
    const pieces = [...protocols.slice(0, -1)].map((piece) => data(1, piece))
    const { heard } = await answersTo(Buffer.concat([opening(1), ...pieces, pings(1)]))
    await until('the final ping is answered', () => heard.at(-1)?.[1] === 2)
    // Type and flags: the stream's acknowledgement, and the answer to the ping.
    assert.deepEqual(
      heard.map((frame) => `${frame[1]} ${frame[3]}`),
      ['1 2', '2 2'],
    )
  })

  it('is disconnected when it starts an oversized frame', async () => {
    const claim = Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 1, 255, 255, 255, 255)
    const { connection, write } = await answersTo(Buffer.concat([opening(1), claim]))
    let sent = 0
    await until('the connection is ended', () => {
      if (connection.status !== 'open') return true
      write(new Uint8Array(2 ** 18))
      sent += 2 ** 18
      return sent > 2 ** 26
    })
    assert.notEqual(connection.status, 'open')
  })

  it('cannot crash the process by exhausting the answer limit during its handshake', async () => {
    const { ports } = await record({ secret: 'unknown to the client' })
    const { host, port } = parseAddress(ports.address) ?? assert.fail('an address')
    const address = multiaddr(tcpTransport.multiaddr(host, port))
    // One of these counts exhausts the answer limit exactly as the handshake ends.
    for (let questions = 9; questions < 16; questions++) {
      let socket: Socket | undefined
      const dialled = (connection: object) => {
        socket = askFirst(connection as Dialled, questions)
      }
      const outsider = await startNode({ transport: tcpTransport, host, port: 0, dialled })
      nodes.push(outsider)
      const connection = await outsider.dial(address, AbortSignal.timeout(1_000)).catch(() => {})
      if (connection !== undefined) takeOver(connection)(new Uint8Array(12).fill(255))
      socket?.uncork()
      await until('the client is disconnected', () => socket?.destroyed)
    }
  })

  it('gets answers to only a few of many requests before the handshake', async () => {
    const { ports } = await record()
    const { host, port } = parseAddress(ports.address) ?? assert.fail('an address')
    let heard = 0
    let isOver = false
    const socket = connect({ host, port })
    socket.on('data', ({ length }) => {
      heard += length
    })
    socket.on('error', () => {})
    socket.on('close', () => {
      isOver = true
    })
    socket.write(protocols + unknown.repeat(200))
    await until('the client is disconnected', () => isOver)
    assert.ok(heard < 100, `${heard} bytes`)
  })
})

interface Dialled {
  readonly socket: Socket
  onData: (data: Uint8Array) => void
}

/**
 * Requests unsupported protocols before the handshake, and hides the answers from it. The
 * handshake's third and last write waits for `uncork`.
 */
function askFirst(connection: Dialled, questions: number): Socket {
  const { socket } = connection
  socket.write(protocols + unknown.repeat(questions))
  let unheard = protocols.length + 4 * questions
  const onData = connection.onData.bind(connection)
  connection.onData = (data) => {
    const skipped = Math.min(unheard, data.length)
    unheard -= skipped
    if (data.length > skipped) onData(data.subarray(skipped))
  }
  const write = socket.write.bind(socket)
  let pieces = 0
  socket.write = (piece: Uint8Array) => {
    if (++pieces === 3) socket.cork()
    return write(piece)
  }
  return socket
}
