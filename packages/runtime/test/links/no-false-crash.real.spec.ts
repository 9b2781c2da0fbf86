/**
 * Conditions that look like a crash but are not: a full backlog, and libp2p's limits or our own.
 * Evidence of a crash needs both a link that the other side closed and an address that refuses.
 */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import process from 'node:process'
import { type Address, parseAddress } from '@quorate/kernel'
import { initiateHandshake } from '../../src/auth/handshake.ts'
import { type Node, parseMultiaddr, startNode } from '../../src/libp2p/node.ts'
import { tcpTransport } from '../../src/libp2p/tcp-transport.ts'
import { streamsAt } from '../../src/libp2p/transport.ts'
import { frameProtocol } from '../../src/net/cluster-tag.ts'
import { closeDisk, freshDirectory, open, removeAll } from '../storage/support/directories.ts'
import { processTimeoutMs, until } from '../support/until.ts'
import { userKeyring } from '../support/user-keyring.ts'
import { closeAll, link, type Recorded, record, spawn } from '../support/world.ts'

/** The backlog that Node requests. The kernel may grant less. */
const backlog = 511

const maxPendingPerHost = 32

describe('no evidence of a crash', function () {
  this.timeout(processTimeoutMs)
  const sockets: Socket[] = []
  const nodes: Node[] = []

  /** Opens `size` connections, and returns a function that counts those the kernel has accepted. */
  function crowd(address: Address, size: number): () => number {
    const { host, port } = parseAddress(address) ?? assert.fail('an address')
    let accepted = 0
    for (let i = 0; i < size; i++) {
      const socket = connect({ host, port }, () => accepted++)
      socket.on('error', () => {})
      sockets.push(socket)
    }
    return () => accepted
  }

  afterEach(async () => {
    for (const socket of sockets.splice(0)) socket.destroy()
    for (const node of nodes.splice(0)) await node.stop()
    await closeAll()
    await removeAll()
  })

  it('is a stopped process whose backlog is full', async function () {
    if (process.platform !== 'linux') {
      console.log('      skipped: this test knows the backlog size on Linux only')
      return this.skip()
    }
    const [a, child] = [await record(), await spawn()]
    await link(a, child)
    child.process.kill('SIGSTOP')
    const granted = Math.min(backlog, Number(readFileSync('/proc/sys/net/core/somaxconn', 'utf8')))
    const accepted = crowd(child.address, granted + 100)
    await until('the backlog is full', () => accepted() > granted)
    assert.equal(await isRefused(a, child), false)
    assert.equal(accepted(), granted + 1, 'the kernel answers no further connection')
    assert.deepEqual(a.of('link-closed'), [])
  })

  it('is a link that the other side closed because of its stream limit per peer', async () => {
    const [a, b] = [await withKey(), await record()]
    await link(a.peer, b.ports)
    const node = await startNode({
      transport: tcpTransport,
      host: '127.0.0.1',
      port: 0,
      key: a.key,
    })
    nodes.push(node)
    const target = parseMultiaddr(streamsAt(tcpTransport, addressOf(b.ports.address)) ?? '')
    for (let i = 0; i < 2; i++) {
      const connection = await node.dial(target, new AbortController().signal)
      const stream = await connection.newStream([frameProtocol('test')])
      const [initiator, responder] = [a.peer.ports.id, b.ports.id]
      await initiateHandshake(stream, {
        cluster: 'test',
        keyring: await userKeyring('test'),
        initiator,
        responder,
      })
    }
    assert.equal((await a.peer.nth('link-closed')).by, 'remote', 'the first half of the evidence')
    assert.equal(b.ports.counters.inboundAborted, 1)
    assert.equal(await isRefused(a.peer, b.ports), false)
  })

  it('is a dial that is refused because all pending slots are taken', async () => {
    const [a, b] = [await record(), await record()]
    crowd(b.ports.address, maxPendingPerHost + 1)
    await until('a connection is refused', () => b.ports.counters.inboundTurnedAway > 0)
    a.ports.streams.connect(b.ports.id, b.ports.address)
    await a.nth('link-failed')
    assert.equal(await isRefused(a, b.ports), false)
  })
})

async function isRefused(by: Recorded, { id, address }: { id: string; address: Address }) {
  by.ports.streams.verify(id, address)
  return (await by.nth('verified')).refused
}

function addressOf(address: Address) {
  return parseAddress(address) ?? assert.fail('an address')
}

/** Starts a peer whose key the test knows, so that another node can use its identity. */
async function withKey() {
  const directory = freshDirectory()
  const disk = await open(directory)
  const key = disk.privateKey
  await closeDisk(disk)
  return { key, peer: await record({ storage: { directory } }) }
}
