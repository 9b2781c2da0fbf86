/** Follows the list of servers, and calls them in turn. */
import { createPeer } from 'quorate'
import { services } from 'quorate/recipes'

const cluster = process.env.CLUSTER ?? 'service-registry'
const peer = await createPeer({ cluster, runAs: 'replica' })
await peer.ready()
const greeters = services(peer, 'greeter')

setInterval(async () => {
  const instance = greeters.pick('round-robin')
  if (instance === undefined) return
  try {
    const response = await fetch(String(instance.data), { signal: AbortSignal.timeout(1_000) })
    console.log(await response.text())
  } catch {
    // A server that has just crashed stays listed for a moment.
    console.log(`${instance.data} did not answer`)
  }
}, 500)

for await (const instances of greeters.watch()) console.log(`servers: ${instances.length}`)
