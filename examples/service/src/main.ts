/** An HTTP service whose replicas hand out order numbers, each number once. */
import { createServer, type ServerResponse } from 'node:http'
import { createPeer } from 'quorate'
import { prometheusMetrics } from 'quorate/metrics'
import { counter } from 'quorate/recipes'

const { QUORATE_SECRET, PEERS_SELECTOR, PEERS_DNS, PEERS_LAG_MS, DATA_DIRECTORY } = process.env

export const peer = await createPeer({
  cluster: 'orders',
  secret: QUORATE_SECRET,
  // A container has one address, which the peer advertises.
  listen: { host: '0.0.0.0', port: 7400 },
  discovery: PEERS_SELECTOR
    ? { lan: false, kubernetes: { selector: PEERS_SELECTOR } }
    : { lan: false, dns: PEERS_DNS, lagMs: Number(PEERS_LAG_MS ?? 5_000) },
  bootstrap: 'auto',
  storage: DATA_DIRECTORY ? { directory: DATA_DIRECTORY } : undefined,
  stopOnSignal: true,
  logger: { debug() {}, info: console.info, warn: console.warn, error: console.error },
})
const metrics = prometheusMetrics(peer)
const orderNumbers = counter(peer, 'order-numbers')
let hasJoined = false
let hasFailed = false
peer.on('fatal', ({ error }) => {
  console.error(error)
  hasFailed = true
})

async function takeOrder(response: ServerResponse): Promise<void> {
  try {
    const number = await orderNumbers.add(1n, { signal: AbortSignal.timeout(5_000) })
    response.end(`${number}\n`)
  } catch (error) {
    console.error(error)
    response.writeHead(503).end()
  }
}

// Listen before ready(), so that the liveness probe passes while the peer waits for the others.
createServer((request, response) => {
  const { method, url } = request
  if (method === 'POST' && url === '/orders') void takeOrder(response)
  else if (url === '/metrics') void metrics.handler(request, response)
  else if (url === '/ready')
    response.writeHead(hasJoined && peer.quorum.isAvailable ? 200 : 503).end()
  // A restart does not bring back a lost quorum, so only a stopped peer fails this probe.
  else if (url === '/live') response.writeHead(hasFailed ? 503 : 200).end()
  else response.writeHead(404).end()
}).listen(8080, () => console.log('listening on port 8080'))

await peer.ready()
hasJoined = true
console.log(`${peer.name} is ready at ${peer.address}`)
