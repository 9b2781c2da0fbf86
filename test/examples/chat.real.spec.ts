import assert from 'node:assert/strict'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { io } from 'socket.io-client'
import { exampleStarter } from './example-process.ts'

describe('examples/chat', function () {
  this.timeout(120_000)
  const start = exampleStarter()
  const sockets = []

  afterEach(() => {
    for (const socket of sockets.splice(0)) socket.close()
  })

  async function connect(replica) {
    await replica.prints(/Listening on \S+\n/)
    const url = /Listening on (\S+)/.exec(replica.output)[1]
    const socket = io(url, { transports: ['websocket'], forceNew: true })
    sockets.push(socket)
    const lines = []
    socket.on('line', (line) => lines.push(line))
    await until('the client connects', () => socket.connected, 30_000)
    return { replica, url, socket, lines }
  }

  /** Each client says twenty lines, and each must get those of every client once and in order. */
  async function chat(clients) {
    const linesOf = (speaker) => Array.from({ length: 20 }, (_, i) => `${speaker}: ${i}`)
    for (const { lines } of clients) lines.length = 0
    for (const [speaker, { socket }] of clients.entries()) {
      for (const line of linesOf(speaker)) socket.emit('line', line)
    }
    for (const { lines } of clients) {
      await until('all lines arrive', () => lines.length >= 20 * clients.length, 30_000)
      for (const speaker of clients.keys()) {
        const heard = lines.filter((line) => line.startsWith(`${speaker}:`))
        assert.deepEqual(heard, linesOf(speaker))
      }
    }
  }

  it('goes on when the leader is killed, and when one replica is left', async () => {
    const launch = { program: 'examples/chat/src/main.ts', env: { CLUSTER: uniqueCluster('chat') } }
    const replicas = [1, 2, 3].map(() => start(launch))
    let clients = await Promise.all([...replicas, ...replicas].map(connect))
    assert.match(await (await fetch(clients[0].url)).text(), /<title>Chat/)
    for (const { socket } of clients) {
      const countsAll = async () => (await socket.emitWithAck('count')) === clients.length
      await until('each replica counts the clients of all', countsAll, 30_000)
    }
    await chat(clients)

    const isLeading = ({ output }) => output.match(/^(Not l|L)eading$/gm)?.at(-1) === 'Leading'
    const leader = await until('a replica leads', () => replicas.find(isLeading), 30_000)
    const [second, last] = replicas.filter((replica) => replica !== leader)
    for (const victim of [leader, second]) {
      victim.signal('SIGKILL')
      await victim.ends()
      clients = clients.filter(({ replica }) => replica !== victim)
      await chat(clients)
    }
    last.signal('SIGTERM')
    assert.deepEqual(await last.ends(), { code: null, signal: 'SIGTERM' }, last.output)
  })
})
