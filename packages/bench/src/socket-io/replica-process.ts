/** One replica in the benchmark of Socket.IO adapters. Only Quorate is bundled, as in an application. */
import { createRequire } from 'node:module'
import { createPeer } from 'quorate'
import { createAdapter } from 'quorate/socket.io'
import { serve } from './protocol.ts'

const [home = '', system, ...numbers] = process.argv.slice(2)
const [index = 0, redisPort, ...ports] = numbers.map(Number)
const load = createRequire(home)

function onRedis() {
  const { Redis } = load('ioredis')
  const client = new Redis({ host: '127.0.0.1', port: redisPort })
  return load('@socket.io/redis-adapter').createAdapter(client, client.duplicate())
}

async function onQuorate() {
  const peer = await createPeer({
    cluster: 'socket-io-benchmark',
    listen: { host: '127.0.0.1', port: ports[index] ?? 0 },
    discovery: { lan: false, seeds: ports.map((port) => `127.0.0.1:${port}`) },
    bootstrap: { expect: ports.length },
  })
  await peer.ready()
  return createAdapter(peer)
}

const { Server } = load('socket.io')
await serve(
  new Server({ adapter: system === 'Redis' ? onRedis() : await onQuorate() }),
  ports.length,
)
