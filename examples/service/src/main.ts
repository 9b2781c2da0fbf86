import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { createPeer } from 'quorate'
import { healthChecks, prometheusMetrics } from 'quorate/metrics'
import { counter, lock, queue } from 'quorate/recipes'

const server = createServer()
export const peer = await createPeer({
  cluster: 'orders',
  runAs: 'replica',
  stopOnSignal: { close: [server] },
})
const health = healthChecks(peer)
const metrics = prometheusMetrics(peer)

const mails = queue(peer, 'mails').text
mails.process(
  async ({ value, signal }) => {
    await sleep(200, undefined, { signal }) // stands for your mail server
    console.log(`confirmed order ${value}`)
  },
  { timeoutMs: 30_000, keepFailed: { ms: 7 * 86_400_000 } },
)

function takeOrder(customer = 'guest') {
  return lock(peer, `customer-${customer}`).run(
    async ({ signal }) => {
      const order = String(await counter(peer, 'order-numbers').add(1n, { signal }))
      await mails.put(order, { signal })
      return order
    },
    { waitMs: 5_000, timeoutMs: 10_000 },
  )
}

server.on('request', async (request, response) => {
  const { method, url, headers } = request
  if (url === '/live') return health.liveness(request, response)
  if (url === '/ready') return health.readiness(request, response)
  if (url === '/metrics') return metrics.handler(request, response)
  if (method !== 'POST' || url !== '/orders') return response.writeHead(404).end()
  try {
    return response.end(`${await takeOrder(headers.from)}\n`)
  } catch (error) {
    console.error(error)
    return response.writeHead(Object(error).outcome === 'not-applied' ? 503 : 500).end()
  }
})

server.listen(process.env.PORT ?? 8080, () => console.log('listening'))
await peer.ready()
console.log(`${peer.name} is ready at ${peer.address}`)
