/** The ZooKeeper gateway and the Socket.IO adapter, through their clients. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createAdapter } from 'quorate/socket.io'
import { serveZooKeeper } from 'quorate/zookeeper'
import { each, type Scenario, type Stage, times, until } from '../scenario.ts'
import { connectZooKeeper, opcodes } from '../zookeeper-client.ts'

async function gateway({ peer, n, id, step, prepare }: Stage) {
  const path = (i: number) => `/${id}/${i}`
  let served: Awaited<ReturnType<typeof serveZooKeeper>> | undefined
  let client: Awaited<ReturnType<typeof connectZooKeeper>> | undefined
  await prepare(async () => {
    served = await serveZooKeeper(peer, { listen: '127.0.0.1:0' })
    client = await connectZooKeeper(served.address)
    await client.create(`/${id}`, '')
  })
  await step('create', 10, () => each(n, (i) => client.create(path(i), 'x'.repeat(100))))
  await step('getData, with a watch', 10, () =>
    each(n, (i) => client.call(opcodes.getData, path(i), true)),
  )
  await step('20 getChildren', 10, () =>
    each(20, () => client.call(opcodes.getChildren, `/${id}`, false), 1),
  )
  await step('1,000 exists', 1, () =>
    each(1_000, () => client.call(opcodes.exists, `/${id}`, false)),
  )
  await step('delete', 10, () => each(n, (i) => client.call(opcodes.delete, path(i), -1)))
  client?.close()
  await served?.close()
}

async function socketIo({ peer, n, require, step, prepare }: Stage) {
  const server = createServer().listen(0, '127.0.0.1')
  const io = new (require('socket.io').Server)(server, { adapter: createAdapter(peer) })
  await once(server, 'listening')
  await prepare({ all: () => until(async () => (await io.sockets.adapter.serverCount()) === 3) })
  const options = { transports: ['websocket'], forceNew: true }
  const connect = () =>
    require('socket.io-client')(`ws://127.0.0.1:${server.address().port}`, options)
  let clients = []
  let got = 0
  await prepare({
    other() {
      clients = times(n, () => connect().on('line', () => got++))
      return until(() => io.sockets.sockets.size === n)
    },
  })
  await step('100 broadcasts', 10, {
    app: () => times(100, () => io.emit('line', 'x'.repeat(200))),
    other: () => until(() => got === 100 * n),
  })
  await step('20 fetchSockets', 10, () => each(20, () => io.fetchSockets(), 1))
  await step('an event for each socket', 10, {
    app: async () => (await io.fetchSockets()).map((socket) => socket.emit('line', '')),
    other: () => until(() => got === 101 * n),
  })
  for (const client of clients) client.close()
  await io.close()
}

export const adapterScenarios: readonly Scenario[] = [
  { name: 'zookeeper', size: 2_000, unit: 'nodes', play: gateway },
  { name: 'socket.io', size: 20, unit: 'clients', play: socketIo },
]
