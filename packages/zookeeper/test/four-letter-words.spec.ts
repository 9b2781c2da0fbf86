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
