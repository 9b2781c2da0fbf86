/** One Express process with the usual stores for Redis, and their defaults. */
import { RedisStore as SessionStore } from 'connect-redis'
import { RedisStore as RateLimitStore } from 'rate-limit-redis'
import { createClient } from 'redis'
import { serve } from './replica.ts'

const [index = 0, port = 0] = process.argv.slice(2).map(Number)

const client = await createClient({ socket: { host: '127.0.0.1', port } }).connect()
const sendCommand = (...words: string[]) => client.sendCommand(words)
await serve(index, new SessionStore({ client }), new RateLimitStore({ sendCommand }))
