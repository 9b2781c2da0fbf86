import assert from 'node:assert/strict'
import { type Connection, type Stream, StreamCloseEvent } from '@libp2p/interface'
import { zeroCounters } from '../../src/counters.ts'
import type { Transport } from '../../src/libp2p/transport.ts'
import { Link } from '../../src/links/link.ts'
import { until } from '../support/until.ts'

const peer = '12D3KooWKqeCXEqQ2pJHm6DyL1MQycqmsh6Pofhqd8mC7CpFWabc'

/** Fakes libp2p, to produce kinds of close that a test cannot get from the kernel. */
class FakeStream extends EventTarget {
  status = 'open'
  writeStatus = 'writable'
  writeBufferLength = 0
  readonly sent: Uint8Array[] = []
  streamId = 1
  /** Without a window, every write goes through `send`. */
  sendWindowCapacity = 0

  send(bytes: Uint8Array): boolean {
    if (this.writeStatus !== 'writable') throw new Error('Cannot write to a stream that is closed')
    this.sent.push(bytes)
    return true
  }

  end(status: string): void {
    this.status = status
    this.writeStatus = 'closed'
    this.dispatchEvent(new StreamCloseEvent())
  }
}

class FakeConnection extends EventTarget {
  status = 'open'
  remotePeer = peer
  maConn = {
    remoteAddr: '/ip4/127.0.0.1/tcp/7000',
    socket: { bytesRead: 0 },
    writeStatus: 'writable',
  }
  muxer = {
    ping: async () => {},
    maConn: {
      writeStatus: 'writable',
      handshake: { encrypt: () => assert.fail('the window is used up') },
    },
  }
  isAborted = false
  readonly stream = new FakeStream()

  async newStream(): Promise<FakeStream> {
    return this.stream
  }

  async close(): Promise<void> {
    this.status = 'closed'
  }

  abort(): void {
    this.isAborted = true
  }

  end(status: string, code?: string): void {
    this.status = status
    const error = code === undefined ? undefined : Object.assign(new Error(code), { code })
    this.dispatchEvent(new StreamCloseEvent(error !== undefined, error))
  }
}

async function openLink(over: Partial<Pick<Transport, 'showsCrash' | 'closeDiscards'>> = {}) {
  const connection = new FakeConnection()
  const reported: string[] = []
  const soon: (() => void)[] = []
  const link = new Link({
    peer,
    address: '127.0.0.1:7000',
    target: `/ip4/127.0.0.1/tcp/7000/p2p/${peer}`,
    transport: { showsCrash: true, closeDiscards: false, ...over },
    protocol: '/quorate/1/x',
    dial: async () => connection as unknown as Connection & { stream: Stream },
    authenticator: { ask: async () => ({ by: undefined, isMutual: true }), holds: () => true },
    soon: (callback) => soon.push(callback),
    clock: { now: () => 0 },
    counters: zeroCounters(),
    events: {
      opened: () => reported.push('opened'),
      failed: () => reported.push('failed'),
      closed: (_link, by) => reported.push(by),
    },
  })
  void link.dial()
  await until('the link is open', () => reported.length > 0)
  assert.deepEqual(reported.splice(0), ['opened'])
  const turn = () => {
    for (const callback of soon.splice(0)) callback()
  }
  return { link, connection, stream: connection.stream, reported, turn }
}

describe('link', () => {
  it('was ended by the other side: a FIN closed the connection', async () => {
    const { connection, stream, reported } = await openLink()
    connection.status = 'closed'
    stream.end('closed')
    connection.end('closed')
    assert.deepEqual(reported, ['remote'])
  })

  for (const code of ['ECONNRESET', 'EPIPE']) {
    it(`was ended by the other side: the socket failed with ${code}`, async () => {
      const { connection, stream, reported } = await openLink()
      connection.status = 'aborted'
      stream.end('closed')
      assert.deepEqual(reported, [], 'the error of the connection decides')
      connection.end('aborted', code)
      assert.deepEqual(reported, ['remote'])
    })
  }

  it('was ended by the other side: it reset the stream, or closed its half of it', async () => {
    const reset = await openLink()
    reset.stream.end('reset')
    assert.deepEqual(reset.reported, ['remote'])
    const half = await openLink()
    half.stream.dispatchEvent(new Event('remoteCloseWrite'))
    assert.deepEqual(half.reported, ['remote'])
    assert.equal(half.connection.isAborted, true, 'the connection is released')
  })

  for (const code of ['ETIMEDOUT', 'EHOSTUNREACH', 'ENETDOWN', 'ABORT_ERR']) {
    it(`was not ended by the other side: the socket failed with ${code}`, async () => {
      const { connection, stream, reported } = await openLink()
      connection.status = 'aborted'
      stream.end('closed')
      connection.end('aborted', code)
      assert.deepEqual(reported, ['local'])
    })
  }

  it('was not ended by the other side: the stream or connection was aborted locally', async () => {
    const aborted = await openLink()
    aborted.stream.end('aborted')
    assert.deepEqual(aborted.reported, ['local'])
    const lost = await openLink()
    lost.connection.end('aborted')
    assert.deepEqual(lost.reported, ['local'])
  })

  it('was not ended by the other side: the stream was closed locally first', async () => {
    const { stream, reported } = await openLink()
    stream.writeStatus = 'closing'
    stream.dispatchEvent(new Event('remoteCloseWrite'))
    assert.deepEqual(reported, ['local'])
  })

  it('never reports a remote close on a transport without crash evidence', async () => {
    const over = { showsCrash: false, closeDiscards: true }
    const closed = await openLink(over)
    closed.connection.status = 'closed'
    closed.stream.end('closed')
    const reset = await openLink(over)
    reset.stream.end('reset')
    const half = await openLink(over)
    half.stream.dispatchEvent(new Event('remoteCloseWrite'))
    const failed = await openLink(over)
    failed.connection.end('aborted', 'ECONNRESET')
    for (const { reported } of [closed, reset, half, failed]) assert.deepEqual(reported, ['local'])
  })

  it('reports its close once, with the first cause', async () => {
    const { link, connection, stream, reported } = await openLink()
    link.end()
    connection.end('closed')
    stream.end('reset')
    link.end()
    assert.deepEqual(reported, ['local'])
  })

  it('joins the frames of one iteration into one write, and flushes the rest on close', async () => {
    const { link, stream, turn } = await openLink()
    link.send(Uint8Array.of(1))
    link.send(Uint8Array.of(2, 3))
    assert.deepEqual(stream.sent, [])
    turn()
    assert.deepEqual(stream.sent, [Uint8Array.of(1, 1, 2, 2, 3)])
    link.send(Uint8Array.of(4))
    link.end()
    assert.deepEqual(stream.sent[1], Uint8Array.of(1, 4))
    turn()
    assert.equal(stream.sent.length, 2)
  })

  it('does not throw when the stream is already closing, although libp2p does', async () => {
    const { link, stream, reported, turn } = await openLink()
    stream.writeStatus = 'closing'
    link.send(Uint8Array.of(1))
    turn()
    assert.deepEqual(reported, [], 'its close event will report the cause')
    stream.end('reset')
    assert.deepEqual(reported, ['remote'])
  })

  it("counts libp2p's write buffer towards its limit", async () => {
    const { link, stream, reported } = await openLink()
    stream.writeBufferLength = 16 * 2 ** 20 - 10
    link.send(new Uint8Array(9))
    assert.deepEqual(reported, [])
    link.send(new Uint8Array(9))
    assert.deepEqual(reported, ['local'])
  })
})
