/** A Fastify service with a database, health checks and metrics. Its replicas share a greeting and a lock. */
import { DatabaseSync } from 'node:sqlite'
import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import Fastify from 'fastify'
import { createPeer } from 'quorate'
import { healthChecks, prometheusMetrics } from 'quorate/metrics'
import { lock } from 'quorate/recipes'

const { CLUSTER = 'fastify-example', DATABASE = ':memory:', PORT = '0' } = process.env
const app = Fastify()

const db = new DatabaseSync(DATABASE, { timeout: 5_000 })
db.exec('CREATE TABLE IF NOT EXISTS reports (sent_at TEXT)')
const countReports = () => db.prepare('SELECT count(*) AS reports FROM reports').get()
// The plugins of database libraries close in this hook too.
app.addHook('onClose', async () => {
  db.close()
  console.log('Database closed')
})

const closing = new AbortController()
const peer = await createPeer({
  cluster: CLUSTER,
  runAs: 'replica',
  // Streams end, requests and jobs finish, and only then does the database close.
  stopOnSignal: { close: [() => closing.abort(), app.server], afterDrain: [() => app.close()] },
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

// One replica at a time sends a report. The request ends when that job has begun.
app.post('/reports', (_request, reply) => {
  const job = lock(peer, 'report').run(
    async ({ signal }) => {
      reply.code(202).send()
      console.log('Report started')
      await sleep(3_000, undefined, { signal }) // stands for your mail server
      db.exec("INSERT INTO reports VALUES (datetime('now'))")
      console.log('Report sent')
    },
    { waitMs: 10_000, timeoutMs: 60_000 },
  )
  job.catch((error) => {
    if (reply.sent) console.error(error)
    else reply.code(error.outcome === 'not-applied' ? 503 : 500).send(error)
  })
})

app.get('/export', async () => {
  console.log('Export started')
  await sleep(13_000) // stands for a slow query
  return countReports()
})

app.get('/events', async (_request, reply) => {
  return reply.type('text/event-stream').send(Readable.from(events(closing.signal)))
})

/** An open stream would keep the server open until the drain's deadline, so it ends with `signal`. */
async function* events(signal: AbortSignal): AsyncGenerator<string> {
  while (!signal.aborted) {
    yield `data: ${JSON.stringify(countReports())}\n\n`
    await sleep(1_000, undefined, { signal }).catch(() => {})
  }
}

// Listen before the peer is ready, so that the checks can answer while it joins.
console.log(`Listening on ${await app.listen({ port: Number(PORT) })}`)
