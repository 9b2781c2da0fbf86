/** What one Express process does in the benchmark of sessions and limits, with either system's stores. */
import { once } from 'node:events'
import express from 'express'
import { rateLimit, type Store } from 'express-rate-limit'
import session from 'express-session'
import { type Load, type Message, type Request, rateOf, users } from './protocol.ts'

export async function serve(index: number, sessions: session.Store, hits: Store): Promise<void> {
  const send = (message: Message) => process.send?.(message)
  const fields = { user: '', text: 'x'.repeat(180) }
  const cookie = { maxAge: 30 * 60_000 }

  const app = express()
  app.use(
    session({
      store: sessions,
      secret: 'benchmark',
      resave: false,
      saveUninitialized: false,
      cookie,
    }),
  )
  app.post('/login', (request, response) => {
    Object.assign(request.session, fields, { user: request.sessionID })
    response.send('welcome')
  })
  app.use((request, response, next) => (request.session.user ? next() : response.sendStatus(401)))
  const keyGenerator = (request) => request.session.user
  app.use(
    rateLimit({ store: hits, keyGenerator, limit: Number.MAX_SAFE_INTEGER, windowMs: 60_000 }),
  )
  app.get('/', (request, response) => response.send(request.session.user))
  const server = app.listen(0, '127.0.0.1')
  await once(server, 'listening')

  const promised =
    (name: 'load' | 'set') =>
    (...args: unknown[]) =>
      new Promise((resolve, reject) => {
        sessions[name](...args, (error, result) => (error ? reject(error) : resolve(result)))
      })
  const [load, set] = [promised('load'), promised('set')]
  const idOf = (user: number) => `user-${index}-${user}`
  const loaded = await Promise.all(
    users.map(async (user) => {
      await set(idOf(user), { ...fields, cookie: new session.Cookie(cookie) })
      return await load(idOf(user))
    }),
  )
  const calls: Record<Load, (user: number) => Promise<unknown>> = {
    read: (user) => load(idOf(user)),
    save: (user) => set(idOf(user), Object.assign(loaded[user], { at: performance.now() })),
    count: async (user) => await hits.increment(idOf(user)),
  }

  process.on('message', async ({ load }: Request) => {
    send({ type: 'measured', rate: await rateOf(calls[load]) })
  })
  process.on('disconnect', () => process.exit(0))
  send({ type: 'ready', port: server.address().port })
}
