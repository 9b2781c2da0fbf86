/** The replies to ZooKeeper's monitoring commands. */
import assert from 'node:assert/strict'
import { opcodes } from '../src/index.ts'
import { Bench, create } from './support/bench.ts'

/** Sends the word to a gateway whose one client has created a node and watches it. */
function replyTo(word: string): string {
  const bench = new Bench()
  const client = bench.connect()
  client.request(opcodes.create, create('/a', 'x'))
  client.request(opcodes.getData, (out) => out.text('/a').bool(true))
  const socket = bench.open()
  let reply = ''
  socket.received.push = (bytes) => {
    reply += Buffer.from(bytes).toString()
  }
  socket.send(Buffer.from(word))
  assert.equal(socket.closed, 'finished')
  return reply
}

describe('a four-letter word', () => {
  it('says whether the gateway serves', () => {
    assert.deepEqual(['ruok', 'isro'].map(replyTo), ['imok', 'rw'])
  })

  it('reports the connections, the mode and the store', () => {
    const lines = 'Received: 2\nSent: 2\nConnections: 2\nOutstanding: 0\n'
    assert.match(
      replyTo('srvr'),
      new RegExp(`${lines}Zxid: 0x\\w+\nMode: leader\nNode count: 1\n$`),
    )
    assert.match(replyTo('mntr'), /zk_znode_count\t1\nzk_watch_count\t1\nzk_global_sessions\t1\n/)
  })
})

describe('the four-letter words of a busy gateway', () => {
  const figures = () => ({ host: '127.0.0.1', port: 2181, uptimeMs: 7, openFiles: 30 })

  /** One client has waited 30 ms for an ephemeral node, and 0 ms for a read that set a watch. */
  function busy(): Bench {
    const bench = new Bench({ figures })
    const client = bench.connect({ port: 4_321 })
    bench.hasQuorum = false
    client.request(opcodes.create, create('/a', 'x', 1))
    bench.now += 30
    bench.hasQuorum = true
    bench.input({ type: 'tick' })
    client.request(opcodes.getData, (out) => out.text('/a').bool(true))
    return bench
  }

  function ask(bench: Bench, word: string, isTrusted = true): string {
    const socket = bench.open({ isTrusted })
    let reply = ''
    socket.received.push = (bytes) => {
      reply += Buffer.from(bytes).toString()
    }
    socket.send(Buffer.from(word))
    return reply
  }

  function pairsOf(text: string, separator: string): Record<string, string> {
    const pairs = text
      .trimEnd()
      .split('\n')
      .map((line) => line.split(separator))
    assert.ok(
      pairs.every((pair) => pair.length === 2 && pair[1] !== ''),
      text,
    )
    return Object.fromEntries(pairs)
  }

  it("has the lines of stat in the order in which Datadog's check reads them", () => {
    const [head = '', rest = ''] = ask(busy(), 'stat').split('\n\n')
    assert.match(head, /\nClients:\n \/127.0.0.1:4321\[1\]\(queued=0,recved=2,sent=2\)\n/)
    const lines = pairsOf(rest, ': ')
    const names = ['Received', 'Sent', 'Connections', 'Outstanding', 'Zxid', 'Mode', 'Node count']
    assert.deepEqual(Object.keys(lines), ['Latency min/avg/max', ...names])
    assert.equal(lines['Latency min/avg/max'], '0/15.0000/30')
  })

  it('has in mntr what was measured, and omits the rest', () => {
    const mntr = pairsOf(ask(busy(), 'mntr'), '\t')
    const names = ['max_latency', 'ephemerals_count', 'uptime', 'open_file_descriptor_count']
    assert.deepEqual(
      names.map((name) => mntr[`zk_${name}`]),
      ['30', '1', '7', '30'],
    )
    assert.equal(mntr.zk_max_file_descriptor_count, undefined)
  })

  it('counts the followers that are alive, and those of them that are in sync', () => {
    const bench = busy()
    const counts = () => {
      const mntr = pairsOf(ask(bench, 'mntr'), '\t')
      return `${mntr.zk_followers} ${mntr.zk_synced_followers}`
    }
    bench.followers.set('a', 0).set('b', 0)
    assert.equal(counts(), '1 1')
    bench.followers.set('c', 100_000)
    assert.equal(counts(), '2 1')
  })

  it('answers conf, wchs, cons and dump', () => {
    const bench = busy()
    assert.equal(pairsOf(ask(bench, 'conf'), '=').clientPort, '2181')
    assert.equal(ask(bench, 'wchs'), '1 connections watching 1 paths\nTotal watches:1\n')
    assert.match(ask(bench, 'cons'), /sid=0x2,to=6000,minlat=0,avglat=15,maxlat=30\)/)
    assert.match(ask(bench, 'dump'), /Sessions\(1\):\n0x2\t6000ms\t1 ephemerals\n$/)
  })

  it('shows no client to an address that needs a credential', () => {
    const bench = busy()
    assert.match(ask(bench, 'stat', false), /Clients:\n\nLatency/)
    for (const word of ['cons', 'dump'])
      assert.match(ask(bench, word, false), /^\w+ is not executed/)
  })
})
