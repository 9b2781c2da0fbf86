/** An HTTP service whose replicas hand out order numbers, each number once. */
import { createServer, type ServerResponse } from 'node:http'
import { createPeer } from 'quorate'
import { healthChecks, prometheusMetrics } from 'quorate/metrics'
import { counter } from 'quorate/recipes'

const { QUORATE_SECRET, PEERS_SELECTOR, PEERS_DNS, PEERS_LAG_MS, DATA_DIRECTORY } = process.env
const { CRASH_EVIDENCE = 'auto', TIMING } = process.env

export const peer = await createPeer({
  cluster: 'orders',
  secret: QUORATE_SECRET,
  // A container has one address, which the peer advertises.
  listen: { host: '0.0.0.0', port: 7400 },
  discovery: PEERS_SELECTOR
    ? { lan: false, kubernetes: { selector: PEERS_SELECTOR } }
    : { lan: false, dns: PEERS_DNS, lagMs: Number(PEERS_LAG_MS ?? 5_000) },
  bootstrap: 'auto',
  // A silent replica loses its locks after 5 s. The manual says what a shorter time costs.
  ...(TIMING === 'datacenter' && { timing: 'datacenter', worker: true }),
  // A full store and its reserve must fit the manifests' memory limit of 512 MiB. Raise both together.
  limits: { storeBytes: 16 * 2 ** 20 },
  // `auto`, `off`, or the subnet of the replicas. The deployment guide says which to use.
  crashEvidence:
    CRASH_EVIDENCE === 'auto' || CRASH_EVIDENCE === 'off'
      ? CRASH_EVIDENCE
      : { trustedSubnets: [CRASH_EVIDENCE] },
  storage: DATA_DIRECTORY ? { directory: DATA_DIRECTORY } : undefined,
  releaseOnExit: true,
  stopOnSignal: true,
  logger: { debug() {}, info: console.info, warn: console.warn, error: console.error },
})
const health = healthChecks(peer)
const metrics = prometheusMetrics(peer)
const orderNumbers = counter(peer, 'order-numbers')
peer.on('fatal', ({ error }) => console.error(error))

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
  // A lost quorum fails neither probe, because a restart would not bring it back.
  else if (url === '/ready') void health.readiness(request, response)
  else if (url === '/live') void health.liveness(request, response)
  else response.writeHead(404).end()
}).listen(8080, () => console.log('listening on port 8080'))

await peer.ready()
console.log(`${peer.name} is ready at ${peer.address}`)
