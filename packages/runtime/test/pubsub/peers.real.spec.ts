import assert from 'node:assert/strict'
import type { Connection, Libp2p, Stream, StreamHandler, Topology } from '@libp2p/interface'
import { PubsubPeers } from '../../src/pubsub/peers.ts'

const peerId = { toString: () => 'b' }

class FakeStream extends EventTarget {
  isAborted = false
  abort(): void {
    this.isAborted = true
    this.end()
  }
  end(): void {
    this.dispatchEvent(new Event('close'))
  }
}

/** Records what gossipsub is offered and denied, with the rest of libp2p faked. */
class Bench {
  readonly calls: string[] = []
  readonly opened: FakeStream[] = []
  readonly peers: PubsubPeers
  readonly admitted = new Set<Connection>()
  offered: Connection | undefined
  /** Whether the other end refuses streams. */
  isRefusing = false
  readonly connection = {
    remotePeer: peerId,
    newStream: async () => {
      if (this.isRefusing) throw new Error('unsupported')
      const stream = new FakeStream()
      this.opened.push(stream)
      return stream
    },
  } as unknown as Connection
  #handler: StreamHandler | undefined

  constructor() {
    const libp2p = {
      handle: async (_: string, handler: StreamHandler) => {
        this.#handler = handler
      },
    }
    const isAdmitted = (connection: Connection) => this.admitted.has(connection)
    this.peers = new PubsubPeers(libp2p as unknown as Libp2p, isAdmitted)
    const { registrar } = this.peers
    const topology: Topology = {
      onConnect: (id, connection) => {
        this.calls.push(`connect ${id}`)
        this.offered = connection
      },
      onDisconnect: (id) => {
        this.calls.push(`disconnect ${id}`)
      },
    }
    void registrar.register('/meshsub/1.2.0', topology)
    void registrar.handle('/meshsub/1.2.0', (_, connection) => {
      this.calls.push('incoming')
      this.offered = connection
    })
  }

  /** The peer opens a stream to this one, on a connection of its own. */
  openInbound(isAdmitted = true): FakeStream {
    const stream = new FakeStream()
    const connection = { ...this.connection }
    if (isAdmitted) this.admitted.add(connection)
    void this.#handler?.(stream as unknown as Stream, connection)
    return stream
  }

  async open(): Promise<unknown> {
    return await this.offered?.newStream('/meshsub/1.2.0')
  }
}

describe('what gossipsub sees of the network', () => {
  it('is nothing while no peer subscribes', () => {
    const bench = new Bench()
    bench.peers.onLink('b', bench.connection)
    assert.ok(!bench.calls.includes('connect b'))
  })

  it('is every link while this peer subscribes, and none after it unsubscribes', () => {
    const bench = new Bench()
    bench.peers.listen(true)
    bench.peers.onLink('b', bench.connection)
    assert.deepEqual(bench.calls, ['connect b'])
    bench.peers.listen(false)
    assert.deepEqual(bench.calls, ['connect b', 'disconnect b'])
  })

  it('includes a peer that opened a stream to us, while that stream is open', async () => {
    const bench = new Bench()
    const stream = bench.openInbound()
    assert.deepEqual(bench.calls, ['incoming'])
    await assert.rejects(bench.open(), /no link/)
    bench.peers.onLink('b', bench.connection)
    assert.deepEqual(bench.calls, ['incoming', 'connect b'])
    await bench.open()
    assert.equal(bench.opened.length, 1)
    stream.end()
    assert.deepEqual(bench.calls.at(-1), 'disconnect b')
  })

  it('excludes a stream from a peer without a link to us', () => {
    const bench = new Bench()
    bench.peers.listen(true)
    bench.peers.onLink('b', bench.connection)
    bench.calls.length = 0
    assert.ok(bench.openInbound(false).isAborted)
    assert.deepEqual(bench.calls, [])
  })

  it('includes a peer that still has a stream to us after our link has closed', () => {
    const bench = new Bench()
    bench.peers.listen(true)
    bench.peers.onLink('b', bench.connection)
    const stream = bench.openInbound()
    bench.peers.onLinkClosed('b')
    assert.ok(!bench.calls.includes('disconnect b'))
    stream.end()
    assert.equal(bench.calls.at(-1), 'disconnect b')
  })

  it('is one stream per peer: a newer one ends the older one', async () => {
    const bench = new Bench()
    bench.peers.listen(true)
    bench.peers.onLink('b', bench.connection)
    await bench.open()
    await bench.open()
    assert.deepEqual(
      bench.opened.map(({ isAborted }) => isAborted),
      [true, false],
    )
    bench.peers.close()
  })
})
