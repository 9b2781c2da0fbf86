/** A service that requires its variables, as the guide's does. It records the id of its cluster. */
import { appendFileSync } from 'node:fs'
import { createPeer, optionsFromEnv } from 'quorate'

const { CLUSTER: cluster, DATA, NODE_ENV } = process.env
const options = optionsFromEnv(process.env, { required: NODE_ENV === 'production' })
const peer = await createPeer({ cluster, bootstrap: 'auto', ...options })
await peer.ready()
const fact = { type: 'ready', id: peer.inspect().cluster.id }
appendFileSync(`${DATA}/facts`, `${JSON.stringify(fact)}\n`)
