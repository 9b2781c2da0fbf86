/** An Express shop. Its replicas share sessions, rate limits and the invalidations of a cache. */
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { DatabaseSync } from 'node:sqlite'
import { promisify } from 'node:util'
import express, { type ErrorRequestHandler, type Request } from 'express'
import { rateLimit } from 'express-rate-limit'
import session from 'express-session'
import { createPeer } from 'quorate'
import { healthChecks } from 'quorate/metrics'
import { localCache } from './local-cache.ts'
import { rateLimitStore } from './rate-limit-store.ts'
import { sessionStore } from './session-store.ts'

declare module 'express-session' {
  interface SessionData {
    user: string
    basket: string[]
  }
}

const { CLUSTER = 'express-example', DATABASE = ':memory:', PORT = '0' } = process.env
const { LIMIT = '100', WINDOW_MS = '60000', RENEW_AFTER_MS = '60000' } = process.env
const { NODE_ENV, SESSION_SECRET = NODE_ENV === 'production' ? '' : 'development' } = process.env
if (SESSION_SECRET === '') throw new Error('set SESSION_SECRET to the same secret on all replicas')

const db = new DatabaseSync(DATABASE, { timeout: 5_000 })
db.exec('CREATE TABLE IF NOT EXISTS prices (product TEXT PRIMARY KEY, cents INTEGER)')

const app = express()
const server = createServer(app)
const peer = await createPeer({
  cluster: CLUSTER,
  runAs: 'replica',
  stopOnSignal: { close: [server] },
})
const health = healthChecks(peer)
const prices = localCache(peer, 'prices', async (product) => {
  console.log('Loading the price of', JSON.stringify(product))
  return db.prepare('SELECT cents FROM prices WHERE product = ?').get(product)
})

// These routes come before the sessions, so they need no quorum.
app.get('/readyz', async (_request, response) => {
  const { isReady, hasQuorum } = await health.check()
  const { isLeader, quorum } = peer
  response
    .status(isReady ? 200 : 503)
    .json({ isReady, hasQuorum, isLeader, voters: quorum.voters.length })
})

app.get('/prices/:product', async (request, response) => {
  const price = await prices.get(request.params.product)
  response.status(price ? 200 : 404).json(price ?? { error: 'no such product' })
})

app.use(
  session({
    store: sessionStore(peer, { renewAfterMs: Number(RENEW_AFTER_MS) }),
    secret: SESSION_SECRET,
    resave: false,
    saveUninitialized: false, // or any stranger could fill the store
    rolling: true,
    cookie: { maxAge: 30 * 60_000, sameSite: 'lax', secure: 'auto' },
  }),
)

/** By itself, express-session saves after it has sent the status, which then hides a failure. */
const save = ({ session }: Request) => promisify(session.save).call(session)

app.post('/login/:user', async (request, response) => {
  // A real service checks a password here.
  await promisify(request.session.regenerate).call(request.session)
  request.session.user = request.params.user
  await save(request)
  response.sendStatus(204)
})

app.post('/logout', async (request, response) => {
  await promisify(request.session.destroy).call(request.session)
  response.sendStatus(204)
})

app.use((request, response, next) => (request.session.user ? next() : response.sendStatus(401)))

// The limit is for each user. Strangers' addresses would fill the store.
app.use(
  rateLimit({
    store: rateLimitStore(peer, 'shop'),
    keyGenerator: (request) => request.session.user as string,
    limit: Number(LIMIT),
    windowMs: Number(WINDOW_MS),
  }),
)

app.get('/basket', ({ session }, response) => {
  response.json({ user: session.user, basket: session.basket ?? [] })
})

// Adds a product for each line of the body. A slow upload keeps its session loaded for long.
app.post(
  '/basket',
  (request, _response, next) => {
    console.log('Receiving a list from', JSON.stringify(request.session.user))
    next()
  },
  express.text({ type: () => true, limit: '2kb' }),
  async (request, response) => {
    const products = String(request.body ?? '').match(/.+/g)
    if (products) {
      request.session.basket = [...(request.session.basket ?? []), ...products].slice(-20)
      await save(request)
    }
    response.json({ added: products?.length ?? 0 })
  },
)

app.put('/prices/:product/:cents', async (request, response) => {
  const { product, cents } = request.params
  if (!/^\d{1,9}$/.test(cents)) return response.status(400).json({ error: 'cents must be digits' })
  db.prepare('REPLACE INTO prices VALUES (?, ?)').run(product, Number(cents))
  await prices.invalidate(product)
  return response.sendStatus(204)
})

// Without a quorum, a call of either store fails after 5 s.
const unavailable: ErrorRequestHandler = (error, request, response, next) => {
  if (error.name !== 'TimeoutError' && !/^ERR_QUORATE_/.test(error.code)) return next(error)
  console.error('A store failed:', error.message)
  // Otherwise express-session would write again, and delay the answer by another 5 s.
  Reflect.deleteProperty(request, 'session')
  // A failed renewal comes after the status, and must not cut the response off.
  if (!response.headersSent) response.sendStatus(503)
}
app.use(unavailable)

server.listen(Number(PORT), () => {
  console.log(`Listening on http://localhost:${(server.address() as AddressInfo).port}`)
})
