/** An HTTP server on a free port. It is listed for as long as its process lives. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createPeer } from 'quorate'
import { services } from 'quorate/recipes'

const server = createServer((_, response) => response.end(`hello from ${process.pid}`))
await once(server.listen(0, '127.0.0.1'), 'listening')
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`

const cluster = process.env.CLUSTER ?? 'service-registry'
const peer = await createPeer({ cluster, runAs: 'replica' })
await peer.ready()
await services(peer, 'greeter').announce(url)
console.log(`process ${process.pid} serves ${url}`)
