/** One Express process with the example's stores: a voter of a cluster without storage. */

import { rateLimitStore } from '@quorate/example-express/rate-limit-store'
import { sessionStore } from '@quorate/example-express/session-store'
import { createPeer } from 'quorate'
import { serve } from './replica.ts'

const [index = 0, ...ports] = process.argv.slice(2).map(Number)

const peer = await createPeer({
  cluster: 'express-benchmark',
  name: `p${index}`,
  listen: { host: '127.0.0.1', port: ports[index] ?? 0 },
  discovery: { lan: false, seeds: ports.map((port) => `127.0.0.1:${port}`) },
  bootstrap: { expect: ports.length },
})
await peer.ready()
await serve(index, sessionStore(peer), rateLimitStore(peer, 'pages'))
