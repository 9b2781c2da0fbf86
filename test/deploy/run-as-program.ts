/** A peer with `runAs`, whose arguments say what else the application does. It ends at SIGUSR2. */
import { createServer } from 'node:http'
import { isMainThread, Worker } from 'node:worker_threads'
import { createPeer, sharedPeer } from 'quorate'
import { createDashboard } from 'quorate/dashboard'
import { healthChecks, prometheusMetrics } from 'quorate/metrics'
import { queue, services } from 'quorate/recipes'
import { createAdapter } from 'quorate/socket.io'
import { Server } from 'socket.io'

const has = (word) => process.argv.includes(word)
const quiet = () => {}
const logger = has('logger') ? { debug: quiet, info: quiet, warn: quiet, error: quiet } : undefined
const options = { runAs: has('script') ? 'script' : 'replica', logger }
setInterval(quiet, 60_000)
process.on('SIGUSR2', () => process.exit(0))

if (has('thread') && isMainThread) {
  new Worker(new URL(import.meta.url), { argv: ['ready'] })
} else if (has('shared')) {
  const peers = await Promise.all([sharedPeer(options), sharedPeer({ ...options })])
  console.log('the same peer:', peers[0] === peers[1])
} else {
  const peer = await createPeer(options)
  const listener = ({ error }) => setImmediate(() => console.log('survived', error.code))
  if (has('listener')) peer.once('fatal', listener)
  if (has('removed')) peer.off('fatal', listener)
  if (has('packages')) {
    for (const use of [healthChecks, prometheusMetrics]) use(peer)
    createDashboard(peer, { token: 'the-token-of-the-tests' })
    new Server(createServer(), { adapter: createAdapter(peer) })
    queue(peer, 'mails').process(quiet)
    services(peer, 'mails').announce({}).catch(quiet)
  }
  if (has('warnings')) {
    for (const name of ['first', 'second', 'third']) {
      for (let i = 0; i < 20; i++) peer.jobs.logger.warn({}, name)
      await new Promise((resolve) => setImmediate(resolve))
    }
  }
  if (has('ready')) console.log('ready', await peer.ready().then(() => peer.id))
}
