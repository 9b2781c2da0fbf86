/** A Fastify service whose replicas share a greeting, with health checks and metrics. */
import Fastify from 'fastify'
import { createPeer } from 'quorate'
import { healthChecks, prometheusMetrics } from 'quorate/metrics'

const { CLUSTER = 'fastify-example', PORT = '0' } = process.env
const app = Fastify()
const peer = await createPeer({
  cluster: CLUSTER,
  bootstrap: 'auto',
  releaseOnExit: true,
  // Requests in progress finish first, and then the peer's jobs.
  stopOnSignal: { close: [() => app.close()] },
})
const health = healthChecks(peer)
const metrics = prometheusMetrics(peer)

app.get('/livez', async (_request, reply) => {
  const result = await health.check()
  return reply.code(result.isLive ? 200 : 503).send(result)
})

app.get('/readyz', async (_request, reply) => {
  const result = await health.check()
  return reply.code(result.isReady ? 200 : 503).send(result)
})

app.get('/metrics', async (_request, reply) => {
  return reply.type(metrics.contentType).send(await metrics.text())
})

// A local read needs no quorum, so this route keeps working during an outage.
app.get('/greeting', async () => {
  const key = peer.state.local.get('/greeting')
  return key === undefined ? 'Hello' : new TextDecoder().decode(key.value)
})

app.put<{ Body: string }>(
  '/greeting',
  { schema: { body: { type: 'string', maxLength: 1_000 } } },
  async (request, reply) => {
    const value = new TextEncoder().encode(request.body)
    // Without a quorum a write waits, so give it a deadline.
    await peer.state.set('/greeting', value, { signal: AbortSignal.timeout(5_000) })
    return reply.code(204).send()
  },
)

// Listen before the peer is ready, so that the checks can answer while it joins.
console.log(`Listening on ${await app.listen({ port: Number(PORT) })}`)
